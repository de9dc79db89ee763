// Builds a system from an exercise and a program.

import { CODE_ERROR } from '../../src/kit/code/program.ts'
import * as kit from '../../src/kit/index.ts'
import { once } from '../../src/kit/util/once.ts'
import { checkProgram, PROGRAM_GUARANTEES, type ProgramTruth } from './observer/program.ts'
import { createNodeProcess, NODE_NOTES } from './protocol/node.ts'
import { compile } from './vm/compile.ts'
import { loadInterpreter } from './vm/interpreter.ts'
import { Machine } from './vm/machine.ts'

/** One system per exercise, each with its starter code. */
export const loadExercises = once(
  (): Promise<readonly kit.Sim[]> =>
    loadInterpreter().then((interpreter) => [
      buildSim(new Machine(interpreter), 'export default class extends Node {}'),
    ]),
)

function buildSim(machine: Machine, source: string): kit.Sim {
  const program = compile(source)
  return kit.defineSim({
    id: 'code',
    title: 'Your protocol',
    blurb: 'One class, which runs on every node.',
    sheet: { simulated: [], simplified: [], absent: [] },
    code: { program, withSource: (edited) => buildSim(machine, edited) },
    scenarios: [
      {
        id: 'code/broadcast',
        sim: 'code',
        title: 'Broadcast',
        blurb: '',
        question: '',
        minutes: 10,
        seed: '1',
        topology: kit.numberedNodes('n', 5, 'node'),
        settings: {},
        rules: [],
        interventions: [],
        durationUs: 2_000_000,
        opensAt: (story) => story.at(0),
        press: { label: 'Next', does: 'next' },
        beats: [],
        claims: [],
      },
    ],
    protocol: {
      processes: { node: createNodeProcess(machine, program) },
      servers: ['node'],
      settings: [
        kit.commonSetting('latencyMinUs', { default: 10_000 }),
        kit.commonSetting('latencyMaxUs', { default: 20_000 }),
        kit.commonSetting('diskSyncUs', { default: 2_000 }),
      ],
      rules: [],
    },
    checks: {
      invariants: PROGRAM_GUARANTEES,
      observer: { start: (): ProgramTruth => ({ agreed: {} }), after: checkProgram, haltsOn: CODE_ERROR },
    },
    messages: kit.describeMessages({}),
    view: { housekeeping: ['runtime'], picture: (view) => kit.drawServers(view, () => ({ letter: '' })) },
    narration: {
      words: kit.defineWords({ notes: NODE_NOTES }),
      landmarks: { says: 'change', becomes: 'election' },
      whyNot: kit.whyNoReply('node'),
    },
  })
}
