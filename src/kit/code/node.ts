// The class that a user's protocol extends. This file has only types: the sandbox supplies the implementation.

/** A client's request. It is plain data, so it can be stored, or forwarded for another node to answer. */
export interface Request {
  /** The request's name in lower case, such as "read". */
  readonly op: string
  readonly client: string
  /** Unique for each request of this client. */
  readonly id: number
  // biome-ignore lint/suspicious/noExplicitAny: each exercise documents the other fields of its requests
  readonly [field: string]: any
}

/**
 * One node of the cluster. Fields are its memory, which a crash wipes. A method named `onX(body, from)` handles messages
 * of type X.
 */
export declare class Node {
  /** This node's name, such as "n1". */
  readonly id: string
  /** All nodes, in the same order everywhere. */
  readonly nodes: string[]
  /** The other nodes. */
  readonly peers: string[]
  /** This node's clock, in milliseconds. */
  readonly now: number
  /** Runs at boot and after each restart. */
  start(): void
  /** Sends a copy of `body`, which the receiver's method `on<type>` handles. */
  send(to: string, type: string, body?: object): void
  /** Sends to every peer. */
  sendAll(type: string, body?: object): void
  /** Tells the client that its request succeeded. */
  reply(request: Request, value?: unknown): void
  /** Tells the client that its request had no effect, and never will. */
  refuse(request: Request): void
  /** Calls the named method once, after `ms` milliseconds. Replaces that method's pending timer. */
  after(ms: number, method: string): void
  /** Cancels the named method's timer. */
  cancel(method: string): void
  /** Makes the field `disk` survive a crash. Later messages wait until the disk has synced. */
  save(): void
  /** A whole number from `min` to `max`, inclusive. */
  random(min: number, max: number): number
  /** Describes this event, after the node's name. The failure search aims faults at such events. */
  say(text: string): void
  /** Asserts that no node ever gives this name a different value. */
  agree(name: string, value: unknown): void
}
