// What the Kafka lessons say, step by step.

import { always, type Facts, guaranteesHold, type Moment, required } from './facts.ts'

const BROKERS = ['b1', 'b2', 'b3']
const format = (entries: { key: string; value: number }[]) =>
  entries.map(({ key, value }) => `${key}=${value}`).join(' ')
const log = (m: Moment, id: string, partition = 'P0') => format(m.node(id).disk[partition])
const holders = (m: Moment, record: string) => BROKERS.filter((id) => log(m, id).includes(record)).join()
const seen = (m: Moment, id: string) =>
  m.story.notes
    .filter(({ code, node, row }) => code === 'processes' && node === id && row <= m.row)
    .map(({ fields }) => fields.record)
    .join(' ')
const reads = (m: Moment, id: string) => Object.keys(m.node(id).memory.positions).join()
const controller = (m: Moment) => m.node('k1').disk
const isr = (m: Moment) => controller(m).states.P0.isr.join(' ')
const owners = (m: Moment) =>
  m
    .node('k1')
    .memory.group.members.map(({ id, owned }: { id: string; owned: number[] }) => `${id}:${owned}`)
    .join(' ')
const isOk = (m: Moment, written: number) =>
  m.operations.some(({ value, outcome }) => value === written && outcome === 'ok')

export const facts: Facts = {
  'kafka/acks': {
    steps: [
      (m) => isr(m) === 'b1 b2 b3',
      (m) => log(m, 'b1') === 'x=1',
      (m) =>
        BROKERS.every((id) => log(m, id).startsWith('x=1')) &&
        m.node('b1').memory.replicas.P0.highWatermark === 1,
      (m) => isOk(m, 3) && m.story.settings.acks === 'leader' && holders(m, 'x=3') === 'b1',
      (m) => !m.node('b1').up && holders(m, 'x=3') === 'b1',
      (m) => controller(m).fenced.includes('b1') && controller(m).states.P0.leader === 'b2',
      required((m) => isOk(m, 3) && !log(m, 'b2').includes('x=3')),
      (m) => !isOk(m, 3) && log(m, 'b2') === 'x=1 x=2 x=3',
    ],
    question: (m) => isOk(m, 3),
    feedback: [always, (m) => m.story.count('commits', ({ fields }) => fields.record === 'x=3') === 0],
    takeaway: always,
    followUp: [
      (m) => !m.node('b2').up && !m.node('b3').up && isr(m) === 'b1 b2 b3',
      (m) => isr(m) === 'b1',
      (m) => m.story.settings.minInsyncReplicas === 2 && log(m, 'b1') === 'x=1',
    ],
    atEnd: { guaranteesHold },
  },
  'kafka/ordering': {
    steps: [
      (m) =>
        Object.keys(controller(m).states)
          .map((key) => controller(m).states[key].replicas)
          .join() === 'b1,b2',
      (m) => m.story.intervention('slow') === m.row,
      (m) => log(m, 'b1').includes('x=1'),
      (m) => !m.story.settings.partitionByKey && log(m, 'b2', 'P1').includes('x=2'),
      (m) => seen(m, 'w1') === 'x=2',
      required((m) => seen(m, 'w1') === 'x=2 x=1'),
      (m) => log(m, 'b1') === 'x=1 x=2',
    ],
    question: (m) => m.operations[0]!.value === 1,
    feedback: [always, always],
    followUp: [
      (m) => log(m, 'b1') === 'y=1',
      (m) => log(m, 'b2', 'P1') === 'y=2',
      (m) => seen(m, 'w1') === 'y=2 y=1',
    ],
    atEnd: { guaranteesHold },
  },
  'kafka/rebalance': {
    steps: [
      (m) => owners(m) === 'w1:0 w2:1',
      (m) => seen(m, 'w2').includes('y=1') && controller(m).offsets.P1 === 1,
      (m) => seen(m, 'w2').includes('y=2') && controller(m).offsets.P1 !== 2,
      (m) => !m.node('w2').up && owners(m).includes('w2:1'),
      (m) => !owners(m).includes('w2') && m.node('k1').memory.group.untilUs > 0,
      (m) => reads(m, 'w1') === '',
      (m) => m.node('w1').memory.positions.P1 === 1,
      required(
        (m) =>
          seen(m, 'w1').includes('y=2') &&
          m.story.count('processes', ({ fields }) => fields.record === 'y=2') > 1,
      ),
      (m) => reads(m, 'w1') === 'P0' && m.node('w1').memory.joining !== null,
    ],
    question: always,
    feedback: [(m) => controller(m).offsets.P1 === 1, always],
    followUp: [
      (m) => m.node('w2').paused,
      (m) => controller(m).offsets.P1 === 3 && m.node('w2').memory.positions.P1 === 2,
      (m) => m.node('w2').memory.generation < controller(m).generation && controller(m).offsets.P1 === 3,
    ],
    atEnd: { guaranteesHold },
  },
}
