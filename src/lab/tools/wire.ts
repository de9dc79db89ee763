// The message channel between a caller and a worker, in the browser or in Node.

/** The interface shared by a worker, a worker's global scope and a message port. */
export interface Wire {
  /** Buffers listed in `transfer` are moved, not copied, and become unusable for the sender. */
  postMessage(message: unknown, options?: { transfer?: ArrayBuffer[] }): void
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void
  /** Message ports deliver nothing until this method is called. */
  start?(): void
  /** Registers a callback that is called with the reason when the connection ends. */
  onEnd?(tell: (why: string) => void): void
  /** Terminates the other end immediately. */
  end?(): void
}

/** A channel to a worker that the caller owns and can terminate. */
export interface WorkerWire extends Wire {
  end(): void
}
