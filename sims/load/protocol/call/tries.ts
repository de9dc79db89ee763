// Calls that are open, by number: the answer brings it back. They are linked in the order in which they were made, for each kind
// of call apart; as all of a kind wait equally long, the first is always the next to run out of time.

export interface Try {
  /** Its place and how often that was used: no late answer is taken for another's. */
  readonly c: number
  /** Indices of the call and of the job that it is made for. */
  readonly call: number
  readonly job: number
  /** 1 for the first try of its job. */
  readonly number: number
  /** Index of the server that was asked. */
  server: number
  /** That server is not the leader, and the call waits until one is found. */
  isParked: boolean
  readonly sentUs: number
  readonly dueUs: number
  /** Number of the other one, where two servers were asked for the same answer; -1 for none. */
  twin: number
  before: number
  after: number
}

export interface Tries {
  list: (Try | null)[]
  /** Numbers for the next calls, by places that are free. */
  free: number[]
  /** When the node started. Call numbers begin again after a crash. */
  readonly bootUs: number
}

/** The ends of a linked list; -1 where it is empty. */
export interface Ends {
  first: number
  last: number
}

/** As many calls can be open at once as an address has ports. */
export const MAX_OPEN = 65_536

export function noTries(bootUs: number): Tries {
  return { list: [], free: [], bootUs }
}

export function isFull({ list, free }: Tries): boolean {
  return free.length === 0 && list.length >= MAX_OPEN
}

/** Makes room for a call at the end of its list, and gives its number. */
export function open(
  tries: Tries,
  ends: Ends,
  call: Omit<Try, 'c' | 'isParked' | 'twin' | 'before' | 'after'>,
): number {
  const { list, free } = tries
  const c = free.pop() ?? list.length
  const at = c % MAX_OPEN
  const { call: index, job, number, server, sentUs, dueUs } = call
  list[at] = {
    c,
    call: index,
    job,
    number,
    server,
    isParked: false,
    sentUs,
    dueUs,
    twin: -1,
    before: ends.last,
    after: -1,
  }
  if (ends.last < 0) ends.first = at
  else list[ends.last]!.after = at
  ends.last = at
  return c
}

/** The open call of that number; null if it is over. */
export function find({ list }: Tries, c: number): Try | null {
  const one = list[c % MAX_OPEN] ?? null
  return one?.c === c ? one : null
}

export function close({ list, free }: Tries, ends: Ends, { c, before, after }: Try): void {
  if (before < 0) ends.first = after
  else list[before]!.after = after
  if (after < 0) ends.last = before
  else list[after]!.before = before
  list[c % MAX_OPEN] = null
  free.push(c + MAX_OPEN)
}
