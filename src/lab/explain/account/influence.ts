// Says what difference an action made to clients, by comparing the run with a rerun that lacks only that action.

import { joinWithAnd } from '../../../kit/explain/obstacles.ts'
import { milliseconds, pluralize } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type Action, isRepair } from './actions.ts'
import type { Blame } from './blame.ts'
import {
  type Finding,
  type FindingLog,
  isSafetyHarm,
  isViolation,
  requestHarmOf,
  sumCounts,
} from './findings.ts'
import { isWithinExpected } from './oracle.ts'

const MAX_COMPARED_US = 10_000_000
const MAX_LOADED_COMPARED_US = 5_000_000

const KINDS: Readonly<Record<string, (finding: Finding) => boolean>> = {
  'failed requests': (each) => requestHarmOf(each) === 'errors',
  'stale reads': (each) => isOfField(each, 'staleReads'),
  'lost writes': (each) => isOfField(each, 'lostWrites'),
  'data anomalies': (each) =>
    isSafetyHarm(each) &&
    !isViolation(each) &&
    !isOfField(each, 'staleReads') &&
    !isOfField(each, 'lostWrites'),
}

export function describeInfluence({ log, oracle, system }: Blame, action: Action, nowUs: number): string {
  const untilUs = Math.min(nowUs, action.atUs + (system.isSampled ? MAX_LOADED_COMPARED_US : MAX_COMPARED_US))
  const actual = listHarms(log, action.atUs, untilUs)
  const harmless = isRepair(action)
    ? 'A rerun without this action had no clear rise in failures or data anomalies'
    : 'No harm to clients was traced to this'
  const rerun = listHarms(
    oracle.reruns.runEdited({ removed: [action] }, 'outcome', untilUs),
    action.atUs,
    untilUs,
  )
  const changes = Object.entries(KINDS).flatMap(([name, isOfKind]) => {
    const [own, other] = [sumCounts(actual.filter(isOfKind)), sumCounts(rerun.filter(isOfKind))]
    // A repair is expected to help, so even a small improvement is worth reporting.
    const isNoise =
      isRepair(action) && !system.isSampled && own <= other
        ? own === other
        : isWithinExpected(Math.max(own, other), Math.max(1, Math.min(own, other)))
    const counts = `${formatThousands(own)} instead of ${formatThousands(other)}`
    return isNoise ? [] : `${own > other ? 'more' : 'fewer'} ${name} (${counts})`
  })
  return changes.length > 0
    ? `Until ${milliseconds(untilUs)} ms, there were ${joinWithAnd(changes)} than in a rerun without this action`
    : (describeFailures(actual, rerun, untilUs) ?? harmless)
}

function describeFailures(
  actual: readonly Finding[],
  rerun: readonly Finding[],
  untilUs: number,
): string | null {
  const [own, other] = [actual, rerun].map((harms) =>
    sumCounts(harms.filter((each) => requestHarmOf(each) === 'errors')),
  )
  if (own === 0 || other === 0) return null
  const isWorse = actual.some((each) => each.isUnknown) && !rerun.some((each) => each.isUnknown)
  const difference = isWorse ? '. But only with it did writes end with an unknown outcome' : ''
  return `From this action until ${milliseconds(untilUs)} ms, ${pluralize(own!, 'request')} did not succeed, against ${formatThousands(other!)} in a rerun without it${difference}`
}

function listHarms({ topics }: FindingLog, fromUs: number, untilUs: number): readonly Finding[] {
  return [...topics.values()].flatMap((series) =>
    series.items[0]?.tone === 'harm' ? series.between(fromUs, untilUs) : [],
  )
}

function isOfField({ topic }: Finding, field: string): boolean {
  return topic.split(' ')[0] === field
}
