// Message templates for notes about snapshots, membership changes, leadership transfer, follower reads and session
// expiry.

const MEMBERS = 'voters {voters}{outgoing?; old voters }{learners?; learners }'

/** Message templates for notes, grouped by the section of the paper or dissertation that they cite. */
const BY_RULE = {
  '§7': {
    'compacted(index, count)':
      '{node} saves its state up to entry {index} as a snapshot, and discards {count:entries} of its log',
    'nothingToCompact(index)': '{node} has applied no new entries, so it skips the snapshot',
    'discardedFirst(index, count)':
      'The rule is off, so {node} discards {count:entries} before its snapshot up to entry {index} is on disk',
    'snapshotSavedLate(index)': 'Only now does {node} write its snapshot up to entry {index} to disk',
    'snapshotLoaded(index)': '{node} loads its snapshot: all entries up to {index} are committed and applied',
    'sendsSnapshot(follower, index, nextIndex)':
      '{follower} needs entry {nextIndex}, which {node} has discarded, so {node} sends its snapshot up to entry {index}',
    'snapshotUnanswered(follower, elapsedUs)':
      '{follower} has not acknowledged the snapshot chunk for {elapsedUs:ms}, so {node} retries',
    'diskFull(index, count)': '{node}’s disk is full, so it neither stores nor acknowledges entry {index}',
  },
  'Figure 13': {
    'sendsChunk(follower, index, offset)':
      '{follower} has {offset:keys} of the snapshot up to entry {index}, so {node} sends the next chunk',
    'chunkStored(leader, index, count)':
      '{node} has {count:keys} of the snapshot up to entry {index}, and asks {leader} for the next chunk',
    'chunkOutOfTurn(leader, index, offset, count)':
      'This snapshot chunk begins after {offset:keys}, but {node} has {count}, so it tells {leader} where to continue',
    'snapshotRefused(leader, term, ownTerm)':
      '{node} rejects {leader}’s snapshot: {leader} leads term {term}, and {node} is in term {ownTerm}',
    'snapshotOld(leader, index, commitIndex)':
      '{node} has already committed entry {commitIndex}, so it ignores {leader}’s snapshot up to entry {index}',
    'snapshotInLog(leader, index)':
      '{node} already has entry {index}, where {leader}’s snapshot ends, so it keeps its log and commits that far',
    'snapshotInstalled(leader, index, count)':
      '{node} installs {leader}’s snapshot up to entry {index}, replacing its state and its log of {count:entries}',
    'rivalTailKept(leader, index, ownTerm, term)':
      '{node}’s entry {index} is from term {ownTerm}, the snapshot’s from term {term}. The rule is off, so {node} keeps the entries after it',
  },
  'dissertation §10.2.2': {
    'pipelineBroken(follower, nextIndex)':
      '{follower} missed a pipelined message, so {node} resends from entry {nextIndex}',
  },
  'dissertation §4.1': {
    'changeAccepted(client, op, servers)':
      '{node} accepts {client}’s membership change: {op:reason} {servers}',
    'changeRepeated(client)': '{client}’s change was already applied, so {node} skips it',
    'operatorOutdated(client)': '{client} has sent a later request since, so {node} ignores this one',
    'changeWaits(why, index)': '{node} cannot change the membership yet: {why:reason}',
    'configurationProposed(index, why)': '{node} appends a configuration as entry {index}: {why:reason}',
    'configurationAdopted(index, voters, outgoing, learners)': `The configuration of entry {index} is now in effect on {node}: ${MEMBERS}`,
    'configurationReverted(index, voters, outgoing, learners)': `{node} no longer has its latest configuration, so the earlier one is in effect: ${MEMBERS}`,
    'dismissed(server)': 'The removal of {server} is committed, so {node} sends it one last message',
    'operatorAnswered(client, status)': '{node} answers {client}: {status:reason}',
    'operatorAsks(op, servers, server)': '{node} asks {server} to {op:reason} {servers}',
    'operatorQueues(op, servers)':
      '{node} has a change in progress, so it queues this one: {op:reason} {servers}',
    'operatorRedirected(server, leader)':
      '{server} is not the leader, so {node} asks {leader} for the change',
    'operatorWaits(server, status)': '{node} will retry, because {server} answers that {status:reason}',
    'operatorRetries(op, servers, server)':
      '{node} has no result yet, so it retries at {server}: {op:reason} {servers}',
    'operatorDone(op, servers, status)': '{node}’s request has succeeded: {op:reason} {servers}',
    'operatorFailed(op, servers, status)': '{node} could not {op:reason} {servers}: {status:reason}',
    'serverUnknown(order, server)': '{node} cannot do “{order}”: there is no server “{server}”',
  },
  'dissertation §4.2.1': {
    'caughtUp(servers, round, elapsedUs)':
      'Catch-up round {round} took {elapsedUs:ms}, less than an election timeout, so {servers} may vote from the next configuration on',
    'roundTooLong(servers, round, elapsedUs)':
      'Catch-up round {round} took {elapsedUs:ms}, an election timeout or more, so {servers} may not vote yet',
    'matchedUncounted(follower, index)':
      '{follower} has all entries up to {index}. It is not a voter, so its copy does not count',
    'noElection(why)': '{node} {why:reason}, so it does not start an election',
  },
  'dissertation §4.2.3': {
    'outsiderIgnored(server, term)':
      '{server} is no longer a member, so {node} ignores its higher term {term}',
  },
  'dissertation §4.3': {
    'outgoingVotes(votes, needed)':
      'The configuration is joint, so the old voters count separately: {node} has {votes:votes} of theirs and needs {needed}',
    'outgoingCopies(index, copies, needed)':
      'The configuration is joint, so the old voters count separately: entry {index} is on {copies} of them and needs {needed}',
  },
  'dissertation §3.8': {
    barred: '{node} lost its votes and its log with its disk, so it cannot participate under this ID',
  },
  'dissertation §3.10': {
    'transferBegins(target, count)':
      '{node} begins to transfer its leadership to {target}, which has yet to acknowledge {count:entries}',
    'timeoutNowSent(target, count)':
      '{target} has the whole log, so {node} sends it TimeoutNow: start an election immediately',
    'timeoutNowEarly(target, count)':
      '{target} has yet to acknowledge {count:entries}, but the rule is off, so {node} already sends it TimeoutNow',
    'timeoutNowIgnored(leader, term)':
      '{node} ignores {leader}’s TimeoutNow: term {term} is over, or {node} is not a voter',
    'transferAbandoned(target, term)':
      '{target} has not taken over within an election timeout, so {node} aborts the transfer and stays leader of term {term}',
    'transferCanceled(target)':
      '{target} is not responding and is being removed as a voter, so {node} cancels the transfer and accepts writes again',
    'writeRejected(client, why)': '{node} rejects {client}’s write: {why:reason}',
  },
  'dissertation §6.4': {
    'asksReadIndex(client, key, leader)':
      '{client} reads {key} at {node}, which first asks its leader {leader} for a read index',
    'readIndexWaits(follower, client, why)': '{follower} asks for a read index: {why:reason}',
    'readIndexGiven(follower, index)':
      'A majority confirms that {node} still leads, so it gives {follower} the read index {index}',
    'readIndexRefused(follower)': '{node} is not {follower}’s leader, so it rejects the read index request',
    'readBehind(leader, index, lastApplied, client)':
      'The read index is {index}, but {node} has applied only {lastApplied:entries}, so the read of {client} waits',
    'followerRead(client, key, index)':
      '{node} has applied all entries up to the read index {index}, so it answers {client} with its own {key}',
    'readsBatched(count)':
      '{node} starts one heartbeat round for all reads that arrived during the last one: {count} in this batch',
  },
  'dissertation §6.3': {
    'registers(server)': '{node} asks {server} for a new session',
    'registerNeedless(why)': '{node} does not register a session: {why:reason}',
    'registerFailed(attempts)': '{node} gives up on a new session after trying {attempts:times}',
    'registerProposed(index, client)':
      '{client} asks for a session, so {node} appends that to its log as entry {index}',
    'sessionOpened(session, client)': '{node} opens session {session} for {client}',
    'registered(session, server)': '{server} gives {node} session {session}, so {node} now sends its write',
    'sessionExpired(session, index)':
      'Session {session} has been idle for too long when {node} applies entry {index}, so it expires',
    'noSession(session, index)':
      'Session {session} has expired, so {node} cannot tell whether entry {index} is a retry, and does not execute it',
    'sessionLost(session, key, server)':
      '{server} answers that {node}’s session has expired: the write of {key} may or may not have taken effect',
  },
}

export const operationReasons = {
  add: 'add',
  learner: 'make a learner of',
  promote: 'promote',
  remove: 'remove',
  change: 'change the voters to',
  transfer: 'transfer the leadership to',

  OK: 'the change is done',
  NOT_LEADER: 'it is not the leader',
  PENDING: 'the change is still in progress',
  BUSY: 'another change is in progress',
  TIMEOUT: 'it took too long, so the leader aborted it',
  NO_LEARNER: 'only a learner can be promoted',
  NO_VOTER: 'only a voter can lead',
  LAST_VOTER: 'no voter would be left',
  NO_ANSWER: 'no leader confirmed it, though it may still happen',

  'changeUncommitted(why, index)': 'the configuration of entry {index} is not committed',
  noopUncommitted: 'it has not committed an entry of its own term',
  transferring: 'it is transferring its leadership',
  noRoom: 'its disk is full',

  asLearners: 'new servers first catch up as learners, without a vote',
  oneServer: 'it changes one server, so every new majority overlaps every old one',
  entersJoint: 'it is joint, so decisions need a majority of both the old and the new voters',
  leavesJoint: 'the joint one is committed, so the new voters now decide alone',

  sessionsKept: 'sessions never expire',
  clientBusy: 'it has a request in flight',

  isLearner: 'is a learner',
  isNoMember: 'is not a member',
  removed: 'A configuration in which {node} is not a voter is committed',
  handedOver: '{node} receives TimeoutNow, a leadership transfer',
  believesLearner: 'it is not a voter in its own configuration, and the rule to vote anyway is off',
  'covered(leader, why, index)': 'its snapshot covers entry {index}, and the rule to accept that is off',
  nextRound: 'a heartbeat round is already in progress, so this read shares the next one',
}

export const operationNotes = {
  ...BY_RULE['§7'],
  ...BY_RULE['Figure 13'],
  ...BY_RULE['dissertation §10.2.2'],
  ...BY_RULE['dissertation §4.1'],
  ...BY_RULE['dissertation §4.2.1'],
  ...BY_RULE['dissertation §4.2.3'],
  ...BY_RULE['dissertation §4.3'],
  ...BY_RULE['dissertation §3.8'],
  ...BY_RULE['dissertation §3.10'],
  ...BY_RULE['dissertation §6.4'],
  ...BY_RULE['dissertation §6.3'],
}

export const operationRules = Object.fromEntries(
  Object.entries(BY_RULE).flatMap(([rule, notes]) =>
    Object.keys(notes).map((signature) => [signature.split('(')[0]!, rule]),
  ),
)
