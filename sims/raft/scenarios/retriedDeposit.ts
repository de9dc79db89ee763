// The leader crashes between replicating a deposit and replying. The deposit survives, so the client's retry would
// repeat it without an idempotency key.

import { crash, findNote, labelNodes, MS, type Row, STEADY_LATENCY } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { leads, n1Campaigns, onLeader, servers, stores, timesOut, topology } from './cluster.ts'
import { duplicateWrites } from './measures.ts'
import { momentIf } from './moments.ts'
import { DEPOSIT_MS, deposit, ending, finalBalance, findBalanceReply } from './retriedDepositEnding.ts'

const OPENS_US = (DEPOSIT_MS - 1) * MS
const CRASH_MS = DEPOSIT_MS + 26

const balanceAt = (story: Story, id: string, row: Row) =>
  story.node(id, row, 'server').memory?.machine.values.x

const opening = (story: Story) =>
  momentIf(
    story.at(OPENS_US),
    (row) => leads(story.node('n1', row)) && servers(3).every((id) => balanceAt(story, id, row) === 100),
  )

const proposed = (story: Story) =>
  opening(story) && findNote(story, 'proposed', { node: 'n1', index: 3, value: 'x+10' })

const replicated = (story: Story) =>
  proposed(story) &&
  momentIf(
    story.at((CRASH_MS - 1) * MS),
    (row) =>
      balanceAt(story, 'n1', row) === 100 &&
      servers(3).every((id) => stores(story.node(id, row, 'server'), 'x', 10)),
  )

const crashed = (story: Story) => replicated(story) && onLeader(story, 'crash', 'n1')

const elected = (story: Story) => crashed(story) && findNote(story, 'noop', { node: 'n2', index: 4 })

const applied = (story: Story) => elected(story) && findNote(story, 'applied', { node: 'n2', index: 3 })

const recognized = (story: Story) =>
  applied(story) && findNote(story, 'duplicateRequest', { node: 'n2', why: 'executed' })

export const retriedDeposit: Scenario = {
  id: 'raft/leader-dies-2',
  sim: 'raft',
  title: 'Is it safe to retry when the leader dies?',
  blurb:
    'The leader crashes before it confirms a deposit. The client cannot tell whether it happened, and retries.',
  question: 'What happens to this deposit if the leader dies?',
  learnt:
    'A timeout does not mean that a write failed: it can survive the failover. Retry with the same idempotency key, so it takes effect once.',
  minutes: 4,
  after: 'raft/intro',
  seed: '1',
  topology: labelNodes(topology(3, 1)),
  unusedParts: ['voted for', 'election'],
  settings: { ...STEADY_LATENCY, heartbeatUs: 100 * MS },
  rules: [],
  interventions: [
    n1Campaigns,
    deposit('first-deposit', 80, 100),
    deposit('deposit', DEPOSIT_MS, 10),
    crash('crash', CRASH_MS, 'n1'),
    timesOut('n2', 320, 130),
    timesOut('n3', 320, 210),
  ],
  durationUs: 800 * MS,
  opensAt: (story) => story.at(OPENS_US),
  press: { label: 'Next', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => opening(story),
      say: 'Three Raft servers hold Alice’s balance, x=100. Her next deposit must count exactly once, even if the leader crashes.',
      about: ['n1/applied: x=100', 'n2/applied: x=100', 'n3/applied: x=100'],
      why: 'The log holds commands, such as “add 100”. Each server applies the committed ones in order to get the balance. Setting a value twice in a row is harmless, but adding twice creates money.',
    },
    {
      at: (story) => proposed(story),
      say: 'Alice deposits $10. Her request carries an idempotency key, #2: an ID that she will reuse if she has to retry.',
      about: ['c1>n1: key #2', 'n1/log: x+=10'],
      why: 'A retry and a second $10 deposit look alike, and only the client knows which one it means. So it numbers its requests, and the number is stored inside the log entry.',
      source: 'Raft paper (extended version), §8',
    },
    {
      at: (story) => replicated(story),
      say: 'Both followers store the deposit and its key. Their acks have not arrived, so n1 counts only its own copy and cannot commit yet.',
      about: ['n2/log: x+=10', 'n3/log: x+=10', 'n1/status: 1 of 3'],
      why: 'A server applies an entry only once it knows that the entry is committed. You can see three copies, but n1 knows only of its own.',
    },
    {
      at: (story) => crashed(story),
      say: 'n1 crashes before it can reply. Alice cannot tell whether her deposit happened.',
      about: ['n1: crashed', 'c1/status: waiting'],
      why: 'A lost request, a crash halfway through and a lost reply all look the same to a client. In each case it hears nothing.',
    },
    {
      at: (story) => elected(story),
      say: 'n2 wins the election. It keeps the unfinished deposit in its log, and appends its no-op after it.',
      about: ['n2: leader', 'n2/log: x+=10'],
      why: 'For all n2 knows, n1 committed the deposit and told Alice just before crashing. Keeping the entry is the only safe choice.',
    },
    {
      at: (story) => (story.follows('noDedup') ? applied(story) : null),
      say: 'Committing the no-op commits the deposit too. n2 applies it, x=110, and remembers key #2. Alice still knows nothing.',
      about: ['n2/applied: x=110', 'n2/last key: #2', 'c1/status: waiting'],
      why: 'Committing an entry commits everything before it. The key traveled in the log, so n2 knows it although Alice has never talked to n2.',
      source: 'Raft paper, §5.4.2',
      showsAnswer: true,
    },
    {
      at: (story) => recognized(story),
      say: 'Alice times out and retries at n2 with the same key. n2 has already applied #2, so it appends nothing.',
      about: ['c1>n2: key #2', 'n2/last key: #2'],
      why: 'Every server keeps each client’s latest key together with its result. One key is enough here, because a client sends one request at a time.',
      source: 'Raft paper (extended version), §8',
    },
    {
      at: (story) => recognized(story) && findBalanceReply(story, 110),
      say: 'n2 returns the saved result, 110. The reply is late, but a deposit that was sent twice counted once.',
      about: ['n2>c1: 110', 'n2/applied: x=110', 'n2/last key: #2'],
      why: 'Retrying until a reply arrives makes the deposit happen at least once, and the key makes it happen at most once. Together they give what is called exactly-once semantics.',
    },
    {
      at: (story) => (story.follows('noDedup') ? null : applied(story)),
      say: 'n2 applies the deposit that it inherited, x=110, while Alice is still waiting.',
      about: ['n2/applied: x=110', 'c1/status: waiting'],
      why: 'The failover works as before. The balance is correct at this point, but Alice has no way of knowing that.',
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        story.follows('noDedup') ? null : applied(story) && findNote(story, 'proposed', { node: 'n2' }),
      say: 'Alice times out and retries. n2 takes the retry for a new deposit, and appends x+=10 again.',
      about: ['c1>n2: x+=10', 'n2/log: x+=10'],
      why: 'n2 cannot reject a request just because it resembles an earlier one. Alice might really want to deposit $10 twice.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: crashed,
    question: 'n1 never committed the deposit, and Alice has no reply. What happens to it?',
    options: [
      {
        text: 'It is rolled back',
        feedback:
          'A new leader never deletes entries from its own log. It cannot tell whether the old leader acknowledged them.',
      },
      {
        text: 'The next leader commits it',
        feedback: 'Both followers have the entry, so either would commit it as the leader.',
      },
      {
        text: 'It waits until n1 is back',
        feedback: 'n2 and n3 are a majority, so they can decide without n1.',
      },
    ],
    answer: (story) => (applied(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now the same crash again, but the servers ignore idempotency keys',
    about: 'n2/last key: off',
    why: 'Detecting duplicates is the job of the application on top of the log. Elections and replication work exactly as before.',
    change: { rules: ['noDedup'] },
    claims: [
      {
        text: 'Alice deposited $10, but her balance went from 100 to 120',
        about: ['n2>c1: 120', 'n2/applied: x=120'],
        why: 'Consensus makes every server apply the same log. If that log has the deposit twice, they all agree on the wrong balance.',
        holds: (story) => findBalanceReply(story, 120) !== null,
      },
    ],
    tradeoff: {
      title: 'Without an idempotency key, a retried deposit can count twice.',
      sides: [
        {
          name: 'With idempotency keys',
          chooseWhen: 'Repeating a request changes the result: payments, counters, orders.',
        },
        { name: 'Without idempotency keys', chooseWhen: 'Repeating a request is harmless, as with a read.' },
      ],
      rows: [finalBalance, duplicateWrites],
    },
  },
  ending,
}
