// Implementation pitfalls in leadership transfer, and in reads just after a transfer.

import { topology } from '../cluster.ts'
import { adminRequest, at, cut, cutOneWay, during, read, write } from './schedule.ts'
import { onIntervention, onNote, type Trap } from './trap.ts'

const HANDS_OVER = onNote(
  'n1',
  'timeoutNowSent',
  { target: 'n2' },
  'n1 hands over: it sends TimeoutNow to n2, whose log is up to date.',
)
const N2_WINS = onNote('n2', 'elected', { term: 2 }, 'n2 is elected for term 2.')

export const transferTraps: readonly Trap[] = [
  {
    rule: 'keepsLease',
    title: 'Is a lease still safe after a leadership transfer?',
    learnt:
      'A lease relies on followers waiting before they vote. In a transfer they do not wait, so the leader gives up its lease.',
    topology: topology(3, 2),
    schedule: [
      at(185, { kind: 'set', key: 'reads', value: 'lease' }),
      at(190, write(1)),
      at(280, adminRequest('transfer', 'n2')),
      at(298, cut(['n1'], ['n2', 'n3'])),
      at(315, write(2, 'c2', 'n2')),
      at(360, read('c1', 'n1')),
    ],
    durationMs: 800,
    before: [
      HANDS_OVER,
      onIntervention('cut-298', 'n1 is cut off from the other servers.', 'partition'),
      N2_WINS,
      onNote(
        'c2',
        'completed',
        { status: 'writeDone', key: 'x', value: 2, server: 'n2' },
        'n2 acknowledges x=2.',
        'c2/status: x=2: OK',
      ),
    ],
    right: [
      onNote(
        'n1',
        'readWaits',
        { client: 'c1' },
        'c1 reads x from n1. n1 has given up its lease, so it must ask a majority first.',
      ),
      onNote(
        'c1',
        'completed',
        { status: 'readDone', key: 'x', value: 2, server: 'n2' },
        'c1 has retried at n2, and reads x=2.',
        'n2>c1: 2',
      ),
    ],
    wrong: [
      onNote(
        'n1',
        'leaseRead',
        { client: 'c1' },
        'c1 reads x from n1. n1’s lease has not expired, so it replies immediately.',
      ),
      onNote(
        'c1',
        'completed',
        { status: 'readDone', key: 'x', value: 1 },
        'c1 gets the old value, x=1.',
        'n1>c1: 1',
      ),
    ],
    conclusion: 'Keeping the lease during a transfer allows stale reads.',
    why: 'A lease assumes that nobody can be elected before a timeout passes. TimeoutNow skips that wait.',
    harm: 'n2/applied: x=2',
  },
  {
    rule: 'transfersEarly',
    title: 'Can a lagging follower take over?',
    learnt:
      'A leader brings its successor up to date before it hands over, and takes no writes meanwhile. Voters reject a lagging candidate.',
    schedule: [
      during(245, 275, cutOneWay('n1', 'n2')),
      at(250, write(1)),
      at(275, adminRequest('transfer', 'n2')),
    ],
    durationMs: 900,
    before: [
      onNote('n3', 'appended', { index: 2 }, 'n3 stores entry 2.'),
      onNote(
        'n1',
        'transferBegins',
        { target: 'n2', count: 1 },
        'n1 is asked to hand over to n2, which has not acknowledged that entry.',
      ),
    ],
    right: [onNote('n2', 'appended', { index: 2 }, 'First n2 gets the entry.'), HANDS_OVER, N2_WINS],
    wrong: [
      onNote('n1', 'timeoutNowEarly', {}, 'It sends TimeoutNow immediately.'),
      onNote('n2', 'candidate', {}, 'n2 starts an election. Its higher term will depose n1.'),
      onNote(
        'n3',
        'voteRefused',
        { candidate: 'n2', why: 'logShorter' },
        'n3 denies the vote because n2’s log is shorter.',
      ),
    ],
    conclusion: 'A successor that has not caught up loses its election.',
    why: 'A transfer is an ordinary election that starts early. Voters still compare logs, so the successor needs every entry first.',
    harm: 'n2: follower',
  },
  {
    rule: 'transferAsksFirst',
    title: 'Does a leadership transfer work with PreVote?',
    learnt:
      'PreVote protects an active leader. A successor skips it, because the leader asked to be replaced.',
    schedule: [
      at(245, { kind: 'set', key: 'preVote', value: true }),
      at(270, adminRequest('transfer', 'n2')),
    ],
    durationMs: 1_900,
    before: [onIntervention('set-245', 'PreVote is enabled.', ['n2/election', 'n3/election']), HANDS_OVER],
    right: [
      onNote(
        'n2',
        'candidate',
        { term: 2, why: 'handedOver' },
        'n2 skips PreVote and starts its election immediately.',
      ),
      N2_WINS,
    ],
    wrong: [
      onNote('n2', 'preCandidate', {}, 'n2 starts with a PreVote round.'),
      onNote(
        'n3',
        'preVoteRefused',
        { candidate: 'n2', why: 'heardLeader' },
        'n3 refuses: it still gets heartbeats from n1.',
        ['n3>n2: would refuse', 'n3/status: follows n1'],
      ),
      onNote('n1', 'transferAbandoned', {}, 'n1 aborts the transfer and remains leader.', [
        'n1: leader',
        'n1>c1: timeout',
      ]),
    ],
    conclusion: 'PreVote blocks a leadership transfer unless the successor skips it.',
    why: 'Servers refuse pre-votes while they hear from a leader. During a transfer, that leader is still running.',
    harm: ['n1: leader', 'n2: follower'],
  },
  {
    rule: 'readsBeforeNoop',
    title: 'Does a new leader know what is committed?',
    learnt:
      'A new leader has every committed entry, but may not know which they are. Reads wait until it commits an entry of its term.',
    topology: topology(3, 2),
    settings: { reads: 'follower' },
    schedule: [
      during(272, 330, cut(['n1'], ['n3'])),
      at(265, write(1)),
      at(288, adminRequest('transfer', 'n2', 'c2')),
      at(325, cutOneWay('n2', 'n1')),
      at(335, read('c1', 'n3')),
    ],
    durationMs: 600,
    before: [
      onNote(
        'n1',
        'committed',
        { index: 2 },
        'n1 commits x=1 as entry 2. Nobody else knows yet that it is committed.',
        ['n1/log: x=1', 'n2/log: x=1'],
      ),
      HANDS_OVER,
      N2_WINS,
      onNote(
        'n3',
        'asksReadIndex',
        { client: 'c1', key: 'x', leader: 'n2' },
        'c1 reads x at the follower n3, which asks n2 for a read index.',
      ),
    ],
    right: [
      onNote(
        'n2',
        'readIndexWaits',
        { follower: 'n3', client: 'c1', why: 'termUncommitted' },
        'n2 has committed nothing in its term yet, so it waits.',
      ),
      onNote(
        'n2',
        'readIndexGiven',
        { follower: 'n3' },
        'After its first commit, n2 returns the read index {index}.',
      ),
      onNote(
        'c1',
        'completed',
        { status: 'readDone', key: 'x', value: 1, server: 'n3' },
        'n3 has caught up to it, and c1 reads x=1.',
        'n3>c1: 1',
      ),
    ],
    wrong: [
      onNote(
        'n2',
        'readIndexGiven',
        { follower: 'n3', index: 1 },
        'n2 returns its outdated commit index: 1.',
      ),
      onNote('c1', 'foundNothing', {}, 'n3 answers without entry 2, so c1 does not see its own write.'),
    ],
    conclusion: 'A leader that serves reads before its first commit can return stale data.',
    why: 'n1 committed x=1 just before it handed over. n2’s commit index may not cover it until n2’s own no-op commits.',
    harm: 'n1/applied: x=1',
  },
]
