// Lesson: a primary is paused, is replaced, and resumes unaware of the failover. It cannot serve clients even though
// nobody has notified it, because its lease has expired and the other replicas are fenced.

import { breaks, by, count, MS, operation, write } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  completionWithValue,
  hasLoggedWrite,
  isPrimary,
  labeledTopology,
  onPrimary,
  requestOf,
} from './cluster.ts'
import { ending, PAUSE_US, RESUME_US } from './oldPrimaryEnding.ts'

export const answerOfN1 = (story: Story) =>
  story.first('answered', ({ node }) => node === 'n1', RESUME_US)?.row ?? null

/** Whether n1 still considers itself the primary when it resumes, although n2 is already in a newer epoch. */
function isReplaced(story: Story): boolean {
  const row = story.intervention('resume')
  if (row === null) return false
  const [old, other] = ['n1', 'n2'].map((id) => story.node(id, row - 1, 'replica'))
  return (
    old!.paused &&
    isPrimary(old!) &&
    (other!.memory?.configuration?.epoch ?? 0) > old!.memory!.configuration!.epoch
  )
}

function writeToPausedPrimary(story: Story) {
  const request = requestOf(story, 'x9')
  return request?.fields.server === 'n1' && story.node('n1', request.row).paused ? request : null
}

const isFenced = (story: Story) => story.follows('noFencing') && isReplaced(story)
const refusal = (story: Story) =>
  story.first('refused', ({ node, fields }) => node === 'n1' && fields.client === 'c1', RESUME_US)

export const oldPrimary: Scenario = {
  id: 'replication/old-primary',
  sim: 'replication',
  title: 'What if the old primary comes back?',
  blurb: 'The primary was only paused. When it resumes, it does not know that it was replaced.',
  question: 'n1 resumes after a pause and finds a pending write. Can it accept it?',
  learnt:
    'Fencing prevents split brain in two ways: the old primary stops when its lease expires, and replicas reject its old epoch.',
  minutes: 5,
  after: 'replication/acked-and-lost',
  seed: '6',
  topology: labeledTopology(3, 2),
  unusedParts: ['applied', 'members', 'timeout', 'n1 timeout', 'n2 timeout', 'n3 timeout'],
  settings: { acks: 'one' },
  rules: [],
  interventions: [
    write('x5', 200, 'c1', 'x', 5),
    { id: 'pause', atUs: PAUSE_US, do: { kind: 'pause', node: 'n1' } },
    write('x7', 700, 'c2', 'x', 7, { to: 'n2' }),
    write('x9', 895, 'c1', 'x', 9, { to: 'n1' }),
    { id: 'resume', atUs: RESUME_US, do: { kind: 'resume', node: 'n1' } },
  ],
  durationUs: 2_000 * MS,
  opensAt: (story) => story.at(PAUSE_US - MS),
  press: { label: 'Pause n1', does: 'next' },
  beats: [
    {
      at: (story) => (onPrimary(story, 'pause') === null ? null : story.at(PAUSE_US - MS)),
      say: 'Two primaries would corrupt the data. So n1 holds a lease: a short permission to serve, which the manager renews on each heartbeat.',
      about: ['n1/lease', 'm/primary: n1'],
      why: 'A permanent permission could never be taken back from an unreachable server. A lease ends unless it is renewed. Replicas hold one too, so that they notice when they are cut off.',
      source: 'Gray and Cheriton, “Leases”, 1989',
    },
    {
      at: (story) => onPrimary(story, 'pause'),
      say: 'The primary n1 is paused, for example by a long garbage collection. To the others it looks like a crash.',
      about: 'n1/status: paused',
      why: 'A paused process runs no code, so it sends no heartbeats. It keeps its memory, including the belief that it is the primary.',
    },
    {
      at: (story) =>
        story.first(
          'fences',
          ({ row, fields }) =>
            fields.why === 'primarySilent' && fields.replica === 'n1' && story.node('n1', row).paused,
          PAUSE_US,
        ),
      say: 'After {silentUs:ms} without a heartbeat from {replica}, the manager starts epoch {epoch}, like a new Raft term. Shutting out the old primary is called fencing.',
      about: ['m>n2: epoch {epoch}', 'm/timed out: n1'],
      why: 'The manager cannot tell whether n1 is dead or will return. Every replication message carries its sender’s epoch, so a replaced primary is easy to recognize.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('activated', ({ node }) => node !== 'n1', PAUSE_US),
      say: 'Once n1’s lease has expired, {node} becomes the primary.',
      about: ['n1/lease: expired', '{node}: primary'],
      why: 'The manager cannot reach n1 to revoke its permission. It waits for the lease to expire instead, plus a margin for clock drift.',
    },
    {
      at: (story) => completionWithValue(story, 'c2', 7),
      say: '{server} writes {key}={value} for {node}.',
      about: ['{server}/log: x=7', 'n1/log: x=5'],
      why: 'The new primary needs only one replica to confirm a write. The database moves on, and n1’s copy is now out of date.',
    },
    {
      at: writeToPausedPrimary,
      say: '{node} sends {key}={value} to n1, which is still paused.',
      about: 'c1>n1: x=9',
      why: 'Clients remember the primary’s address, and nobody told Alice about the failover. Her request will wait in n1’s network buffer.',
    },
    {
      at(story) {
        const isRefusedByN3 = isFenced(story) && story.count('fencedOff', by('n3')) > 0
        const expired = isRefusedByN3 ? story.first('leaseOut', by('n1'), RESUME_US) : null
        return expired && expired.row - 1
      },
      say: 'n1 resumes, unaware that it has been replaced. Still in epoch 1, it sends a message to n3, which is in epoch 2.',
      about: ['n1/epoch: 1', 'n1~n3', 'n3/epoch: 2'],
      hidesOtherMessages: true,
      why: 'A process does not notice its own pause. It continues at the next instruction, with the state that it had before.',
    },
    {
      at: (story) => (isFenced(story) ? story.first('leaseOut', by('n1'), RESUME_US) : null),
      hidesOtherMessages: true,
      showsAnswer: true,
      say: 'The first safeguard is the lease. {node}’s own clock shows that it has expired, so {node} stops serving.',
      about: 'n1/lease: expired',
      why: 'n1’s clock kept running during the pause. It therefore needs no message to know that another server may have taken over.',
    },
    {
      at: (story) =>
        isFenced(story) ? story.first('fencedOff', ({ fields }) => fields.from === 'n1', RESUME_US) : null,
      say: 'The second safeguard is the epoch. {node} rejects a message that n1 sent in epoch {epoch}, just before it learned of epoch {ownEpoch}.',
      about: ['{node}>n1: rejected', '{node}/epoch: {ownEpoch}'],
      why: 'A pause can also strike just after a lease check, so the lease alone is not enough. The epoch check needs no clock, and n1 cannot commit a write without a replica.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => (isFenced(story) ? refusal(story) : null),
      say: 'Alice’s write arrives, and n1, now only a spare server, refuses it. She must retry at the new primary.',
      about: ['n1>c1: refused', 'n1/lease: expired', 'n3>n1: rejected'],
      why: 'x=9 does not enter n1’s log, so the logs cannot diverge. By now n1 has read the manager’s messages and become a spare, a server that must catch up before it rejoins.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('defies', by('n1'), RESUME_US),
      say: 'n1 resumes and carries on as primary, ignoring both its lease and epoch {epoch}.',
      about: ['n1/status: ignores', 'n1/lease'],
      why: 'Nothing makes n1 step down. Clients that remember its address will keep using it.',
      hidesOtherMessages: true,
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        story.first(
          'appended',
          ({ node, row, fields }) =>
            node === 'n3' &&
            fields.from === 'n1' &&
            hasLoggedWrite(story, 'n3', row - 1, 'x', 7) &&
            !hasLoggedWrite(story, 'n3', row, 'x', 7) &&
            hasLoggedWrite(story, 'n3', row, 'x', 9),
          RESUME_US,
        ),
      say: 'n3 obeys both primaries, so n1’s x=9 overwrites Bob’s x=7 there.',
      about: ['n1>n3: x=9', 'n3/log: x=9', 'n2/log: x=7'],
      why: 'Both primaries used log position 2. Without the epoch check, n3 keeps whichever write arrives last.',
      hidesOtherMessages: true,
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => (isReplaced(story) ? writeToPausedPrimary(story) : null),
    question: 'n1 has not heard of the new primary. What will it do with Alice’s write when it resumes?',
    options: [
      {
        text: 'It accepts the write as primary',
        feedback: 'Its lease expired during the pause, so it can no longer act as primary.',
      },
      {
        text: 'It checks its lease and rejects the write',
        feedback: 'The expired lease is enough to tell n1 that it may have been replaced.',
      },
      {
        text: 'It asks the new primary first',
        feedback: 'It does not know that there is one.',
      },
    ],
    answer: (story) => (answerOfN1(story) === null && story.follows('noFencing') ? 1 : null),
  },
  contrast: {
    say: 'The same pause, without fencing: n1 will ignore its lease, and n3 will accept messages from an old epoch',
    about: ['n1', 'n3'],
    hidesOtherMessages: true,
    why: 'Promoting a new primary does not stop the old one. Here n1 ignores both its expired lease and the new epoch, and keeps serving.',
    change: {
      rules: ['noFencing'],
    },
    isRuleExample: false,
    claims: [
      {
        ...breaks(
          'onePrimary',
          'n1 mistakes n3’s ack of x=7 for its own x=9, and commits. Two active primaries: split brain',
        ),
        about: ['n1/log: x=9', 'n2/log: x=7', 'n3>n1: ack'],
        hidesOtherMessages: true,
        why: 'n3 no longer rejects n1, and reports that it has entry 2. That entry is really x=7, but n1 counts it as a copy of x=9.',
      },
      {
        text: 'Alice gets an OK from n1, but n2 does not have x=9. Her write is lost',
        about: ['n1>c1: OK', 'n1/log: x=9', 'n2/log: x=7'],
        hidesOtherMessages: true,
        why: 'n1 puts x=9 at the log position that n2 gave to x=7. Both are acknowledged, but a single log can keep only one of them there.',
        holds: (story) =>
          answerOfN1(story) !== null && story.count('writeLost', ({ fields }) => fields.write === 'x=9') > 0,
      },
    ],
    tradeoff: {
      title: 'Without fencing, two primaries accept writes: split brain.',
      sides: [{ name: 'With fencing' }, { name: 'Without fencing' }],
      pictureAt: (story) => refusal(story)?.row ?? operation(story, 'c1', 1)?.completedRow ?? null,
      rows: [
        (story) =>
          count(
            'Writes acknowledged by the old primary',
            story.count('answered', ({ node, atUs }) => node === 'n1' && atUs >= RESUME_US),
          ),
      ],
    },
  },
  ending,
}
