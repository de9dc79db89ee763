// Implementation pitfalls in snapshots and log compaction.

import { MS } from '../../../../src/kit/index.ts'
import { diskWith, topology } from '../cluster.ts'
import { append, at, compact, crash, cut, cutOneWay, during, restart, timeout, write } from './schedule.ts'
import { onIntervention, onNote, type Trap } from './trap.ts'

/** n3 misses the write at 250 ms, so n1 sends it a snapshot with the heartbeat at 311 ms. */
const N3_LAGS = [...during(245, 305, cut(['n1'], ['n3'])), at(300, compact('n1'))]
const SENDS_SNAPSHOT = onNote(
  'n1',
  'sendsSnapshot',
  { follower: 'n3' },
  'n3 needs entry {nextIndex}, which n1 has compacted. So n1 sends its snapshot.',
)
const SENDS_AGAIN = onNote(
  'n1',
  'snapshotUnanswered',
  { follower: 'n3' },
  'After {elapsedUs:ms} without a reply, n1 sends the snapshot again.',
)
const INSTALLS = onNote(
  'n3',
  'snapshotInstalled',
  {},
  'n3 installs the snapshot, which ends at entry {index}.',
)

export const snapshotTraps: readonly Trap[] = [
  {
    rule: 'oldSnapshotWins',
    title: 'What if a snapshot arrives late?',
    learnt:
      'A follower ignores a snapshot that its log already covers. It may have acknowledged the entries that follow.',
    schedule: [
      N3_LAGS,
      at(250, write(1)),
      during(310, 315, {
        kind: 'latency',
        links: [['n1', 'n3']],
        latency: { kind: 'constant', us: 400 * MS },
      }),
      at(625, cut(['n1'], ['n2'])),
      at(630, write(2)),
      at(700, crash('n1')),
      at(730, timeout('n3')),
    ],
    durationMs: 900,
    before: [
      SENDS_SNAPSHOT,
      SENDS_AGAIN,
      INSTALLS,
      onIntervention('cut-625', 'The link between n1 and n2 fails.', 'n1~n2'),
      onNote(
        'n1',
        'committed',
        { index: 3, term: 1, copies: 2 },
        'n1 commits entry 3, x=2, with two copies.',
        ['n1/log: x=2', 'n3/log: x=2'],
      ),
      onIntervention('crash-700', 'n1 crashes.', 'n1: crashed'),
    ],
    right: [
      onNote(
        'n3',
        'snapshotOld',
        {},
        'The first copy of the snapshot finally arrives. n3 ignores it and keeps entry 3.',
      ),
      onNote('n3', 'noop', { index: 4 }, 'n3 is elected, with x=2 in its log.', [
        'n3: leader',
        'n3/log: x=2',
      ]),
    ],
    wrong: [
      onNote(
        'n3',
        'snapshotInstalled',
        { leader: 'n1', index: 2 },
        'The first copy of the snapshot finally arrives. n3 installs it and deletes entry 3.',
      ),
      onNote('n3', 'noop', { index: 3 }, 'n3 is elected without x=2.'),
    ],
    conclusion: 'Installing a stale snapshot deletes acknowledged writes.',
    why: 'The leader counted n3’s copy of entry 3 toward its majority. A delayed message must never take that copy away.',
    harm: 'c1/status: lost',
  },
  {
    rule: 'keepsRivalTail',
    title: 'What if a snapshot conflicts with the log?',
    learnt:
      'If a follower’s log conflicts with the last entry of a snapshot, the follower deletes its whole log.',
    topology: topology(3, 1).map((node) => {
      const disk = node.id === 'n3' ? diskWith(2, [1, 1, 1, 2, 2, 2, 2]) : diskWith(3, [1, 1, 1, 3, 3, 3])
      return node.process === 'server' ? { ...node, disk } : node
    }),
    schedule: [at(100, crash('n3')), at(280, compact('n1')), at(300, restart('n3')), at(340, write(1))],
    durationMs: 2_000,
    before: [
      onNote(
        'n3',
        'restarted',
        { term: 2 },
        'n3 restarts. Its log ends with entries of term 2 that were never committed.',
        'n3/log: t2',
      ),
      SENDS_SNAPSHOT,
    ],
    right: [
      onNote(
        'n3',
        'snapshotInstalled',
        { leader: 'n1', index: 7, count: 7 },
        'Its own entry 7 has another term, so n3 deletes its whole log and installs the snapshot.',
        ['n3/log: #7 t4', 'n1/log: #7 t4'],
      ),
      onNote(
        'n3',
        'applied',
        { index: 8 },
        'n3 applies the next write, {key}={value}.',
        'n3/applied: {key}={value}',
      ),
    ],
    wrong: [
      onNote(
        'n3',
        'rivalTailKept',
        {},
        'The snapshot says that entry {index} has term {term}. n3 loads it, but keeps term {ownTerm} for that entry.',
      ),
      onNote(
        'n3',
        'appendRefused',
        { leader: 'n1', why: 'otherTerm' },
        'So n3 rejects what follows entry {theirs}.',
      ),
      onNote(
        'n1',
        'sendsSnapshot',
        { follower: 'n3' },
        'n1 sends the same snapshot again, which changes nothing.',
      ),
    ],
    conclusion: 'A follower that keeps conflicting entries never catches up.',
    why: 'Each append is checked against the term of the entry before it. If n3 keeps the wrong term for entry 7, that check fails forever.',
    harm: ['n3/log: #7 t2', 'n1/log: x=1'],
  },
  {
    rule: 'refusesCovered',
    title: 'What if a follower gets entries it already compacted?',
    learnt:
      'Entries in a snapshot are committed, so they match those of every leader. A follower acknowledges them without comparing.',
    schedule: [
      during(245, 350, cutOneWay('n2', 'n1')),
      at(250, write(1)),
      at(330, compact('n2')),
      at(400, write(2)),
    ],
    durationMs: 2_000,
    before: [
      onIntervention('cut-245', 'From now on n2’s replies do not reach n1.', 'n1~n2'),
      onNote('n2', 'appended', { index: 2 }, 'n2 stores entry 2.'),
      onNote(
        'n2',
        'compacted',
        { index: 2 },
        'n2 has learned that entry 2 is committed, and compacts it into a snapshot.',
      ),
      onIntervention('heal-350', 'The link is restored.', 'n1~n2'),
    ],
    right: [
      onNote(
        'n1',
        'matched',
        { follower: 'n2', index: 2 },
        'n1 has sent entry 2 again, and n2 acknowledges it.',
      ),
      onNote(
        'n2',
        'applied',
        { index: 3 },
        'n2 applies the next write, {key}={value}.',
        'n2/applied: {key}={value}',
      ),
    ],
    wrong: [
      onNote(
        'n2',
        'appendRefused',
        { leader: 'n1', why: 'covered' },
        'n1 sends entry 2 again. n2 cannot find the entry before it, and rejects it.',
      ),
      onNote('n1', 'committed', { index: 3 }, 'n1 commits entry 3 without n2.'),
    ],
    conclusion: 'A follower that rejects compacted entries never catches up.',
    why: 'n1 never got the acknowledgement, so it resends from the same place. Only a success lets it move on.',
    harm: ['n2/log', 'n1/log: x=2'],
  },
  {
    rule: 'commitsUnmatched',
    title: 'How far can a follower commit?',
    learnt:
      'A follower commits only entries that it has compared with the leader’s log, however high the leader’s commit index is.',
    schedule: [
      during(245, 375, cut(['n1'], ['n2', 'n3'])),
      at(250, write(1)),
      at(270, timeout('n2')),
      at(320, compact('n2')),
    ],
    durationMs: 800,
    before: [
      onIntervention('cut-245', 'n1 is cut off from the other servers.', 'partition'),
      onNote('n1', 'proposed', { index: 2 }, 'n1 appends {key}={value} as entry 2.'),
      onNote('n2', 'committed', { index: 2, term: 2 }, 'n2 leads term 2, and commits another entry 2.'),
      onNote(
        'n2',
        'sendsSnapshot',
        { follower: 'n1' },
        'n2 has compacted its log and sends n1 the snapshot. Until it is acked, heartbeats to n1 carry no entries.',
      ),
      onNote('n1', 'follows', { leader: 'n2' }, 'n1 hears from n2, whose commit index is 2.'),
    ],
    right: [
      onNote(
        'n1',
        'snapshotInstalled',
        {},
        'n1 has not applied its own entry 2. Now the snapshot replaces it.',
      ),
    ],
    wrong: [
      onNote(
        'n1',
        'applied',
        { index: 2 },
        'It applies its own entry 2, {key}={value}.',
        'n1/applied: {key}={value}',
      ),
    ],
    conclusion: 'Committing unverified entries makes replicas diverge.',
    why: 'A commit index refers to the leader’s log. n1 has a different entry at that index.',
    harm: 'n3/log: 2 t2 no-op',
  },
  {
    rule: 'forgetsSessions',
    title: 'Is a retry recognized after a snapshot?',
    learnt:
      'Sessions are part of the state machine. A snapshot saves them with the data, so a retry is still recognized.',
    schedule: [
      N3_LAGS,
      at(248, cutOneWay('n1', 'c1')),
      at(250, append(1)),
      at(350, crash('n1')),
      at(370, timeout('n3')),
    ],
    durationMs: 800,
    before: [
      onIntervention('cut-248', 'From now on n1’s replies do not reach c1.', 'c1~n1'),
      onNote(
        'n1',
        'applied',
        { index: 2, key: 'list' },
        'n1 executes c1’s request: it appends {value} to a list.',
      ),
      INSTALLS,
      onIntervention('crash-350', 'n1 crashes.', 'n1: crashed'),
      onNote('n3', 'elected', {}, 'n3 is elected.'),
      onNote('c1', 'retries', {}, 'c1 times out and retries.'),
    ],
    right: [
      onNote(
        'n3',
        'duplicateRequest',
        { client: 'c1' },
        'n3 finds the request in the snapshot’s sessions and returns the cached reply.',
      ),
      onNote(
        'c1',
        'completed',
        { status: 'appendDone', key: 'list', value: '[1]' },
        'c1 gets a reply: the list is {value}.',
      ),
    ],
    wrong: [
      onNote(
        'n3',
        'applied',
        { index: 4, key: 'list' },
        'The snapshot had no sessions, so n3 executes the request again.',
      ),
      onNote('c1', 'completed', { status: 'appendDone' }, 'c1 gets a reply: the list is {value}.'),
    ],
    conclusion: 'A snapshot without sessions lets a request execute twice.',
    why: 'n3 never saw the original entry. Only the snapshot can tell it that the request was executed.',
    harm: 'n3/applied: [1,1]',
  },
  {
    rule: 'compactsInTwoSyncs',
    title: 'What if a server crashes while it compacts?',
    learnt: 'A server may discard entries only when the snapshot that covers them is on disk.',
    schedule: [
      at(250, write(1)),
      during(330, 380, { kind: 'slowDisk', node: 'n2', syncUs: 20 * MS }),
      at(340, compact('n2')),
      at(370, crash('n2')),
      at(400, restart('n2')),
    ],
    durationMs: 600,
    before: [onNote('n2', 'applied', { index: 2 }, 'n2 applies {key}={value}.', 'n2/applied: {key}={value}')],
    right: [
      onNote('n2', 'compacted', {}, 'n2 saves a snapshot and discards {count} entries, both in one sync.'),
      onIntervention('crash-370', 'n2 crashes.', 'n2: crashed'),
      onNote('n2', 'snapshotLoaded', { index: 2 }, 'n2 restarts from its snapshot, with its state intact.'),
    ],
    wrong: [
      onNote('n2', 'discardedFirst', {}, 'n2 compacts its log. First it discards {count} entries.'),
      onNote(
        'n2',
        'snapshotSavedLate',
        {},
        'The truncation is durable. Only now does n2 begin to save the snapshot.',
      ),
      onIntervention('crash-370', 'n2 crashes.', 'n2: crashed'),
      onNote(
        'n2',
        'restarted',
        {},
        'n2 restarts with neither the entries nor the snapshot.',
        'n2/log: no snapshot',
      ),
    ],
    conclusion: 'Discarding the log before the snapshot is durable loses state.',
    why: 'A crash can come between any two syncs. At every moment, the disk needs either the entries or their snapshot.',
    harm: ['n2/applied: –', 'n1/applied: x=1'],
  },
  {
    rule: 'waitsForInstall',
    title: 'What if a snapshot never arrives?',
    learnt:
      'A snapshot can be lost like any message. The leader sends it again when an election timeout passes without a reply.',
    schedule: [N3_LAGS, at(250, write(1)), at(315, crash('n3')), at(340, restart('n3'))],
    durationMs: 2_000,
    before: [
      SENDS_SNAPSHOT,
      onIntervention('crash-315', 'n3 crashes.', 'n3: crashed'),
      onNote('n3', 'restarted', {}, 'n3 restarts.'),
    ],
    right: [SENDS_AGAIN, INSTALLS],
    wrong: [
      onNote(
        'n3',
        'follows',
        { leader: 'n1' },
        'n3 gets only empty heartbeats: n1 is still waiting for the answer to its snapshot.',
      ),
    ],
    conclusion: 'Without retries, one lost snapshot stalls a follower.',
    why: 'The snapshot arrived while n3 was down. Followers never ask for data, so only the leader can retry.',
    harm: ['n3/log', 'n1/log: #2'],
  },
]
