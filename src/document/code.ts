// Validates a document's source code, and applies it to its exercise. Neither runs the code.

import { CODE_API_VERSION, MAX_SOURCE_LENGTH, type StoredCode } from '../kit/code/program.ts'
import type { Sim } from '../kit/system/sim.ts'
import { formatThousands, quoted, type Result } from '../kit/util/result.ts'

export function checkCode(sim: Sim, value: unknown): Result<StoredCode> {
  const { api, source } = value as Partial<StoredCode>
  const refuse = (error: string) => ({ ok: false, error }) as const
  if (sim.code === undefined) return refuse(`${sim.id} does not accept code; try code/broadcast`)
  if (typeof source !== 'string') return refuse(`the source code is ${quoted(source)}: it must be text`)
  if (api !== CODE_API_VERSION)
    return refuse(
      `the code uses API version ${quoted(api)}, but this Netsplit has version ${CODE_API_VERSION}; update Netsplit`,
    )
  if (source.length > MAX_SOURCE_LENGTH)
    return refuse(
      `the code has ${formatThousands(source.length)} characters: shorten it to ${formatThousands(MAX_SOURCE_LENGTH)}`,
    )
  return { ok: true, value: { api, source } }
}

const latestEdits = new WeakMap<Sim, Sim>()

/** The result is cached, because callers compare systems by identity. */
export function simWithCode(sim: Sim, { source }: StoredCode): Sim {
  if (sim.code!.program.source === source) return sim
  if (latestEdits.get(sim)?.code?.program.source !== source)
    latestEdits.set(sim, sim.code!.withSource(source))
  return latestEdits.get(sim)!
}
