// Grades designs in this thread.

import { sim } from '../../../../sims/load/sim.ts'
import { registryWith } from '../../../../src/document/registry.ts'
import type { Scorecard } from '../../../../src/lab/tools/grade/types.ts'
import { createLocalRunner } from '../../../../src/lab/tools/pool/local.ts'
import { requestChallenge, requestGrade } from '../../../../src/lab/tools/pool/requestGrade.ts'

export const runner = createLocalRunner(registryWith([sim]))

export const briefOf = async (challenge: string) => (await requestChallenge(runner, challenge))!

export const grade = async (challenge: string, line: string) =>
  (await requestGrade([runner], { challenge, line }))!

export const failuresOf = ({ requirements }: Scorecard) =>
  requirements.filter(({ status }) => status === 'failed').map(({ watch: _, ...rest }) => rest)
