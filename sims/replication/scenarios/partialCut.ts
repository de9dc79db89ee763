// Lesson: a partial partition. Only the link between the primary and the master is down, so n1 still looks healthy to
// every client.

import { between, breaks, clientRows, cut, MS, read, write } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { appliedValueAt, completionWithValue, onPrimary, requestOf, topology } from './cluster.ts'

export const CUT_US = 300 * MS

/** Whether c1 sends its read after x=7 was acknowledged, while the old primary n1 still has x=5. */
function isReplaced(story: Story): boolean {
  const request = requestOf(story, 'read')
  const written = completionWithValue(story, 'c2', 7)
  return (
    request !== null &&
    written !== null &&
    written.row < request.row &&
    appliedValueAt(story, 'n1', request.row, 'x') === 5
  )
}

export const partialCut: Scenario = {
  id: 'replication/partial-cut',
  sim: 'replication',
  title: 'If only one link is down, who is the primary?',
  blurb: 'In a partial partition, one broken link can leave two nodes acting as primary.',
  question: 'If only the link between n1 and the failover manager is down, who is the primary?',
  learnt:
    'A broken link looks like a crash. The lease ensures that the old primary stops before a replica is promoted.',
  minutes: 4,
  after: 'replication/old-primary',
  seed: '7',
  topology: topology(3, 2),
  settings: { acks: 'one' },
  rules: [],
  interventions: [
    write('x5', 150, 'c1', 'x', 5),
    cut('cut', CUT_US / MS, {
      name: 'n1 and the master cannot hear each other',
      links: between(['n1'], ['m']),
    }),
    write('x7', 700, 'c2', 'x', 7, { to: 'n2' }),
    read('read', 900, 'c1', 'x', { to: 'n1' }),
  ],
  durationUs: 1_600 * MS,
  opensAt: (story) => story.intervention('cut'),
  press: { label: 'Cut one link', does: 'next' },
  beats: [
    {
      at: (story) => onPrimary(story, 'cut'),
      say: 'One link is down: the primary n1 and the failover manager cannot reach each other. All other links work.',
      about: 'm~n1',
    },
    {
      at: (story) => story.first('leaseOut', ({ node }) => node === 'n1', CUT_US),
      say: '{node} has not heard from the failover manager for {silentUs:ms}. Its lease expires, and it stops acting as primary.',
      about: '{node}/lease: expired',
    },
    {
      at: (story) => story.first('activated', ({ node }) => node !== 'n1', CUT_US),
      say: 'To the failover manager, this looks like a crash. It waits for the lease to expire and promotes {node}.',
      about: 'm/primary: n2',
      why: 'The manager judges a server only by its own link to it. It does not know that everyone else can reach n1.',
    },
    {
      at: (story) => completionWithValue(story, 'c2', 7),
      say: '{server} writes {key}={value} for {node}.',
      about: '{server}/log: {key}={value}',
    },
    {
      at: (story) => story.first('refused', ({ node, fields }) => node === 'n1' && fields.client === 'c1'),
      say: '{client} can still reach {node}, but {node} rejects its read.',
      about: '{node}>{client}: refused',
      why: 'Without a lease, n1 may have been replaced. Its copy could lack the new primary’s writes.',
    },
    {
      at: (story) =>
        story.first(
          'completed',
          ({ node, fields }) => node === 'c1' && fields.value === 7 && fields.server !== 'n1',
        ),
      say: '{node} retries at {server} and reads {key}={value}.',
      about: '{server}>{node}: {value}',
    },
  ],
  predict: {
    at: (story) => (isReplaced(story) ? requestOf(story, 'read') : null),
    question:
      'n1 can reach every node except the failover manager. The new primary has x=7. What happens when c1 reads from n1?',
    options: [
      {
        text: 'n1 answers 5',
        feedback: 'That would be a stale read. The expired lease prevents it.',
      },
      {
        text: 'n1 returns an error',
        feedback: 'It does not know about the new primary. It only knows that it may have been replaced.',
      },
      {
        text: 'n1 asks the new primary and answers 7',
        feedback: 'The link works, but n1 does not know that there is a new primary.',
      },
    ],
    answer: (story) => (story.first('refused', ({ node }) => node === 'n1') === null ? null : 1),
  },
  contrast: {
    say: 'The same broken link, with a primary that ignores its lease',
    change: { rules: ['ignoresLease'] },
    claims: [
      { ...breaks('freshReads', 'c1 reads 5 after x=7 was acknowledged'), about: 'c1/status' },
      { ...breaks('onePrimary', 'n1 and n2 both act as primary'), about: ['n1: primary', 'n2: primary'] },
    ],
    tradeoff: {
      title: 'A primary that ignores its lease serves stale reads.',
      sides: [{ name: 'Lease enforced' }, { name: 'Lease ignored' }],
      rows: [clientRows.staleReads],
    },
  },
}
