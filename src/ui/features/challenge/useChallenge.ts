// Hooks for the open scenario's challenge and for the design that will be submitted.

import { useEffect, useState } from 'react'
import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import type { PricedDesign } from '../../../kit/challenge/score.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { Grade } from '../../../lab/tools/grade/savedGrade.ts'
import { isChallenge } from '../../state/view.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'

/** Returns the brief of the open challenge. Null while the brief is loading, and for a design without a challenge. */
export function useChallenge(): ChallengeBrief | null {
  const { lab } = useWorkspace()
  const id = useLabPart((state) => (isChallenge(state) ? state.scenario.id : null))
  const [brief, setBrief] = useState<ChallengeBrief | null>(null)
  useEffect(() => {
    if (id !== null) void lab.challenge().then(setBrief)
  }, [lab, id])
  return brief?.id === id ? brief : null
}

/** Returns the text of the design to submit, or null while the edited design cannot run. */
export function useSubmission(): string | null {
  const hasDraft = useViewPart((view) => view.draft !== null)
  return useLabPart(({ line }) => (hasDraft ? null : (line?.text ?? null)))
}

/**
 * Whether the design on the canvas differs from the graded design. The grammar version is compared too, because an
 * older grammar can parse the same text differently.
 */
export function useIsStale(grade: Grade | null): boolean {
  const text = useSubmission()
  const grammar = useLabPart(({ line }) => line?.grammar ?? 0)
  return grade !== null && (text !== grade.text || grammar < grade.grammar)
}

const lastPrices = new WeakMap<Lab, { readonly key: string; readonly price: Promise<PricedDesign | null> }>()

/** Several components show the price of the same design, so they share one request to the worker. */
function priceDesign(lab: Lab, challenge: string, text: string): Promise<PricedDesign | null> {
  const key = `${challenge} ${text}`
  if (lastPrices.get(lab)?.key !== key) lastPrices.set(lab, { key, price: lab.priceDesign(text) })
  return lastPrices.get(lab)!.price
}

export function useCost(): PricedDesign | null {
  const { lab } = useWorkspace()
  const text = useSubmission()
  const challenge = useLabPart(({ scenario }) => scenario.id)
  const [cost, setCost] = useState<PricedDesign | null>(null)
  useEffect(() => {
    if (text !== null) void priceDesign(lab, challenge, text).then(setCost)
  }, [lab, challenge, text])
  return text === null ? null : cost
}
