// What a simulated second costs at the size of a real product, recorded as in the page, and the memory after ten minutes.

import { sim } from '../../sims/load/sim.ts'
import { placeOf, stockDocument } from '../../src/document/document.ts'
import { Recording } from '../../src/lab/run/recording/recording.ts'
import { OWN } from '../sims/load/compile/running.ts'
import { designOf } from '../sims/load/sampling/measure.ts'
import { below, type Figure, median, processorMs, told, usedMb } from './measure.ts'

const S = 1_000_000
const TURNS = 15
const LONG_RUN_US = 600 * S

/** Every tier is sized for the rate. */
function record(perS: number): Recording['timeline'] {
  const design = designOf(`users: users [rate=${perS}/s, keys=100M, writes=2%]; lb: balancer
    api: service * ${perS / 1_250} [workers=8, service-time=4ms]; cache: cache * ${perS / 25_000} [entries=1M]
    db: database [shards=${perS / 10_000}, workers=8, service-time=0.4ms]
    users -> lb -> api; api -> cache; api -> db`)
  const { scenario } = placeOf(OWN, { design })
  const place = { sim, scenario: { ...scenario, durationUs: LONG_RUN_US } }
  return new Recording(place, stockDocument(place)).timeline
}

export function measure(): readonly Figure[] {
  const baseMb = usedMb()
  const large = record(1_000_000)
  const [smallMs, largeMs] = takeTurns([record(50_000), large]) as [number, number]
  large.extendTo(LONG_RUN_US, Number.POSITIVE_INFINITY)
  const memoryMb = usedMb() - baseMb
  return [
    below('CPU time of a simulated second at 1,000,000 req/s', largeMs, 250, 'ms'),
    below('… relative to 50,000 req/s', largeMs / smallMs, 2, '×'),
    below('Memory of that run', memoryMb, 300, 'MB'),
    told('… after', `${Math.round(large.end.nowUs / S)} s`),
  ]
}

function takeTurns(timelines: readonly Recording['timeline'][]): number[] {
  const turns = Array.from({ length: TURNS }, (_, i) =>
    timelines.map((timeline) => processorMs(() => timeline.extendTo((i + 1) * S, Number.POSITIVE_INFINITY))),
  )
  return timelines.map((_, i) => median(turns.map((turn) => turn[i]!)))
}
