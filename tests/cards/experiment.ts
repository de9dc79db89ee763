// Runs faults in a sandbox, and reads the reasons that its stage would show.

import { expect } from 'vitest'
import type { Command } from '../../src/engine/intervention.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import type { Frame } from '../../src/lab/run/frame.ts'
import { EVERY_SIM } from '../sims/everySim.ts'

export type Step = readonly [atMs: number, command: Command]

export async function frameAfter(link: string, steps: readonly Step[], atMs: number): Promise<Frame> {
  const lab = createLocalLab(EVERY_SIM)
  await lab.open(link)
  for (const [ms, command] of steps) {
    await lab.seek({ us: ms * 1000 })
    await lab.inject(command)
  }
  return (await lab.seek({ us: atMs * 1000 })).frame
}

export function listReasons({ cluster }: Frame): string[] {
  return cluster.nodes.flatMap(({ decisions = [], reason }) => [
    ...decisions.map(({ text }) => text),
    ...(reason ? [reason] : []),
  ])
}

export async function reasonsAfter(link: string, steps: readonly Step[], atMs: number): Promise<string[]> {
  return listReasons(await frameAfter(link, steps, atMs))
}

export async function expectNoReasons(link: string, fromMs = 100, untilMs = 20_000): Promise<void> {
  const lab = createLocalLab(EVERY_SIM)
  await lab.open(link)
  for (let ms = fromMs; ms < untilMs; ms += 170) {
    const { frame } = await lab.seek({ us: ms * 1000 })
    expect(frame.atUs).toBe(ms * 1000)
    expect(listReasons(frame), `${ms} ms`).toEqual([])
  }
}

export const crash = (node: string): Command => ({ kind: 'crash', node })
export const wipe = (node: string): Command => ({ kind: 'crash', node, loseDisk: true })
export const restart = (node: string): Command => ({ kind: 'restart', node })
