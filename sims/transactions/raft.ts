// The Raft servers of sims/raft, as they are: the one door to them. Decisions of coordinators may be kept there.

export type { ClientReply, RaftMessage } from '../raft/protocol/messages.ts'
export { raft } from '../raft/protocol/raft.ts'
export type { Disk as RaftDisk, Entry as RaftEntry, Memory as RaftMemory } from '../raft/protocol/state.ts'
export { settings } from '../raft/settings.ts'
export { arrival, describe, look } from '../raft/view/describe.ts'
export { words } from '../raft/view/words.ts'
