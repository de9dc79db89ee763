// Measures every flow on enough requests. A window that suits the busiest flow sees only a few requests of a rare one,
// and a longer window is too slow to simulate. The rare flows therefore run again, without the others.

import { greatest, max, sum } from 'd3-array'
import type { ScenarioNode } from '../../../../src/kit/index.ts'
import { type LoadRun, MAX_ERROR_RATE } from '../../../../src/kit/metrics/knee.ts'
import type { NodeView } from '../../system.ts'
import { type Measurement, measureWindow } from './measurement.ts'
import { timingOf } from './setup.ts'
import { pathOf, type Source, tallyOf, withOnly } from './sources.ts'

interface Result extends Source {
  readonly failed: number
  readonly errorRate: number
  readonly isRare: boolean
}

interface Window {
  readonly measured: Measurement
  readonly results: readonly Result[]
}

/** A source is rare below this fraction of the busiest source's rate. */
const RARE_SHARE = 0.1
/** Among the few requests of a rare source, fewer failures than this may be chance. */
const MIN_RARE_FAILURES = 5

/** The first window has all of the traffic, and each later one only the rare sources of the one before. */
export function measureWindows(
  nodes: readonly ScenarioNode[],
  sources: readonly Source[],
  start: (nodes: readonly ScenarioNode[]) => LoadRun,
): readonly Window[] {
  const { warmUpUs, windowUs } = timingOf(
    nodes,
    sum(sources, ({ perS }) => perS),
  )
  const run = start(nodes)
  run.advanceTo(warmUpUs)
  const before = sources.map((source) => tallyOf(run.nodes as readonly NodeView[], source))
  const measured = measureWindow(run, windowUs)
  const rare = sources.filter(({ perS }) => perS < RARE_SHARE * max(sources, (each) => each.perS)!)
  const results = sources.map((source, i) => {
    const after = tallyOf(measured.nodes, source)
    const [succeeded, failed] = [after.succeeded - before[i]!.succeeded, after.failed - before[i]!.failed]
    return { ...source, failed, errorRate: failed / (succeeded + failed), isRare: rare.includes(source) }
  })
  return [
    { measured, results },
    ...(rare.length > 0 ? measureWindows(withOnly(nodes, rare), rare, start) : []),
  ]
}

/** Takes each component's entries from the last window in which it has all of its traffic. */
export function mergeWindows<Entry extends { readonly box: string }>(
  windows: readonly Window[],
  list: (window: Window) => readonly Entry[],
): readonly Entry[] {
  const paths = windows.map(({ measured, results }) =>
    results.filter(({ isRare }) => !isRare).map((source) => pathOf(measured.nodes, source)),
  )
  const windowOf = (box: string) =>
    Math.max(
      0,
      paths.findIndex((own) => own.some((path) => path.has(box))),
    )
  return windows.flatMap((window, i) => list(window).filter(({ box }) => windowOf(box) === i))
}

/** The source with the highest error rate above the limit. A design's only source is covered by its totals. */
export function findFailingSource(windows: readonly Window[]): Result | undefined {
  if (windows[0]!.results.length === 1) return undefined
  const failing = windows
    .flatMap(({ results }) => results)
    .filter(
      ({ errorRate, failed, isRare }) =>
        errorRate > MAX_ERROR_RATE && (!isRare || failed >= MIN_RARE_FAILURES),
    )
  return greatest(failing, ({ errorRate }) => errorRate)
}
