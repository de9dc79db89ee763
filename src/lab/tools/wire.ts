// The message channel between a caller and a worker, in the browser or in Node.

/** What a worker, a worker's own scope and a message port have in common. */
export interface Wire {
  /** What is named in `transfer` goes over as it is, and is no longer here. */
  postMessage(message: unknown, options?: { transfer?: ArrayBuffer[] }): void
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void
  /** Message ports wait for this. */
  start?(): void
  /** Tells why when nothing will come over it any more. */
  onEnd?(tell: (why: string) => void): void
  /** Ends whatever is at the other end, at once. */
  end?(): void
}

/** A wire to a worker of one's own. */
export interface WorkerWire extends Wire {
  end(): void
}
