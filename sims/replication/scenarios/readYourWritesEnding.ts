// The control and interview questions of replication/read-your-writes.

import { MS, milliseconds, operation, read, requestLatencyRow } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { tookUs } from './cluster.ts'

export const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Replication lag',
    prompt:
      'Another fix: Alice sends a session token, her last write’s log position, and the replica waits to apply it. Raise the lag.',
    options: [0, 200, 400, 600, 800, 1000].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: {
        settings: {
          session: 'token',
          applyDelayUs: ms * MS,
          clientTimeoutUs: 2_000 * MS,
          latencyMinUs: 10 * MS,
          latencyMaxUs: 10 * MS,
        },
      },
    })),
    measure: requestLatencyRow('Reload latency', 'c1', 1),
    result(story) {
      const reload = operation(story, 'c1', 1)!
      const held = story.first('readWaits')
      const outcome = `“${reload.result}” after ${milliseconds(tookUs(reload)!)} ms`
      if (held === null)
        return {
          row: reload.completedRow!,
          say: `n2 has already applied the token’s entry. Alice gets ${outcome}.`,
          about: ['c1>n2: token', 'n2>c1: hello', 'n2/applied: hello'],
        }
      return {
        row: story.first('readOn')!.row - 1,
        say: `n2 holds the read until it has applied entry #${held.fields.seen}. Alice will get ${outcome}.`,
        about: ['c1>n2: token', 'n2/status: read waits', 'c1/status: waiting'],
      }
    },
  },
  question: 'After you add read replicas, users say that their edits vanish. What do you do?',
  answer: [
    'Their reads reach a replica that has not applied the edit yet, so they need read-your-writes consistency.',
    'The simple fix sends a user’s reads to the primary for a while after each write, but it has to guess the lag.',
    'The exact fix gives the client its write’s log position, and reads only from a server that has applied it.',
  ],
  followUp: {
    question: 'What if Alice reads from the primary only briefly, and the lag lasts longer?',
    change: {
      without: ['reload'],
      add: [read('pinned', 300, 'c1', 'comment', { to: 'n1' }), read('unpinned', 700, 'c1', 'comment')],
    },
    steps: [
      {
        at: (story) => operation(story, 'c1', 1)?.completedRow ?? null,
        say: 'Just after posting, Alice reads from the primary and sees her comment.',
        about: 'n1>c1: hello',
        why: 'The site remembers that she wrote recently. For a fixed time, it keeps her away from the replicas.',
      },
      {
        at: (story) => story.intervention('unpinned'),
        say: 'Half a second after the post, her reads return to a replica.',
        about: 'c1>n2: read',
        why: 'The site assumes that the replicas have caught up by now. It does not check.',
      },
      {
        at: (story) => operation(story, 'c1', 2)?.completedRow ?? null,
        say: 'The comment that she has already seen disappears.',
        about: ['n2>c1: not found', 'n2/applied: no comment'],
        why: 'She moved from a newer copy to an older one. The guarantee that forbids this is called monotonic reads.',
      },
    ],
    answer:
      'Her view goes back in time. A session token prevents that, because it tracks the log position instead of guessing the lag.',
  },
}
