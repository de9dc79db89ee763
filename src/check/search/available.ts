// The operations that can be linearized next, in two circular linked lists (rings): read-only operations and updates. A
// removed element keeps its own links, so removals can be undone in reverse order (Knuth's dancing links).

export class AvailableOperations {
  /**
   * The indexes of the sentinel nodes of the two circular lists: read-only operations (`pure`) and updates
   * (`changing`).
   */
  readonly pure: number
  readonly changing: number
  private readonly isPure: readonly boolean[]
  private readonly next: Int32Array
  private readonly previous: Int32Array
  private readonly isIn: Uint8Array

  constructor(isPure: readonly boolean[]) {
    const size = isPure.length
    this.isPure = isPure
    this.pure = size
    this.changing = size + 1
    this.next = Int32Array.from({ length: size + 2 }, (_, index) => index)
    this.previous = this.next.slice()
    this.isIn = new Uint8Array(size)
  }

  has(index: number): boolean {
    return this.isIn[index] === 1
  }

  /**
   * The next element in the ring. For a removed element, returns its successor at the time of removal. The sentinel is
   * followed by the first element.
   */
  after(index: number): number {
    return this.next[index]!
  }

  before(index: number): number {
    return this.previous[index]!
  }

  /** Appends the operation to the list of read-only operations or the list of updates, as appropriate. */
  add(index: number): void {
    const end = this.isPure[index] ? this.pure : this.changing
    this.previous[index] = this.previous[end]!
    this.next[index] = end
    this.putBack(index)
  }

  take(index: number): void {
    this.next[this.previous[index]!] = this.next[index]!
    this.previous[this.next[index]!] = this.previous[index]!
    this.isIn[index] = 0
  }

  /** Reinserts a removed operation at its previous position. */
  putBack(index: number): void {
    this.next[this.previous[index]!] = index
    this.previous[this.next[index]!] = index
    this.isIn[index] = 1
  }
}
