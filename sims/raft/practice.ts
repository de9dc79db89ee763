// Practice tasks based on the Raft lessons.

import type { NarratedMoment } from '../../src/kit/index.ts'
import { holdsUntilGoal, MS, violationGoal } from '../../src/kit/index.ts'
import { invariants } from './guarantees.ts'
import { isServer, leads, termsOf } from './scenarios/cluster.ts'
import { n1LeadsInitialVoters } from './scenarios/moments.ts'
import { operationPractice } from './scenarios/operations/practice.ts'
import type { Practice, Story, StoryNote } from './system.ts'

/** The first election won while another server still considers itself the leader. */
function secondLeader(story: Story): StoryNote<'elected'> | null {
  const servers = story.nodes.filter(isServer).map(({ id }) => id)
  const isSecond = ({ node, row }: StoryNote) =>
    servers.some((id) => id !== node && leads(story.node(id, row)))
  return story.first('elected', isSecond)
}

/** Whether most of the five servers were candidates in this term, and none of them won. */
function isSplitVote(story: Story, term: number): boolean {
  const isInTerm = ({ fields }: StoryNote<'candidate' | 'elected'>) => fields.term === term
  return story.count('candidate', isInTerm) >= 3 && story.count('elected', isInTerm) === 0
}

/** The first time that a leader steps down for a candidate that does not win the next election. */
function findDisruption(story: Story): NarratedMoment | null {
  // The leader may hear of the new term from any server.
  const findCandidate = (term: number) => story.first('candidate', ({ fields }) => fields.term === term)?.node
  const deposed = story.first('steppedDown', ({ atUs, fields }) => {
    const successor = story.first('elected', ({ fields: { term } }) => term >= fields.term)
    return successor !== null && successor.atUs > atUs && successor.node !== findCandidate(fields.term)
  })
  return deposed && { ...deposed, fields: { candidate: findCandidate(deposed.fields.term) } }
}

const findOldCommit = (story: Story) => story.first('committed', ({ fields }) => fields.term === 2)

function findCompletion(
  story: Story,
  key: string,
  value: number,
  where: (note: StoryNote<'completed'>) => boolean = () => true,
) {
  return story.first(
    'completed',
    (note) => note.fields.key === key && note.fields.value === value && where(note),
  )
}

const surviveFailover: Practice = {
  id: 'survive-failover',
  scenario: 'raft/leader-dies',
  task: 'Crash one server so that a new leader acknowledges c1’s write x=7.',
  allowed: { faults: 1 },
  start: { without: ['crash'] },
  fromMs: 405,
  goal: [
    {
      missing: 'No new leader has replied to c1 yet.',
      at: (story) => findCompletion(story, 'x', 7, ({ fields }) => fields.server !== 'n1'),
      say: '{server} acknowledges {key}={value} to {node}. The write survived the failover.',
    },
  ],
  hints: [
    'n1 replies as soon as a majority stores the write. Act before that.',
    'Step through the events until n1 has sent the write to a follower. Then crash n1.',
  ],
}

const loseAcknowledged: Practice = {
  id: 'lose-acknowledged',
  scenario: 'raft/leader-dies',
  task: 'Make the cluster lose an acknowledged write: disable one rule, and inject one fault.',
  allowed: { faults: 1, rules: 1 },
  start: { without: ['crash'] },
  fromMs: 405,
  goal: [violationGoal(invariants, 'noLostWrite', 'No acknowledged write is lost yet.')],
  hints: [
    'Correct Raft never loses one. Which rule protects entries that a new leader does not know are committed?',
    'Followers learn only with the next heartbeat that an entry is committed. A leader may crash before that.',
    'Switch on “A new leader deletes uncommitted entries”, and crash n1 right after the client gets its OK.',
  ],
}

const AT_DEPOSIT = { scenario: 'raft/leader-dies-2', fromMs: 275 }

/** Replaces a lesson's first election, which n1 would lose in a replay with PreVote. */
function withN1Leading(without: readonly string[]) {
  const add = n1LeadsInitialVoters(5).map((one) => ({ ...one, id: `puzzle-${one.id}` }))
  return { without: ['n1-stands', ...without], add }
}

export const practice: readonly Practice[] = [
  surviveFailover,
  loseAcknowledged,
  {
    id: 'forgotten-vote',
    scenario: 'raft/intro',
    premise: 'These servers forget their vote when they restart.',
    task: 'Elect two leaders in the same term.',
    allowed: { faults: 1 },
    start: { rules: ['voteNotPersisted'] },
    fromMs: 1,
    isManual: true,
    goal: [violationGoal(invariants, 'electionSafety', 'No term has two leaders yet.')],
    hints: [
      'Fire two election timeouts. Each candidate then needs one more vote, and only one server is left to give it.',
      'Let the third server vote for one candidate. Crash and restart it, and deliver the other request.',
    ],
    explanation:
      'Any two majorities share a server. That prevents a second leader only if the server remembers its vote.',
    fixes: [
      {
        title: 'Use longer election timeouts',
        settings: { electionMinUs: 600 * MS, electionMaxUs: 1_200 * MS },
      },
      {
        title: 'Save the vote on disk before replying',
        restores: ['voteNotPersisted'],
        acts: {
          at: (story) =>
            story.first(
              'voteRefused',
              ({ node, row, fields }) =>
                fields.why === 'alreadyVoted' &&
                story.first('restarted', (note) => note.node === node && note.row < row) !== null,
            ),
          say: '{node} remembers its vote after the restart, and refuses {candidate}.',
        },
      },
      { title: 'Send heartbeats more often', settings: { heartbeatUs: 20 * MS } },
    ],
  },
  {
    ...surviveFailover,
    ...AT_DEPOSIT,
    id: 'deposit-survives',
    task: 'Crash one server so that a new leader acknowledges Alice’s deposit.',
    goal: [
      {
        missing: 'No new leader has replied to Alice yet.',
        at: (story) => findCompletion(story, 'x', 110, ({ fields }) => fields.server !== 'n1'),
        say: '{server} reports a balance of {value}. The deposit survived the failover.',
      },
    ],
  },
  {
    ...AT_DEPOSIT,
    id: 'lose-deposit',
    premise: 'These servers vote for a candidate without comparing logs.',
    task: 'Get Alice’s deposit acknowledged, and then make the cluster lose it.',
    allowed: { faults: 1 },
    start: { rules: ['ignoresUpToDate'] },
    isManual: true,
    goal: [
      {
        ...violationGoal(invariants, 'noLostWrite', 'No acknowledged write is lost yet.'),
        say: 'The new leader {server} does not have a write that was acknowledged.',
      },
    ],
    hints: [
      'Two of three servers are enough to commit the deposit. The third does not have to hear of it.',
      'Commit the deposit on n1 and n2 only, and deliver the reply to Alice. Then get n3 elected.',
    ],
    explanation:
      'Every majority includes a server with the committed entry. That protects the entry only if the server refuses candidates with older logs.',
    fixes: [
      {
        title: 'Refuse candidates with older logs',
        restores: ['ignoresUpToDate'],
        acts: {
          at: (story) => story.first('voteRefused', ({ fields }) => fields.why.startsWith('log')),
          say: '{node} has a newer log than {candidate}, so it refuses to vote for it.',
        },
      },
      {
        title: 'Use longer election timeouts',
        settings: { electionMinUs: 600 * MS, electionMaxUs: 1_200 * MS },
      },
      { title: 'Send heartbeats more often', settings: { heartbeatUs: 20 * MS } },
    ],
  },
  {
    ...AT_DEPOSIT,
    id: 'double-deposit',
    premise: 'These servers execute every request that they receive, even a retry.',
    task: 'Make Alice’s deposit of 10 count twice.',
    allowed: { faults: 0 },
    start: { rules: ['noDedup'] },
    isManual: true,
    goal: [
      {
        ...violationGoal(invariants, 'exactlyOnce', 'No deposit has been applied twice yet.'),
        say: '{server} applies {client}’s request a second time.',
      },
    ],
    hints: [
      'Alice cannot tell a slow request from a lost one.',
      'Fire Alice’s retry timeout before she gets a reply. Then get both copies to the leader, and commit them.',
    ],
    explanation:
      'Raft applies each log entry once, but a retry becomes a second entry. The state machine must recognize it by its idempotency key.',
    fixes: [
      { title: 'Double the client timeout', settings: { clientTimeoutUs: 600 * MS } },
      {
        title: 'Deduplicate by idempotency key',
        restores: ['noDedup'],
        acts: {
          at: (story) => story.first('duplicateSkipped') ?? story.first('duplicateRequest'),
          say: '{node} recognizes {client}’s retry, and does not apply it again.',
        },
      },
      { title: 'Limit the client to three retries', settings: { clientRetries: 3 } },
    ],
  },
  {
    id: 'nobody-leads',
    scenario: 'raft/first-election',
    lesson: 'raft/intro',
    task: 'Keep the cluster without a leader for the whole first second, with at most three faults.',
    allowed: { faults: 3 },
    fromMs: 0,
    goal: [
      holdsUntilGoal(
        1_000,
        'The first second is not over, or a leader was elected.',
        'In the first second no candidate has won a majority.',
        (story) => (story.first('elected')?.atUs ?? story.endUs) > 1_000 * MS,
      ),
    ],
    hints: [
      'A leader needs the votes of three of five servers, however many are up.',
      'Make sure that no three servers can reach each other before the first election timeout expires.',
    ],
  },
  {
    id: 'lost-term',
    scenario: 'raft/split-vote',
    premise: 'Every server has the same election timeout, and every link has the same latency.',
    task: 'Cause three split votes in a row.',
    allowed: { faults: 1 },
    start: {
      ...withN1Leading(['crash', 'align']),
      settings: { electionMaxUs: 150 * MS, latencyMinUs: 10 * MS, latencyMaxUs: 10 * MS },
    },
    fromMs: 290,
    goal: [
      {
        missing: 'There have not been three split votes in a row yet.',
        at: (story) =>
          story.first('candidate', ({ fields }) =>
            [1, 2, 3].every((back) => isSplitVote(story, fields.term - back)),
          ),
        say: 'Three terms in a row had no winner, and {node} tries again in term {term}.',
      },
    ],
    hints: [
      'A candidate votes for itself. If all followers become candidates at once, none gets a second vote.',
      'Each heartbeat resets all election timers at the same moment. Stop the heartbeats of n1, and play on.',
    ],
    explanation:
      'Servers that time out together split the vote, and then time out together again. Random timeouts let one of them ask first.',
    fixes: [
      {
        title: 'Randomize the election timeouts',
        settings: { electionMaxUs: 300 * MS },
        acts: {
          at: (story) => story.first('elected', undefined, 290 * MS),
          say: 'The servers no longer time out together, so {node} wins term {term}.',
        },
      },
      {
        title: 'Shorten every election timeout to 100 ms',
        settings: { electionMinUs: 100 * MS, electionMaxUs: 100 * MS },
      },
      { title: 'Send heartbeats more often', settings: { heartbeatUs: 20 * MS } },
    ],
  },
  {
    id: 'two-at-once',
    scenario: 'raft/two-leaders',
    task: 'Make two servers lead at the same time, with one fault.',
    allowed: { faults: 1 },
    start: { without: ['cut', 'heal'] },
    fromMs: 290,
    goal: [
      {
        missing: 'At most one server leads so far.',
        at: secondLeader,
        say: '{node} is elected in term {term}, while the old leader still thinks it is the leader.',
      },
    ],
    hints: [
      'A leader that crashes does not lead any more. It has to stay up and miss the election.',
      'Cut the leader off from the other servers.',
    ],
  },
  {
    id: 'stale-read',
    scenario: 'raft/two-leaders',
    premise: 'These servers answer reads from their own copy, without asking the others.',
    task: 'Get the leader n1 replaced, and make it serve a stale read.',
    allowed: { faults: 1 },
    start: { ...withN1Leading(['cut', 'heal']), settings: { reads: 'local' } },
    fromMs: 290,
    goal: [
      {
        missing: 'No other server has been elected yet.',
        at: (story) => story.first('elected', ({ node }) => node !== 'n1'),
        say: '{node} is elected in term {term}.',
      },
      {
        missing: 'n1 has not served a stale read yet.',
        at: (story) =>
          story.first(
            'completed',
            ({ row, fields }) =>
              fields.server === 'n1' &&
              story.violations.some((one) => one.invariant === 'freshReads' && one.row === row),
          ),
        say: '{node} reads the stale {key}={value} from {server}.',
      },
    ],
    hints: [
      'Bob writes x=7 at 1,500 ms, and Alice reads x from n1 at 2,200 ms. n1 must miss that write.',
      'Isolate n1 from the other servers, but not from Alice. Then play on.',
    ],
    explanation:
      'An isolated leader does not know that it was replaced. With ReadIndex, it must hear from a majority before it answers a read.',
    fixes: [
      { title: 'Enable PreVote', settings: { preVote: true } },
      {
        title: 'Confirm reads with a majority (ReadIndex)',
        settings: { reads: 'readIndex' },
        acts: {
          at: (story) => story.first('readWaits', ({ node }) => node === 'n1'),
          say: '{node} holds {client}’s read until a majority confirms that it is still the leader.',
        },
      },
      { title: 'Step down without a majority (CheckQuorum)', settings: { checkQuorum: true } },
    ],
  },
  {
    id: 'available-again',
    scenario: 'raft/quorum-lost',
    lesson: 'raft/two-leaders',
    task: 'Get c1’s write x=3 acknowledged without injecting another fault.',
    allowed: {},
    start: { without: ['back'] },
    fromMs: 1_500,
    goal: [
      {
        missing: 'c1 is still waiting for x=3 to be acknowledged.',
        at: (story) => findCompletion(story, 'x', 3),
        say: '{server} acknowledges {key}={value} to {node}: a majority is up again, and no write was lost.',
      },
    ],
    hints: [
      'Two of five servers are up. How many does a majority need?',
      'Restart one of the three that are down.',
    ],
  },
  {
    id: 'newest-log-wins',
    scenario: 'raft/diverged-logs',
    task: 'Commit the two term 7 entries that only n5 has.',
    allowed: {},
    start: { without: ['n1-stands'] },
    fromMs: 10,
    goal: [
      {
        missing: 'The entries of term 7 are not committed yet.',
        at: (story) => story.first('committed', ({ node, fields }) => node === 'n5' && fields.index > 12),
        say: '{node} commits entry {index} of its own term {term}, which also commits all earlier entries.',
      },
    ],
    hints: [
      'A leader never overwrites its own log. Followers copy it.',
      'n5 must become the leader. Elections do not start automatically here, so trigger its timeout.',
    ],
  },
  {
    id: 'committed-in-time',
    scenario: 'raft/figure-8',
    task: 'Save n1’s entry of term 2: get it committed before n5 can overwrite it.',
    allowed: {},
    start: { without: ['n1-away', 'n1-dies', 'n5-tries', 'n5-stands', 'n1-stands'] },
    fromMs: 10,
    goal: [
      {
        missing: 'The entry of term 2 is not committed yet.',
        at: (story) =>
          story.first('committed', ({ node, row }) => termsOf(story.node(node, row, 'server'))[1] === 2),
        say: '{node} commits entry {index} of its own term {term}, and with it the entry of term 2.',
      },
    ],
    hints: [
      'Copies on a majority are not enough. A leader commits an older entry only together with one of its own term.',
      'n5 is down. Let a server with the entry of term 2 lead until it has committed something.',
    ],
  },
  {
    id: 'overwrite-committed',
    scenario: 'raft/figure-8',
    premise: 'These leaders commit any entry that a majority stores, even one from an older term.',
    task: 'Get the term 2 entry committed, and then overwrite it.',
    allowed: { faults: 1 },
    start: { without: ['n5-down', 'n4-away'], rules: ['commitsOldTerms'] },
    fromMs: 10,
    isManual: true,
    goal: [
      {
        missing: 'The term 2 entry is not committed yet.',
        at: findOldCommit,
        say: '{node} commits entry {index} from term {term}.',
      },
      {
        missing: 'No server has overwritten the committed entry yet.',
        at: (story) => {
          const commit = findOldCommit(story)
          return commit && story.first('truncated', ({ fields }) => fields.ownTerm === 2, commit.atUs)
        },
        say: '{node} overwrites the committed entry {index} with one from term {term}.',
      },
    ],
    hints: [
      'n5’s log ends in term 3. Any server whose log ends in an older term can still vote for it.',
      'Elect n1, and let it copy the term 2 entry to n3. n5 must keep its own entry, and n3 and n4 must not append n1’s no-op.',
      'Once n1 has committed entry 2, elect n5 with the votes of n3 and n4. Then let it replicate its log.',
    ],
    explanation:
      'This is Figure 8 of the Raft paper. Voters compare the terms of last entries, so an old entry is safe only once a current-term entry after it is on a majority.',
    fixes: [
      { title: 'Send heartbeats more often', settings: { heartbeatUs: 20 * MS } },
      { title: 'Randomize the election timeouts', settings: { electionMaxUs: 20_000 * MS } },
      {
        title: 'Count replicas only for current-term entries',
        restores: ['commitsOldTerms'],
        acts: {
          at: (story) => story.first('notCommitted'),
          say: 'Entry {index} is on {copies} servers, but {node} does not commit it, because it is from term {term}.',
        },
      },
    ],
  },
  {
    id: 'keep-the-leader',
    scenario: 'raft/deaf-follower',
    premise: 'A leader steps down as soon as it sees a higher term, whoever sends it.',
    task: 'Make a follower depose the leader without winning the election itself.',
    allowed: { faults: 1 },
    start: withN1Leading(['deaf']),
    fromMs: 290,
    goal: [
      {
        missing: 'No follower has deposed the leader and then lost the election.',
        at: findDisruption,
        say: '{node} steps down because of {candidate}, which does not win the election.',
      },
    ],
    hints: [
      'A follower that misses heartbeats raises its term, even if the leader is healthy.',
      'Block the incoming messages of one follower, and play on. Its vote requests still get out.',
    ],
    explanation:
      'A server that hears no heartbeats keeps raising its term, which deposes a healthy leader. With PreVote, it must first find a majority that would vote for it.',
    fixes: [
      { title: 'Send heartbeats more often', settings: { heartbeatUs: 20 * MS } },
      {
        title: 'Double the election timeouts',
        settings: { electionMinUs: 300 * MS, electionMaxUs: 600 * MS },
      },
      {
        title: 'Enable PreVote',
        settings: { preVote: true },
        acts: {
          at: (story) => story.first('preCandidate', undefined, 290 * MS),
          say: '{node} times out, but does not raise its term without a majority of pre-votes.',
        },
      },
    ],
  },
  ...operationPractice,
]
