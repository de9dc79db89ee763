// Named queues of operation indexes, with a fast lookup of a queue's first operation that the search has not ordered
// yet.

interface Queue {
  readonly members: number[]
  /** All operations before this position in `members` are already linearized. */
  from: number
}

export class Queues<Name> {
  private readonly byName = new Map<Name, Queue>()
  private readonly queueOf: (Queue | undefined)[] = []
  private readonly indexInQueue: number[] = []

  /** Appends an operation to the named queue. Callers must add operations in queue order. */
  add(name: Name, index: number): void {
    const queue = this.byName.get(name) ?? { members: [], from: 0 }
    this.byName.set(name, queue)
    this.queueOf[index] = queue
    this.indexInQueue[index] = queue.members.push(index) - 1
  }

  names(): readonly Name[] {
    return [...this.byName.keys()]
  }

  /**
   * Returns the first operation in the queue, other than `exception`, that has not been linearized yet, or -1 if there
   * is none.
   */
  first(name: Name, isPlaced: Uint8Array, exception: number): number {
    const queue = this.byName.get(name)
    if (queue === undefined) return -1
    const { members } = queue
    while (queue.from < members.length && isPlaced[members[queue.from]!] === 1) queue.from++
    for (let at = queue.from; at < members.length; at++) {
      const index = members[at]!
      if (isPlaced[index] === 0 && index !== exception) return index
    }
    return -1
  }

  /** Marks an operation as no longer linearized. Call it when the search backtracks over the operation. */
  returned(index: number): void {
    const queue = this.queueOf[index]
    if (queue !== undefined) queue.from = Math.min(queue.from, this.indexInQueue[index]!)
  }
}
