// The context in which Kafka's code runs on a node of a design. It sees only its own cluster and settings.

import { type StreamPlan, streamPlan } from '../../../../src/design/stream.ts'
import { type Ctx, MS, type NodeId, type Scalar, type Settings } from '../../../../src/kit/index.ts'
import { HostedContext } from '../servers/hostedContext.ts'
import { type kafka, SHOWN_CODES } from './kafka.ts'
import type { Envelope } from './messages.ts'

/** The heartbeat also ends long polls, which Kafka does after this time. */
const MAX_HEARTBEAT_US = 500 * MS
const settingsByPlan = new WeakMap<StreamPlan, Settings>()

/** The timeouts keep roughly the proportions of Kafka's defaults. */
function deriveSettings({ brokers: _, tiers: __, ...plan }: StreamPlan): Settings {
  const heartbeatUs = Math.min(MAX_HEARTBEAT_US, Math.ceil(plan.brokerSessionUs / 3))
  return {
    ...plan,
    heartbeatUs,
    clientTimeoutUs: 2 * heartbeatUs + plan.roundTripUs,
    replicaLagUs: 3 * (plan.brokerSessionUs + plan.roundTripUs),
  }
}

export class StreamScope extends HostedContext {
  readonly stream: StreamPlan
  readonly settings: Settings
  /** Replies to producers, which the host turns into responses. */
  readonly replies: { readonly session: string; readonly message: kafka.Message }[] = []
  private readonly outbox: { readonly to: NodeId; readonly messages: kafka.Message[] }[] = []

  constructor(host: Pick<Ctx, 'plan'>) {
    super(host as Ctx)
    this.stream = streamPlan(host)
    if (!settingsByPlan.has(this.stream)) settingsByPlan.set(this.stream, deriveSettings(this.stream))
    this.settings = settingsByPlan.get(this.stream)!
  }

  /** This scope, typed for Kafka's handlers. Brokers and the controller use only the members that it has. */
  get ctx(): never {
    return this as never
  }

  group(process: string): readonly NodeId[] {
    return process === 'broker' ? this.stream.brokers : [this.stream.controller]
  }

  send(to: NodeId, message: kafka.Message): void {
    if (message.type === 'Produced' || message.type === 'Refused')
      return void this.replies.push({ session: to, message })
    const queued = this.outbox.find((each) => each.to === to)
    if (queued === undefined) this.outbox.push({ to, messages: [message] })
    // The controller sends only complete metadata, so the latest replaces the others.
    else if (message.type === 'Metadata') queued.messages[0] = message
    else queued.messages.push(message)
  }

  sendAtOnce(to: NodeId, message: kafka.Message): void {
    this.host.sendAtOnce(to, wrap([message]))
  }

  /** Must be called at the end of every event. */
  flush(): void {
    for (const { to, messages } of this.outbox) this.host.send(to, wrap(messages))
  }

  setTimer(name: string, delayUs: number): void {
    this.host.setTimer(`kafka ${name}`, delayUs)
  }

  note(code: string, a?: Scalar, b?: Scalar, c?: Scalar): void {
    if (SHOWN_CODES.has(code)) this.host.note(`kafka ${code}`, a, b, c)
  }
}

function wrap(messages: readonly kafka.Message[]): Envelope {
  const batches = messages.reduce((sum, m) => sum + (m.type === 'Records' ? m.entries.length : 0), 0)
  return { type: 'Kafka', subject: batches > 0 ? 'Records' : messages[0]!.type, batches, messages }
}
