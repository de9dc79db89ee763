// What a candidate sees of a brief, and the codes with which an interviewer reveals the rest.

import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'

/** Drops the requirements that are still hidden. A revealed one comes with the question and its answer. */
export function redactBrief(brief: ChallengeBrief, revealed: readonly string[]): ChallengeBrief {
  const { guide } = brief
  if (guide === undefined) return brief
  const requirements = brief.requirements.flatMap((requirement) => {
    const asked = guide.clarifications.find(({ id }) => id === requirement.id)
    if (asked === undefined) return requirement
    const text = `${asked.question} ${asked.answer} ${requirement.text}`
    return revealed.includes(asked.id) ? { ...requirement, text } : []
  })
  return { ...brief, task: guide.prompt, requirements }
}

/** Four digits to read aloud. No server connects the two pages, and a new link would replace the candidate's work. */
export function computeRevealCode(challenge: string, requirement: string): string {
  const hash = [...`${requirement} ${challenge}`].reduce(
    (sum, char) => (sum * 31 + char.charCodeAt(0)) % 8_999,
    0,
  )
  return String(1_000 + hash)
}
