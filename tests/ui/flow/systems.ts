// Flow pictures of designs, from real runs and by hand.

import type {
  BoxPicture,
  FlowDatabase,
  FlowPicture,
  WirePicture,
} from '../../../src/kit/pictures/flowPicture.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { EVERY_SIM } from '../../sims/everySim.ts'

export function aBox(node: string, more: Partial<BoxPicture> = {}): BoxPicture {
  return {
    node,
    box: node.replace(/\d+$/, ''),
    shape: 'service',
    status: 'up',
    workers: { busy: 1, of: 4 },
    waiting: { count: 3, of: 100, tries: [1, 2, 1] },
    sections: ['work'],
    bucket: null,
    lines: [{ text: '64% busy', kind: 'percentage' }],
    load: 0.64,
    ...more,
  }
}

export function aWire(from: string, to: string, more: Partial<WirePicture> = {}): WirePicture {
  return {
    from,
    to,
    perS: 200,
    againPerS: 0,
    failedPerS: 0,
    breaker: null,
    out: null,
    isOptional: false,
    ...more,
  }
}

/** Every server of a layer calls every server of the next. */
export function aFlow(...layers: readonly (readonly string[])[]): FlowPicture {
  return {
    boxes: layers.flatMap((ids, i) => ids.map((id) => aBox(id, i === 0 ? { shape: 'users' } : {}))),
    wires: layers
      .slice(1)
      .flatMap((ids, i) => layers[i]!.flatMap((from) => ids.map((to) => aWire(from, to)))),
    hopUs: 1_000,
  }
}

export function aDatabase(leader: string): FlowDatabase {
  const replicas = ['db1', 'db2', 'db3'].map((node) =>
    node === leader
      ? ({ node, role: 'primary', kind: 'leader', lag: null } as const)
      : ({ node, role: 'replica', kind: 'follower', lag: '70 ms behind' } as const),
  )
  return { box: 'db', mode: 'async', shards: [replicas], warning: null }
}

export async function openDesign(text: string, grammar = 2) {
  const lab = createLocalLab(EVERY_SIM)
  await lab.open(
    `#/load/own?line=${encodeURIComponent(text)}&dice=2&${grammar === 2 ? 'grammar=2&v=6' : 'v=4'}`,
  )
  return lab
}
