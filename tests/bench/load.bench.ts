// A balancer and 20 servers with 10,000 requests a second: recorded, looked at and jumped about in.

import { sim } from '../../sims/load/sim.ts'
import { nodesFromLine } from '../../src/design/legacy/grammar1/nodes.ts'
import { stockDocument } from '../../src/document/document.ts'
import { createWorld } from '../../src/engine/world.ts'
import type { WorldSpec } from '../../src/engine/worldSpec.ts'
import { Recording } from '../../src/lab/run/recording/recording.ts'
import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import { specOf } from '../sims/running.ts'
import { below, type Figure, fractions, processorMs, quantile, told } from './measure.ts'

const LAST_US = 10_000_000
const JUMPS = 100

const scenarioWith = (line: string) => ({
  ...sim.scenarios.find(({ id }) => id === 'load/own')!,
  line,
  topology: nodesFromLine(line),
  durationUs: LAST_US,
})

/** 80 %, and 150 % of what the servers can do. */
const CALM = scenarioWith('users(10000/s) -> lb -> api*20(10 workers, 16ms)')
const OVERLOADED = scenarioWith('users(10000/s) -> lb -> api*20(10 workers, 30ms, 2000 places)')

function recorded(
  name: string,
  spec: WorldSpec,
): { readonly figures: readonly Figure[]; readonly timeline: Timeline } {
  const bareMs = processorMs(() => createWorld(spec).advanceTo(LAST_US))
  const timeline = new Timeline(spec, sim.gauges)
  const ms = processorMs(() => timeline.extendTo(LAST_US))
  return {
    timeline,
    figures: [
      below(`10 s of 10,000 requests a second, ${name}, recorded`, ms, 2_000, 'ms'),
      told('… to the same run without a recording', `× ${(ms / bareMs).toFixed(2)}`),
    ],
  }
}

export function measure(): readonly Figure[] {
  const calm = recorded('80 % of capacity', specOf(sim, CALM, '1'))
  const overloaded = recorded('150 % of capacity', specOf(sim, OVERLOADED, '1'))
  const { timeline } = calm
  const random = fractions()
  const jumps = Array.from({ length: JUMPS }, () =>
    processorMs(() => timeline.at(Math.floor(random() * timeline.rows))),
  )
  const { wanted } = timeline.end.nodes[0]!.memory
  return [
    ...calm.figures,
    ...overloaded.figures,
    below('A jump to any moment of it, p95', quantile(jumps, 0.95), 100, 'ms'),
    below('Its trace, for each request', timeline.trace.bytes() / wanted, 500, 'bytes'),
    frames(),
  ]
}

/** From one event to the next, as while it plays. */
function frames(): Figure {
  const recording = new Recording({ sim, scenario: CALM }, stockDocument({ sim, scenario: CALM }))
  let at = recording.seek({ us: 5_000_000 }, { row: -1, us: 0 })
  recording.frame(at)
  const takenMs = Array.from({ length: JUMPS }, () =>
    processorMs(() => {
      at = recording.seek({ us: at.us + 1_600 }, at)
      recording.frame(at)
    }),
  )
  return below('A frame of it while it plays, median', quantile(takenMs, 0.5), 16, 'ms')
}
