// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'CAP theorem',
    sandbox: 'Quorums (leaderless)',
    sandboxId: 'quorum/sandbox-2',
    question: 'Stale data, or no answer?',
    order: 20,
    isFeatured: true,
    core: [
      'replication/cap-intro',
      'replication/conflict',
      'quorum/fast-or-consistent',
      'quorum/two-operations',
      'quorum/sloppy-quorum',
      'quorum/read-repair',
    ],
  },
  glossary,
  courseParts: {
    replication: [
      part('CAP without a leader', 'quorum', 'two-operations answer-or-refuse not-uptime fast-or-consistent'),
      part('Quorum reads and writes', 'quorum', 'new-then-old sloppy-quorum read-repair anti-entropy'),
      part(
        'Conflicts without a leader',
        'quorum',
        'older-wins effect-before-cause conflict-at-heal conflict-by-rule',
      ),
    ],
  },
}
