// Determinism checks. Each check executes the same run in a different way, and all must reach the same state. The run
// is repeated as is, event by event, in time steps of an irregular duration (`ODD_US`), at 60 and 144 frames per
// second, through JSON checkpoints, by recording and seeking, and by forking without a change.

import { createWorld, type World } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { Timeline } from '../../run/timeline/timeline.ts'

/** Simulated time per frame at real-time playback speed. */
const FRAME_60_US = 16_667
const FRAME_144_US = 6_944
const ODD_US = 7_919

type ReplayCheck = (spec: WorldSpec, endUs: number) => World

export const REPLAY_CHECKS: Readonly<Record<string, ReplayCheck>> = {
  again: runUninterrupted,
  'event by event': (spec, endUs) => {
    const world = createWorld(spec)
    while (world.step(endUs));
    return advanceToEnd(world, endUs)
  },
  'in odd steps': inSteps(ODD_US),
  'at 60 frames a second': inSteps(FRAME_60_US),
  'at 144 frames a second': inSteps(FRAME_144_US),
  'through checkpoints': (spec, endUs) => {
    let world = createWorld(spec)
    for (let part = 1; part <= 7; part++) {
      world.advanceTo(Math.floor((endUs * part) / 7))
      const saved = JSON.parse(JSON.stringify(world.snapshot()))
      world = createWorld(spec)
      world.restore(saved)
    }
    return advanceToEnd(world, endUs)
  },
  'recorded and sought': (spec, endUs) => {
    const timeline = new Timeline(spec)
    timeline.extendTo(endUs)
    timeline.at(Math.floor(timeline.rows / 3))
    return timeline.at(timeline.rows - 1, endUs)
  },
  'forked without a change': (spec, endUs) => {
    const first = createWorld(spec)
    first.advanceTo(Math.floor(endUs / 2))
    const fork = createWorld({ ...spec, interventions: [...spec.interventions] })
    fork.restore(first.snapshot())
    return advanceToEnd(fork, endUs)
  },
}

/** The reference execution: advances to `endUs` in a single call. */
export function runUninterrupted(spec: WorldSpec, endUs: number): World {
  return advanceToEnd(createWorld(spec), endUs)
}

function advanceToEnd(world: World, endUs: number): World {
  world.advanceTo(endUs)
  return world
}

function inSteps(stepUs: number): ReplayCheck {
  return (spec, endUs) => {
    const world = createWorld(spec)
    for (let us = 0; us < endUs; us += stepUs) world.advanceTo(us)
    return advanceToEnd(world, endUs)
  }
}
