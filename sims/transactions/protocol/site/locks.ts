// Row locks, with a FIFO queue per row. A transaction requests all its locks at a site at once, so deadlocks cannot
// occur within a site.

export type Mode = 'shared' | 'exclusive'

export interface Lock {
  readonly tx: string
  readonly mode: Mode
  /** When the lock was granted or, if the lock is still queued, when it was requested. Measured on the site's clock. */
  readonly sinceUs: number
}

interface RowLocks {
  holders: Lock[]
  queue: Lock[]
}

/** Maps each row to its locks. Rows with no holders and no waiters have no entry. */
export type LockTable = Record<string, RowLocks>

/**
 * Whether `mode` is compatible with the row's current lock holders. All holders have the same mode, so checking the
 * first holder is enough.
 */
function isFree({ holders }: RowLocks, mode: Mode): boolean {
  const [holder] = holders
  return holder === undefined || (mode === 'shared' && holder.mode === 'shared')
}

export function canAcquire(table: LockTable, key: string, mode: Mode): boolean {
  const row = table[key]
  return row === undefined || (row.queue.length === 0 && isFree(row, mode))
}

/** Grants or queues the lock. Returns true if it was granted immediately. */
export function acquire(table: LockTable, key: string, lock: Lock): boolean {
  const row = table[key]
  if (row === undefined) {
    table[key] = { holders: [lock], queue: [] }
    return true
  }
  const isGranted = canAcquire(table, key, lock.mode)
  ;(isGranted ? row.holders : row.queue).push(lock)
  return isGranted
}

/**
 * Releases the transaction's held and queued locks on these rows. If `only` is given, releases only the locks in that
 * mode. Returns the transactions that were granted a lock as a result, ordered by when each row was first locked.
 */
export function release(
  table: LockTable,
  tx: string,
  keys: readonly string[],
  nowUs: number,
  only?: Mode,
): readonly string[] {
  const granted: { readonly key: string; readonly lucky: readonly string[] }[] = []
  for (const key of keys) {
    const row = table[key]
    if (row === undefined || !(takeOut(row.holders, tx, only) || takeOut(row.queue, tx, only))) continue
    const lucky = grantNext(row, nowUs)
    if (lucky.length > 0) granted.push({ key, lucky })
    if (row.holders.length === 0) delete table[key]
  }
  if (granted.length < 2) return granted[0]?.lucky ?? []
  const order = Object.keys(table)
  return granted.sort((a, b) => order.indexOf(a.key) - order.indexOf(b.key)).flatMap(({ lucky }) => lucky)
}

/**
 * Removes the transaction's lock from a list and returns whether a lock was removed. A transaction has at most one lock
 * per row, held or queued.
 */
function takeOut(locks: Lock[], tx: string, only: Mode | undefined): boolean {
  const place = locks.findIndex((lock) => lock.tx === tx)
  if (place < 0 || (only !== undefined && locks[place]!.mode !== only)) return false
  if (place === 0) locks.shift()
  else locks.splice(place, 1)
  return true
}

function grantNext(row: RowLocks, nowUs: number): readonly string[] {
  const granted: string[] = []
  while (row.queue.length > 0 && isFree(row, row.queue[0]!.mode)) {
    const { tx, mode } = row.queue.shift()!
    row.holders.push({ tx, mode, sinceUs: nowUs })
    granted.push(tx)
  }
  return granted
}

/**
 * Returns the first of these keys that the transaction has not locked yet. Each key's lock holders are searched from
 * the end, where the most recent ones are.
 */
export function firstMissingLock(table: LockTable, tx: string, keys: readonly string[]): string | undefined {
  return keys.find((key) => table[key]?.holders.findLast((lock) => lock.tx === tx) === undefined)
}

/** The id of one transaction that holds a lock on the row, for display. */
export function holderOf(table: LockTable, key: string): string {
  return table[key]?.holders[0]?.tx ?? 'nobody'
}

/** The transactions that block `tx` on these rows: holders and earlier waiters with a conflicting mode. */
export function blockersOf(table: LockTable, tx: string, keys: readonly string[]): readonly string[] {
  const found = keys.flatMap((key) => {
    const row = table[key]
    const place = row?.queue.findIndex((lock) => lock.tx === tx) ?? -1
    return row === undefined || place < 0 ? [] : inFrontOf(row, place).map((other) => other.tx)
  })
  return [...new Set(found)]
}

/** The locks that block the waiter at this queue position. */
function inFrontOf({ holders, queue }: RowLocks, place: number): readonly Lock[] {
  const { mode } = queue[place]!
  return [...holders, ...queue.slice(0, place)].filter(
    (other) => mode === 'exclusive' || other.mode === 'exclusive',
  )
}

/** The site's wait-for edges: `tx` waits for `on` because of row `key`. */
export function waitsIn(
  table: LockTable,
): readonly { readonly tx: string; readonly on: string; readonly key: string }[] {
  return Object.keys(table).flatMap((key) => {
    const row = table[key]!
    return row.queue.flatMap(({ tx }, i) => inFrontOf(row, i).map((other) => ({ tx, on: other.tx, key })))
  })
}
