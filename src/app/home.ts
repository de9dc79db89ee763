// The default scenario, opened when the URL names none. It is separate from the registry so that the page need not load
// the systems.

export const HOME = 'raft/leader-dies'
