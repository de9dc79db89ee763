// The part of a hosted protocol's context that delegates to the node's own: its disk, clocks and random streams.

import type { Ctx, Json, NodeId, Plan } from '../../../../src/kit/index.ts'

const EMPTY_OBJECT = Object.freeze({})

export class HostedContext {
  readonly id: NodeId
  readonly plan: Plan = EMPTY_OBJECT
  readonly broken = EMPTY_OBJECT
  protected readonly host: Ctx

  constructor(host: Ctx) {
    this.host = host
    this.id = host.id
  }

  invoke(): never {
    throw new Error('assertion failed: a hosted server is no client')
  }

  complete(): never {
    return this.invoke()
  }

  get dice(): Ctx['dice'] {
    return this.host.dice
  }

  get isSynced(): boolean {
    return this.host.isSynced
  }

  get isRecorded(): boolean {
    return this.host.isRecorded
  }

  now(): number {
    return this.host.now()
  }

  wallNow(): number {
    return this.host.wallNow()
  }

  random(purpose: string): number {
    return this.host.random(purpose)
  }

  randomInteger(purpose: string, min: number, max: number): number {
    return this.host.randomInteger(purpose, min, max)
  }

  write(key: string, value: Json): void {
    this.host.write(key, value)
  }

  put(key: string, name: string, value: Json): void {
    this.host.put(key, name, value)
  }

  append(key: never, item: never): void {
    this.host.append(key, item)
  }

  truncate(key: never, length: number): void {
    this.host.truncate(key, length)
  }

  discard(key: never, count: number): void {
    this.host.discard(key, count)
  }

  sync(): void {
    this.host.sync()
  }
}
