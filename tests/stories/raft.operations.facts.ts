// What Raft’s stories about snapshots, hand-over and follower reads say, sentence by sentence.

import { always, type Facts } from './facts.ts'
import {
  arrived,
  down,
  hasRead,
  isFull,
  last,
  leadsWith,
  needs,
  param,
  planned,
  waited,
  x,
} from './raftMembers.ts'
import {
  actor,
  arrivals,
  indexOf,
  isCandidateIn,
  isWaiting,
  leaders,
  leads,
  upServers,
} from './raftMoments.ts'

export const facts: Readonly<Record<string, Facts>> = {
  'raft/disk-full': {
    'Keep writing': planned('x5'),
    'n1 is the leader. n3’s disk has room for three log entries, and n2’s for five.': (m) =>
      leads(m.node('n1')) && m.node('n3').plan.logLimit === 3 && m.node('n2').plan.logLimit === 5,
    'n3’s disk is full: n3 cannot store entry {index}.': (m) =>
      isFull(m, 'n3') && last(m, 'n3') < param(m, 0),
    '{node} commits entry {index} without n3. Two of three are a majority, so clients are unaffected.': (m) =>
      needs(m, 2, 3) && actor(m).memory.commitIndex > last(m, 'n3'),
    'n2’s disk is full too. No majority can store entry {index}, so writes stop.': (m) =>
      ['n2', 'n3'].every((id) => isFull(m, id) && last(m, id) < param(m, 0)),
    'n2 takes a snapshot: it saves its current state, and discards {count:entries} of its log.': (m) =>
      m.node('n2').disk.snapshot.lastIndex === m.node('n2').memory.lastApplied &&
      m.node('n2').disk.compacted.index === param(m, 1),
    'n2 has room again, so x=5 commits. {node} waited {elapsedUs:ms} for its OK.': (m) =>
      waited(5)(m) && last(m, 'n2') > 5,
    'n3 has no room for entry {index}. What happens to that write?': (m) => isFull(m, 'n3'),
    'A leader waits for a majority, not for every follower.': always,
    'The majority masks one full disk just as it masks one crash, so it is easy to miss.': always,
    'Without a snapshot, a server needs every entry to rebuild its state after a restart.': always,
  },
  'raft/hand-over': {
    'Hand over to n2': planned('transfer'),
    'n1 leads five servers, and needs a restart.': (m) => leadsWith(m, 'n1', 'n1 n2 n3 n4 n5'),
    'n1 begins a leadership transfer. It accepts no more writes, and sends TimeoutNow as soon as {target} has its whole log.':
      (m) => m.node('n1').memory.transfer.target === m.told.params![0] && m.story.follows('transfersEarly'),
    '{node} gets TimeoutNow. It becomes a candidate in term {term} without waiting for its election timeout.':
      (m) => isCandidateIn(m) && arrived(m) === 'TimeoutNow',
    'The new leader {node} commits its first entry {elapsedUs:ms} after the transfer began.': (m) =>
      leads(actor(m)) && m.atUs - param(m, 0) === m.story.first('transferBegins')?.atUs,
    '{node} gets an OK for x=1 after {elapsedUs:ms}.': waited(1),
    'n1 shuts down for its restart. {node} leads, so no election is needed.': (m) =>
      down('n1')(m) && leads(actor(m)),
    'Now the leader n2 shuts down without a transfer. To its followers, that is a crash.': (m) =>
      down('n2')(m) && leads(m.story.node('n2', m.row - 1)),
    'The new leader {node} commits its first entry {elapsedUs:ms} after the crash. With the transfer, the pause was {transferUs:ms}.':
      (m) =>
        leads(actor(m)) &&
        m.atUs - param(m, 0) === m.trace.atUs(m.story.intervention('crash')!) &&
        m.story.count(
          'committed',
          ({ atUs }) => atUs - param(m, 1) === m.story.first('transferBegins')?.atUs,
        ) > 0,
    '{node} gets an OK for x=2 after {elapsedUs:ms}.': waited(2),
    'n2 has stopped without handing over. How long is the pause this time?': down('n2'),
    'The election is just as fast, but it only starts after an election timeout.': always,
    'Followers only detect a crash through missing heartbeats, which takes an election timeout.': always,
    'The other servers are a majority, and elect one of themselves.': (m) =>
      upServers(m) >= 3 && m.story.first('elected', undefined, m.atUs) !== null,
  },
  'raft/install-snapshot': {
    'Take a snapshot': planned('compact'),
    'n1 is the leader. n3 is down, and has missed 500 entries. They change only three keys.': (m) =>
      leads(m.node('n1')) && down('n3')(m) && last(m, 'n1') - last(m, 'n3') === 500,
    'n1 saves its current values as a snapshot, and discards {count:entries}: log compaction.': (m) =>
      actor(m).disk.snapshot !== undefined && actor(m).disk.compacted.index === param(m, 1),
    'n3 restarts. Its log ends at entry 3.': (m) => m.node('n3').up && last(m, 'n3') === 3,
    '{node} no longer has the entries that n3 needs. It sends its snapshot instead: InstallSnapshot.': (m) =>
      actor(m).memory.progress.n3.mode === 'snapshot' && actor(m).disk.compacted.index > 3,
    'n3 installs the snapshot and jumps to entry {index}. Only three values were transferred.': (m) =>
      actor(m).memory.lastApplied === param(m, 1) &&
      actor(m).disk.log.length === 0 &&
      Object.keys(actor(m).memory.machine.values).length === 3,
    'n3 has received all the missing entries, in {messages} messages.': (m) =>
      last(m, 'n3') >= 503 && param(m, 0) >= 500 / Number(m.story.settings.maxEntriesPerMessage),
    'n3 needs entry 4, and n1 has discarded it. How does n3 catch up?': (m) =>
      last(m, 'n3') === 3 && m.node('n1').disk.compacted.index >= 4,
    'In Raft, entries go only from the leader to its followers.': always,
    'A snapshot holds the result of all the entries that it replaces.': always,
    'A new server would lack the same entries. Neither needs the history, only its result.': always,
  },
  'raft/follower-reads': {
    'Write x=2': planned('x2'),
    'n1 is the leader, and the follower n3 has x=1.': (m) => leads(m.node('n1')) && x(m, 'n3') === 1,
    '{node} gets an OK for x=2. n3 is briefly cut off and misses that write.': (m) =>
      waited(2)(m) && indexOf(m.node('n3'), 'x', 2) === 0,
    '{client} reads from n3, which still has x=1. n3 asks the leader for its commit index (the read index).':
      (m) => x(m, 'n3') === 1 && actor(m).memory.followerReads.length > 0,
    '{node} confirms its leadership with a heartbeat round, then sends {follower} the read index {index}, but no data.':
      (m) => leads(actor(m)) && actor(m).memory.commitIndex >= param(m, 1),
    'n3 has now applied its log up to entry {index}, so it answers from its own copy.': (m) =>
      actor(m).memory.lastApplied >= param(m, 2),
    'c2 gets x=2 from n3: the latest value.': hasRead(2),
    'Now four clients read at the same time.': (m) =>
      ['c1', 'c2', 'c3', 'c4'].every((client) => isWaiting(m, client)),
    '{count} reads reached {node} during a heartbeat round, so it batches them into the next one.': (m) =>
      actor(m).memory.reads.filter(({ round }: { round: number }) => round === actor(m).memory.round)
        .length === param(m, 0),
    'All five reads have returned x=2. Followers answered them, and the leader sent only read indexes.': (
      m,
    ) =>
      m.operations.filter(({ f, result }) => f === 'read' && result === 2).length === 5 &&
      arrivals(m, 'ReadIndexReply') >= 5,
    'x=2 is committed, but n3 has x=1. What does c2 get?': (m) =>
      x(m, 'n3') === 1 && leaders(m).some(({ id }) => x(m, id) === 2),
    'A local read would return that. With a read index, a follower knows that it is behind.': always,
    'The follower waits until it has applied everything that was committed when the read began.': always,
    'The leader sends only an index. Looking up the value and sending it is the follower’s work.': always,
  },
}
