// Implementation pitfalls with parallel disk writes on the leader and with session expiry.

import { MS } from '../../../../src/kit/index.ts'
import { topology } from '../cluster.ts'
import { append, at, crash, cut, cutOneWay, during, restart, timeout, write } from './schedule.ts'
import { onIntervention, onNote, type Trap } from './trap.ts'

const LOSES_ENTRY = [
  onIntervention('crash-320', 'n1 crashes.', 'n1: crashed'),
  onIntervention('crash-325', 'n2 crashes too.', 'n2: crashed'),
  onNote('n1', 'noop', { index: 2 }, 'n1 has restarted without x=1, and is elected again.'),
]

export const diskAndSessionTraps: readonly Trap[] = [
  {
    rule: 'countsUnsynced',
    title: 'When does the leader’s own copy count?',
    learnt:
      'A leader may send an entry before its own disk has it. Its copy counts toward the majority only after the sync.',
    settings: { parallelDisk: true },
    schedule: [
      during(245, 330, { kind: 'slowDisk', node: 'n1', syncUs: 200 * MS }),
      during(248, 335, cut(['n1'], ['n3'])),
      at(250, write(1)),
      at(320, crash('n1')),
      at(325, crash('n2')),
      at(340, restart('n1')),
      at(350, timeout('n1')),
    ],
    durationMs: 1_100,
    before: [
      onIntervention('slowDisk-245', 'n1’s disk becomes slow: a sync takes 200 ms.', 'n1'),
      onIntervention('cut-248', 'The link between n1 and n3 fails.', 'n1~n3'),
      onNote('n2', 'appended', { index: 2 }, 'n2 stores x=1.', 'n2/log: x=1'),
    ],
    right: [
      onNote(
        'n1',
        'matched',
        { follower: 'n2', index: 2, copies: 1 },
        'n1 counts one copy, because its own is not on disk yet. c1 must wait.',
      ),
      ...LOSES_ENTRY,
      onNote('c1', 'completed', { status: 'writeDone' }, 'c1 has retried, and only now gets an OK.'),
    ],
    wrong: [
      onNote(
        'n1',
        'committed',
        { index: 2, term: 1 },
        'n1 commits x=1, although its own copy is not on disk yet.',
      ),
      onNote('c1', 'completed', { status: 'writeDone' }, 'c1 gets an OK.'),
      ...LOSES_ENTRY,
    ],
    conclusion: 'Counting an unsynced copy can lose an acknowledged write.',
    why: 'A crash erases whatever is not synced. With one durable copy, the other two servers can elect a leader without the entry.',
    harm: ['n1/log: x=1', 'n3/log'],
  },
  {
    rule: 'expiredIsNew',
    title: 'What if a session expires before the retry?',
    learnt:
      'Without its session, a retry looks like a new request. Servers reject it, and the client cannot know the outcome.',
    topology: topology(3, 2),
    settings: { sessionTtlUs: 200 * MS },
    schedule: [at(250, append(1)), during(300, 400, cutOneWay('n1', 'c1')), at(505, write(1, 'c2'))],
    durationMs: 800,
    before: [
      onNote('c1', 'registered', { session: '#2' }, 'c1 has opened a session.'),
      onIntervention('cut-300', 'For a while n1’s replies do not reach c1.', 'c1~n1'),
      onNote(
        'n1',
        'applied',
        { index: 3, key: 'list' },
        'n1 executes c1’s request: it appends {value} to a list.',
      ),
      onNote(
        'n1',
        'sessionExpired',
        { session: '#2' },
        'c1’s session expires, and with it the record of that request.',
      ),
      onNote('c1', 'retries', {}, 'c1 times out and retries.'),
    ],
    right: [
      onNote('n1', 'noSession', { session: '#2' }, 'n1 finds no session, and does not execute the request.'),
      onNote('c1', 'sessionLost', {}, 'c1 is told that its session has expired.'),
    ],
    wrong: [
      onNote(
        'n1',
        'applied',
        { index: 6, key: 'list' },
        'n1 finds no session, opens one, and executes the request again.',
        'n1/sessions: #2',
      ),
      onNote('c1', 'completed', { status: 'appendDone' }, 'c1 gets a reply: the list is {value}.'),
    ],
    conclusion: 'Reopening an expired session runs a request twice.',
    why: 'The session was the only record that the request had run. Without it, executing the request may repeat it.',
    harm: 'n1/log: ↻ list+=1',
  },
  {
    rule: 'expiresByOwnClock',
    title: 'Whose clock expires a session?',
    learnt:
      'The leader timestamps each entry. Sessions expire by log time, so all servers expire them at the same entry.',
    settings: { sessionTtlUs: 1_200 * MS },
    schedule: [
      at(245, { kind: 'clock', node: 'n2', offsetUs: 0, driftPpm: 50_000 }),
      at(250, write(1)),
      at(1_450, write(2)),
    ],
    durationMs: 1_700,
    before: [
      onIntervention('clock-245', 'n2’s clock begins to run 5% fast.', 'n2'),
      onNote('c1', 'registered', {}, 'c1 has opened a session, which expires if it is not used.'),
      onNote(
        'n1',
        'applied',
        { index: 4 },
        'After a long pause c1 writes {key}={value}. Its session has not expired yet, and n1 executes the write.',
        'n1/applied: {key}={value}',
      ),
    ],
    right: [
      onNote(
        'n2',
        'applied',
        { index: 4 },
        'n2 uses the timestamp in the entry and also executes the write.',
      ),
    ],
    wrong: [onNote('n2', 'noSession', {}, 'By n2’s clock the session has expired, so n2 skips the write.')],
    conclusion: 'Expiring sessions by local clocks makes replicas diverge.',
    why: 'Replicas stay identical only if their state depends on the log alone. A local clock differs on every server.',
    harm: ['n1/applied: x=2', 'n2/applied: x=1'],
  },
]
