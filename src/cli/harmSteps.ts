// Prints what the requests behind a broken invariant did.

import type { HarmStep } from '../kit/outcome/outcome.ts'

export function formatSteps(steps: readonly HarmStep[] = []): string[] {
  const width = Math.max(...steps.map(({ request }) => String(request).length))
  return steps.map(
    ({ atMs, request, text }) =>
      `${atMs.toFixed(1).padStart(9)} ms  request ${String(request).padEnd(width)}  ${text}`,
  )
}
