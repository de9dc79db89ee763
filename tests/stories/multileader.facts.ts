// What the multi-leader lessons say, sentence by sentence, checked against the regions' logs and the client history.

import type { Write } from '../../sims/multileader/protocol/writes.ts'
import * as balance from '../../sims/multileader/scenarios/balance.ts'
import * as cart from '../../sims/multileader/scenarios/cart.ts'
import * as concurrent from '../../sims/multileader/scenarios/concurrent.ts'
import * as intro from '../../sims/multileader/scenarios/intro.ts'
import { isSameJson } from '../../src/kit/util/sameJson.ts'
import { always, type Fact, type Facts, guaranteesHold, type Moment } from './facts.ts'

const logOf = (m: Moment, region: string): readonly Write[] => m.node(region).disk.log
const find = (m: Moment, region: string, arg: number | string, op?: string) =>
  logOf(m, region).find((write) => write.arg === arg && (op === undefined || write.op === op))
const valueIn = (m: Moment, region: string, key: string) => m.node(region).memory?.data[key]?.value
const holds = (m: Moment, key: string, eu: unknown, us = eu) =>
  isSameJson([valueIn(m, 'EU', key), valueIn(m, 'US', key)], [eu, us])
const endsWith = (m: Moment, key: string, value: unknown) =>
  m.story.nodes.slice(0, 2).every(({ memory }) => isSameJson(memory.data[key].value, value))
const request = (m: Moment, client: string, value: number | string, f?: string) =>
  m.operations.find((each) => each.client === client && each.value === value && (f ?? each.f) === each.f)
const isOk = (m: Moment, client: string, value: number | string, f?: string) =>
  request(m, client, value, f)?.outcome === 'ok'
const hasRead = (m: Moment, client: string, value: unknown) =>
  m.operations.some((each) => each.client === client && each.f === 'read' && isSameJson(each.result, value))
const field = (m: Moment, name: string) => m.told.fields?.[name]
const vectorOf = (write?: Write) => `[${write?.vector.EU},${write?.vector.US}]`
const wallOf = (write?: Write) => `${Math.round((write?.wallUs ?? -1) / 1000).toLocaleString('en')} ms`
const isPast = (m: Moment, id: string) => (m.story.intervention(id) ?? Number.POSITIVE_INFINITY) <= m.row
const isPartitioned: Fact = (m) => isPast(m, 'partition') && !isPast(m, 'heal')
const uses =
  (resolution: string): Fact =>
  (m) =>
    m.story.settings.resolution === resolution

const fromTheFuture: Fact = (m) => find(m, 'US', 2)!.wallUs > m.atUs && endsWith(m, 'x', 2)
const areConcurrent: Fact = (m) =>
  vectorOf(find(m, 'EU', 3)) === '[2,1]' && vectorOf(find(m, 'US', 4)) === '[1,2]'
const teaReturns: Fact = (m) => endsWith(m, 'cart', ['jam', 'tea'])
const isOverdrawn: Fact = (m) => endsWith(m, 'balance', -40)

export const facts: Facts = {
  'multileader/intro': {
    steps: [
      always,
      (m) => isOk(m, 'Bob', 1) && !find(m, 'EU', 1),
      (m) => holds(m, 'x', 1) && uses('wallClock')(m),
      (m) => m.story.intervention('skew') === m.row,
      (m) => find(m, 'EU', 2)!.wallUs > m.atUs && field(m, 'stamp') === wallOf(find(m, 'EU', 2)),
      (m) => holds(m, 'x', 2) && !!find(m, 'EU', 1) && !!find(m, 'US', 1),
      (m) =>
        holds(m, 'x', 2) &&
        field(m, 'stamp') === wallOf(find(m, 'US', 3)) &&
        field(m, 'otherStamp') === wallOf(find(m, 'US', 2)),
      (m) => isOk(m, 'Bob', 3) && holds(m, 'x', 2),
      (m) => hasRead(m, 'Bob', 2) && holds(m, 'x', 2),
      (m) => [find(m, 'US', 1)!.lamport, m.node('EU').memory.lamport].every((n) => n === field(m, 'lamport')),
      (m) => field(m, 'stamp') === `L${find(m, 'EU', 1)!.lamport + 1}`,
      (m) => valueIn(m, 'US', 'x') === 3 && field(m, 'stamp') === `L${find(m, 'US', 2)!.lamport + 1}`,
      (m) => hasRead(m, 'Bob', 3),
    ],
    question: (m) => holds(m, 'x', 2) && !request(m, 'Bob', 3),
    feedback: [fromTheFuture, fromTheFuture, always],
    followUp: [
      (m) => holds(m, 'x', 2, 3) && !find(m, 'US', 2),
      (m) => [2, 3].every((x) => find(m, 'EU', x)?.lamport === 2),
      (m) => holds(m, 'x', 3) && isOk(m, 'Alice', 2),
    ],
    atEnd: {
      guaranteesHold,
      'Bob’s acknowledged write is lost': ({ story }) =>
        story.count('writeLost') === 1 && intro.readAs(story, 'x=2') !== null,
    },
  },
  'multileader/concurrent': {
    steps: [
      always,
      (m) => logOf(m, 'EU')[0]!.arg === 1 && field(m, 'vector') === vectorOf(find(m, 'US', 1)),
      (m) => holds(m, 'x', 2) && field(m, 'stamp') === '[1,1]' && field(m, 'otherStamp') === '[1,0]',
      (m) => holds(m, 'x', 3, 4) && !find(m, 'EU', 4) && !find(m, 'US', 3),
      (m) =>
        holds(m, 'x', [3, 4]) && [field(m, 'stamp'), field(m, 'otherStamp')].sort().join() === '[1,2],[2,1]',
      (m) => hasRead(m, 'Alice', [3, 4]),
      (m) => holds(m, 'x', 5) && field(m, 'stamp') === '[3,2]',
      (m) => holds(m, 'x', 2) && field(m, 'stamp') === 'L2' && field(m, 'otherStamp') === 'L1',
      areConcurrent,
      (m) => holds(m, 'x', 4) && [3, 4].every((x) => `L${find(m, 'EU', x)!.lamport}` === field(m, 'stamp')),
      (m) => hasRead(m, 'Alice', 4),
    ],
    question: (m) => holds(m, 'x', 3, 4),
    feedback: [areConcurrent, uses('siblings'), areConcurrent],
    atEnd: {
      guaranteesHold,
      'Both writes are kept as siblings': ({ story }) =>
        concurrent.conflict(story) !== null && story.count('writeLost') === 0,
    },
  },
  'multileader/cart': {
    steps: [
      (m) => uses('siblings')(m) && m.story.follows('dropsSiblings'),
      (m) => holds(m, 'cart', ['tea']),
      isPartitioned,
      (m) => holds(m, 'cart', [], ['tea']),
      (m) => holds(m, 'cart', [], ['jam', 'tea']),
      (m) => isPast(m, 'heal') && holds(m, 'cart', ['jam', 'tea']),
      (m) => isOk(m, 'Alice', 'tea', 'remove') && hasRead(m, 'Alice', ['jam', 'tea']),
      uses('crdt'),
      (m) => holds(m, 'cart', [], ['tea']),
      (m) => m.node('US').memory.data.cart.versions.filter(({ actor }: Write) => actor === 'US').length === 1,
      (m) => isPast(m, 'heal') && holds(m, 'cart', ['jam']),
      (m) => hasRead(m, 'Alice', ['jam']),
    ],
    question: isPartitioned,
    feedback: [teaReturns, teaReturns, teaReturns],
    followUp: [
      (m) => isPartitioned(m) && holds(m, 'cart', [], ['tea']),
      (m) => logOf(m, 'US').some(({ actor, seq, arg }) => actor === 'US' && seq === 1 && arg === 'tea'),
      (m) => isPast(m, 'heal') && holds(m, 'cart', ['tea']),
    ],
    atEnd: {
      guaranteesHold,
      'The tea returns': ({ story }) =>
        cart.readAs(story, 'jam+tea') !== null && story.count('resurrected') === 1,
    },
  },
  'multileader/balance': {
    steps: [
      uses('crdt'),
      (m) => holds(m, 'balance', 90, 80),
      (m) => holds(m, 'balance', 70),
      (m) => isPartitioned(m) && m.story.settings.withdrawals === 'local',
      (m) => isOk(m, 'Alice', 50) && find(m, 'EU', 50)!.value === 20,
      (m) => isOk(m, 'Bob', 60) && find(m, 'US', 60)!.value === 10,
      (m) => isPast(m, 'heal') && holds(m, 'balance', -40),
      (m) => m.story.settings.withdrawals === 'home' && request(m, 'Bob', 20)?.outcome === 'pending',
      (m) => isOk(m, 'Bob', 20) && find(m, 'EU', 20)!.actor === 'EU',
      (m) => isPartitioned(m) && isOk(m, 'Alice', 50),
      (m) => request(m, 'Bob', 60)?.outcome === 'unknown',
      (m) => isPast(m, 'heal') && holds(m, 'balance', 20),
    ],
    question: (m) => holds(m, 'balance', 20, 70),
    feedback: [(m) => !find(m, 'US', 50), isOverdrawn, isOverdrawn],
    atEnd: {
      guaranteesHold,
      'No write is lost, but the account is overdrawn': ({ story }) =>
        balance.overdrawn(story) !== null && story.count('writeLost') === 0,
    },
  },
}
