// SKELETON: what the lesson says about its run, with one fact for each step and each part of its question.

import * as kit from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, type Moment, required } from './facts.ts'

const isAnswered = ({ operations }: Moment): boolean =>
  operations.some(({ client, outcome }) => client === 'c1' && outcome === 'ok')

const holds7 = (m: Moment): boolean => m.node('n1').disk.value === 7

export const facts: Facts = {
  'skeleton/power-cut': {
    steps: [
      (m) => m.operations.some(({ client, value }) => client === 'c1' && value === m.told.fields?.value),
      (m) => holds7(m) && !isAnswered(m),
      (m) => !m.node('n1').up,
      (m) => m.node('n1').up && m.node('n1').disk.value === m.told.fields?.value,
      (m) => !isAnswered(m),
      required(isAnswered),
    ],
    question: always,
    feedback: [always, (m) => !isAnswered(m) && !m.node('n1').up],
    atEnd: {
      guaranteesHold,
      'c1 is answered after the restart': ({ story }) =>
        (kit.operation(story, 'c1')?.completedUs ?? 0) > 60 * kit.MS,
      'In the end n1 holds 7': holds7,
    },
  },
}
