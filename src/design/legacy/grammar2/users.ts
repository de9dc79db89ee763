// Converts the various descriptions of a workload (a request rate, daily users, a user count, a read/write mix) into
// options of the users component.

import { assumePeakRate } from '../../../kit/metrics/estimate.ts'
import { note, warning } from '../../../kit/topology/grammar.ts'
import { MAX_NODES } from '../../../kit/topology/topology.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { S } from '../../../kit/util/time.ts'
import { kindOfName } from '../../kindWords.ts'
import { formatOption } from '../../options/match.ts'
import { specFor } from './brackets.ts'
import { type ComponentDraft, takeOptions } from './componentDraft.ts'

/** A larger count means daily active users, as is usual in system design interviews. */
const MAX_HEADCOUNT = { concurrentUsers: 10_000, distinctUsers: 100_000 }

export function resolveUsers(parts: ComponentDraft): void {
  const { name, options, notices } = parts
  const { dailyUsers, peakFactor, intervalUs } = takeOptions(
    options,
    'dailyUsers',
    'peakFactor',
    'intervalUs',
  )
  const people = takeHeadcount(parts)
  if (intervalUs !== undefined) options.rate ??= ((people ?? 1) * S) / intervalUs
  resolveMix(options)
  const key = 'rate' in options || dailyUsers !== undefined ? 'distinctUsers' : 'concurrentUsers'
  const spec = specFor('users', key)
  const isDaily = people !== undefined && people > MAX_HEADCOUNT[key]
  resolveRate(parts, dailyUsers ?? (isDaily ? people : undefined), peakFactor)
  if (people === undefined || isDaily) return
  options[spec.key] = people
  notices.push(note(`${formatThousands(people)} users are read as “${formatOption(spec, people)}”.`, name))
}

function takeHeadcount(parts: ComponentDraft): number | undefined {
  const { name, mention, options, count } = parts
  const { population } = takeOptions(options, 'population')
  if (count === null || (count < MAX_NODES && !(mention.isCountFirst && kindOfName(name) === 'users')))
    return population
  parts.count = null
  return count
}

function resolveMix(options: ComponentDraft['options']): void {
  const { readRate, writeRate } = takeOptions(options, 'readRate', 'writeRate')
  if (readRate === undefined && writeRate === undefined) return
  const [reads = 0, writes = 0] = [readRate, writeRate]
  const rate = Math.max(Number(options.rate ?? 0), reads + writes)
  Object.assign(options, { rate, writes: Number(((writeRate ?? rate - reads) / (rate || 1)).toFixed(6)) })
}

function resolveRate(
  { name, options, notices }: ComponentDraft,
  dailyUsers?: number,
  peakFactor?: number,
): void {
  if ('rate' in options) {
    if (dailyUsers !== undefined)
      notices.push(note(`${name} has a request rate, so its daily users are not used.`, name))
    if (peakFactor === undefined) return
    options.rate = Math.ceil(Number(options.rate) * peakFactor)
    notices.push(
      note(`The rate of ${name} is read as its peak, ${formatThousands(options.rate)} req/s.`, name),
    )
  } else if (dailyUsers !== undefined) {
    const { perS, remark } = assumePeakRate(dailyUsers, peakFactor)
    options.rate = perS
    notices.push(note(remark, name))
  } else if (peakFactor !== undefined)
    notices.push(warning(`The peak of ${name} is ignored: it needs a request rate to multiply.`, name))
}
