// Turns what an input says about a serverless component into its concurrency limit.

import type { Options } from '../design.ts'
import type { Product } from './family.ts'

const MAX_INSTANCES =
  /\bmax(?:imum)?[ -](?:instances?[ :=]*(\d+)|(\d+) instances)|(\d+) max(?:imum)? instances/i
/** Provisioned concurrency only keeps instances warm. */
const PROVISIONED = /(?:\d+ )?provisioned concurrency(?:[ :=]*\d+)?/i
const CONCURRENCY = /\bconcurrency[ :=]*(\d+)/i

export interface ServerlessSizing {
  readonly options: Options
  /** The stated maximum number of instances, if it was applied. */
  readonly instances: number | undefined
  /** The words that were not applied. */
  readonly unapplied: readonly string[]
}

/** Whether `sizeServerless` applies or reports the phrase. */
export function isServerlessPhrase(phrase: string): boolean {
  return [MAX_INSTANCES, PROVISIONED, CONCURRENCY].some((pattern) => pattern.test(phrase))
}

export function mentionsProvisioning(text: string): boolean {
  return PROVISIONED.test(text)
}

/** Free text and labels read "concurrency 50" as workers, and "concurrency limit 50" as threads. */
export function sizeServerless(
  { instances: usual }: Product,
  stated: Options,
  text: string,
): ServerlessSizing {
  const { workers, threads, ...others } = stated
  const [provisioned] = PROVISIONED.exec(text) ?? []
  const spelled = CONCURRENCY.exec(text.replace(PROVISIONED, ''))?.[1]
  const concurrency = Number(spelled ?? (provisioned ? undefined : workers)) || undefined
  const [phrase, ...figures] = MAX_INSTANCES.exec(text) ?? []
  const maxInstances = Number(figures.find(Boolean)) || undefined
  const limit = threads ?? computeLimit(usual, concurrency, maxInstances)
  const instances = threads === undefined && limit !== undefined ? maxInstances : undefined
  return {
    options: {
      ...(limit && { concurrencyLimit: limit }),
      ...(threads && concurrency && { workers: concurrency }),
      ...others,
    },
    instances,
    unapplied: [provisioned ?? [], instances === undefined ? (phrase ?? []) : []].flat(),
  }
}

function computeLimit(
  usual: Product['instances'],
  concurrency?: number,
  maxInstances?: number,
): number | undefined {
  if (maxInstances === undefined) return concurrency && concurrency * (usual?.max ?? 1)
  const perInstance = concurrency ?? usual?.concurrency
  return perInstance && perInstance * maxInstances
}
