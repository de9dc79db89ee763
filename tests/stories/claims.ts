// What holds in a lesson's unchanged run on every seed. sims/scenarios.test.ts checks it.

import { findPlace } from '../../src/document/document.ts'
import type { Claim } from '../../src/kit/story/scenario.ts'
import { EVERY_SIM } from '../sims/everySim.ts'

/** By lesson. */
export type Claims = Readonly<Record<string, readonly Claim[]>>

/** Holds if the run shows these steps of the lesson, counted from 0. */
export function showsSteps(id: string, ...steps: readonly number[]): Claim['holds'] {
  const { beats } = findPlace(EVERY_SIM, id)!.scenario
  return (story) => steps.every((step) => beats[step]!.at(story) !== null)
}
