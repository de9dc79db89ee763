// Selects and names the lines of the chart that a lesson's step asks for.

import type { TimeChart, TimeCharts, TimeLine } from '../../../kit/metrics/timeCharts.ts'
import type { StepChart } from '../../../kit/story/scenario.ts'

const CHARTS: Readonly<Record<StepChart, { readonly ids: readonly string[]; readonly title: string }>> = {
  requests: { ids: ['answers', 'again'], title: 'Requests per second' },
  latency: { ids: ['wait'], title: 'Latency' },
  queue: { ids: ['queue'], title: 'Queue length' },
  hits: { ids: ['hits'], title: 'Cache hit rate' },
  servers: { ids: ['servers'], title: 'Servers' },
  lag: { ids: ['lag'], title: 'Lag' },
}

/** Lessons use these names, by line id, in place of terms that they have not introduced. */
const LINE_TITLES: Readonly<Record<string, string>> = {
  wanted: 'new',
  inTime: 'succeeded',
  failed: 'failed',
  p50: 'median',
  p99: 'p99 (slowest 1%)',
}

/** Returns null if the run does not measure this quantity. */
export function selectChart({ charts }: TimeCharts, name: StepChart): TimeChart | null {
  const { ids, title } = CHARTS[name]
  const sources = charts.filter(({ id }) => ids.includes(id))
  const [main] = sources
  if (main === undefined) return null
  const rename = (line: TimeLine) => (name === 'queue' ? main.title : (LINE_TITLES[line.id] ?? line.title))
  const lines = sources
    .flatMap((chart) => chart.lines)
    .filter(({ style, values }) => style === 'strong' || values.some(Boolean))
    .map((line) => ({ ...line, title: rename(line) }))
  return { ...main, title, lines: stackRetries(lines) }
}

/** Adds retries to the new requests, to show the total load. Failures are left out, as they would hide a line. */
function stackRetries(lines: readonly TimeLine[]): readonly TimeLine[] {
  const [fresh, retries] = ['wanted', 'again'].map((wanted) => lines.find(({ id }) => id === wanted))
  if (fresh === undefined || retries === undefined) return lines
  const values = retries.values.map((value, i) => (value ?? 0) + (fresh.values[i] ?? 0))
  const others = lines.filter((line) => line !== retries && line.style !== 'down')
  return [...others, { ...retries, title: 'new + retries', values }]
}
