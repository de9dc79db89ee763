// Paged tables, which grow without copying. A page holds one typed array per column, so writing a row takes one page
// lookup instead of one per column. Tables of runs with a common prefix share pages copy-on-write.

const PAGE_BITS = 12
export const PAGE_ROWS = 1 << PAGE_BITS
/** `row & IN_PAGE` is the row's offset within its page. */
export const IN_PAGE = PAGE_ROWS - 1

export class Pages<Page extends object> {
  private readonly pages: Page[] = []
  /** For each page, true if the page may be shared with another table. */
  private readonly shared: boolean[] = []
  private isShared = false
  private readonly make: () => Page

  constructor(make: () => Page) {
    this.make = make
  }

  /**
   * Returns the page that holds the row, allocating pages as needed. Callers track their own row count; there is no
   * bounds check.
   */
  of(row: number): Page {
    const at = row >> PAGE_BITS
    return at < this.pages.length ? this.pages[at]! : this.grownTo(at)
  }

  /** Returns the row's page so that it can be written to. A shared page is copied first. */
  own(row: number): Page {
    const at = row >> PAGE_BITS
    if (!this.isShared || this.shared[at] !== true) return this.of(row)
    this.shared[at] = false
    this.pages[at] = this.copied(this.pages[at]!)
    return this.pages[at]
  }

  /** Returns an independent table that shares the first `rows` rows copy-on-write. */
  fork(rows: number): Pages<Page> {
    const fork = new Pages(this.make)
    this.isShared = true
    fork.isShared = true
    for (const [at, page] of this.pages.entries()) {
      this.shared[at] = true
      fork.shared[at] = true
      fork.pages.push(page)
    }
    fork.truncate(rows)
    return fork
  }

  truncate(rows: number): void {
    this.pages.length = Math.min(this.pages.length, Math.ceil(rows / PAGE_ROWS))
    this.shared.length = Math.min(this.shared.length, this.pages.length)
    // Unshare a partly filled last page, because the next row will be written to it.
    if ((rows & IN_PAGE) !== 0 && this.pages.length > rows >> PAGE_BITS) this.own(rows)
  }

  /**
   * Total size of the pages in bytes. Skips pages in `seen` and adds the rest to it, so that shared pages are counted
   * once.
   */
  bytes(seen: Set<object> = new Set()): number {
    let sum = 0
    for (const page of this.pages) {
      if (seen.has(page)) continue
      seen.add(page)
      for (const column of Object.values(page)) sum += (column as ArrayBufferView).byteLength
    }
    return sum
  }

  private grownTo(at: number): Page {
    while (at >= this.pages.length) this.pages.push(this.make())
    return this.pages[at]!
  }

  private copied(page: Page): Page {
    const copy = this.make()
    for (const [name, column] of Object.entries(page))
      (copy as Record<string, Float64Array>)[name]!.set(column as Float64Array)
    return copy
  }
}

/** A paged column of integers. */
export abstract class Column<Values extends Int32Array | Uint8Array> {
  length = 0
  protected pages: Pages<{ readonly values: Values }>
  /** The page that receives the next value. This reference is stale if the next value starts a new page. */
  protected tail: Values

  constructor(Values: new (length: number) => Values) {
    this.pages = new Pages(() => ({ values: new Values(PAGE_ROWS) }))
    this.tail = new Values(0)
  }

  protected append(value: number): void {
    const at = this.length++ & IN_PAGE
    if (at === 0) this.tail = this.pages.of(this.length - 1).values
    this.tail[at] = value
  }

  /** Initializes this empty column as a copy-on-write fork of another column. */
  protected beginAs({ pages, length }: Column<Values>): this {
    this.pages = pages.fork(length)
    this.length = length
    this.truncate(length)
    return this
  }

  truncate(length: number): void {
    this.length = Math.min(this.length, length)
    this.pages.truncate(this.length)
    if ((this.length & IN_PAGE) !== 0) this.tail = this.pages.of(this.length).values
  }

  bytes(seen?: Set<object>): number {
    return this.pages.bytes(seen)
  }
}

export class Int32Column extends Column<Int32Array> {
  constructor() {
    super(Int32Array)
  }

  push(value: number): void {
    this.append(value)
  }

  get(at: number): number {
    return this.pages.of(at).values[at & IN_PAGE]!
  }

  fork(): Int32Column {
    return new Int32Column().beginAs(this)
  }
}
