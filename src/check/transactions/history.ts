// The input to the isolation checker: the versions that each transaction read and wrote, and the version order of each
// key (Adya 1999, section 4.1).

/**
 * A transaction's nth write to a key, counting from 0. Only the transaction's last write to the key is ever installed.
 */
export interface Version {
  /** Index into the history's transactions. */
  readonly writer: number
  readonly nth: number
}

export interface Read {
  readonly key: string
  /** Null for the initial version. */
  readonly version: Version | null
}

export interface Transaction {
  /** Display name, such as "c1.4". */
  readonly name: string
  readonly isCommitted: boolean
  readonly reads: readonly Read[]
  /** The keys written, with one entry per write. */
  readonly writes: readonly string[]
}

export interface TransactionHistory {
  readonly transactions: readonly Transaction[]
  /** Maps each key to the writers of its installed versions, oldest first. All of these writers have committed. */
  readonly installed: ReadonlyMap<string, readonly number[]>
}

/**
 * The 0-based index of the transaction's last write among its writes to `key`, or -1 if there are none. Other
 * transactions may see only that last write.
 */
export function lastWrite({ writes }: Transaction, key: string): number {
  return writes.filter((each) => each === key).length - 1
}
