// Opens the question that an address under `#/review` stands for, and puts its own link in the address bar.

import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import type { Result } from '../../../kit/util/result.ts'
import type { Question } from '../../../lab/tools/questions/question.ts'
import { getEntryKey, readEntry, writeEntry } from '../../state/history/entry.ts'
import { redirectTo } from '../../state/history/goTo.ts'
import { openLink } from '../../state/openLink.ts'
import { questionLink, type Round } from '../../state/study/address.ts'
import { getToday } from '../../state/study/days.ts'
import { takeQuestion } from '../../state/study/prepare.ts'
import type { Workspace } from '../../state/workspace.ts'
import { findNextQuestion } from '../study/round.ts'
import { getLearner } from '../study/useLearner.ts'
import { parseReviewAddress } from './parseAddress.ts'

export type Choice = number | 'skip'

/** A link names only the question. The history entry remembers why it was asked. */
interface Context {
  readonly round: Round
  readonly title: string
}

export interface OpenQuestion extends Context {
  readonly question: Question
  /** The lab's session that has its run. */
  readonly session: number
}

/** Resolves to null if the page has moved on. */
export async function openQuestion(workspace: Workspace, path: string): Promise<Result<OpenQuestion> | null> {
  const entry = getEntryKey()
  const address = parseReviewAddress(path)
  if (!address.ok) return address
  const { round, seed, version } = address.value
  const next = findNextQuestion(round, getLearner(), getToday())
  if (next === null) {
    redirectTo(PRACTICE_LINK)
    return null
  }
  const question = await takeQuestion(workspace, next.family, seed)
  if (getEntryKey() !== entry) return null
  if (version !== null && version !== String(question.version))
    return {
      ok: false,
      error: `The link asks for version ${version} of this question. This release has version ${question.version}.`,
    }
  const context = readEntry<Context>('review') ?? { round, title: next.title }
  writeEntry({ review: context }, questionLink(question))
  const problem = await showRun(workspace, question, entry)
  if (getEntryKey() !== entry) return null
  if (problem !== null) return { ok: false, error: problem }
  return { ok: true, value: { ...context, question, session: workspace.lab.getState().session } }
}

/** Returns what went wrong, or null. After Back or a reload, an answered question opens at its answer. */
async function showRun(workspace: Workspace, { link }: Question, entry: string): Promise<string | null> {
  const { lab } = workspace
  const [{ session }, choice] = [lab.getState(), readEntry<Choice>('choice')]
  const state = await openLink(workspace, link, { entry, view: { isInspecting: false } })
  if (state.session === session || state.run.predict === null) return 'Its run could not be loaded.'
  if (choice === undefined) return null
  const { run } = await lab.predict(choice)
  await lab.seek({ row: run.beats.at(-1)!.row })
  return null
}
