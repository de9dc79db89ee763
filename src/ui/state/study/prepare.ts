// Generates questions in a worker of their own, so that the next one is ready while the learner reads this one.

import { requestTask } from '../../../lab/tools/pool/tasks.ts'
import type { Question } from '../../../lab/tools/questions/question.ts'
import { startSearchPool } from '../searchPool.ts'
import type { Workspace } from '../workspace.ts'

/** A few seeds give no question whose answer holds on other seeds. */
const MAX_SEEDS = 3

const drawSeed = (): string => String(1 + Math.floor(Math.random() * 999_999))

/** One question that has not been shown yet, per family. */
const fresh = new Map<string, Promise<Question>>()
let latest: Question | null = null

/** A failure is reported only when the question is taken, which tries again. */
export function prepareQuestion(workspace: Workspace, family: string): void {
  if (fresh.has(family)) return
  const question = generateFresh(workspace, family)
  fresh.set(family, question)
  question.catch(() => fresh.delete(family))
}

/** Without a seed, returns a question that the learner has not seen. */
export async function takeQuestion(
  workspace: Workspace,
  family: string,
  seed: string | null,
): Promise<Question> {
  if (latest?.family === family && latest.seed === seed) return latest
  const question =
    seed === null
      ? (fresh.get(family) ?? generateFresh(workspace, family))
      : generate(workspace, family, seed)
  if (seed === null) fresh.delete(family)
  latest = await question
  return latest
}

async function generateFresh(workspace: Workspace, family: string): Promise<Question> {
  for (let tries = 1; ; tries++) {
    try {
      return await generate(workspace, family, drawSeed())
    } catch (error) {
      if (tries === MAX_SEEDS) throw error
    }
  }
}

function generate(workspace: Workspace, family: string, seed: string): Promise<Question> {
  const { runners, end } = startSearchPool(workspace, 1)
  return requestTask(runners[0]!, 'question', { family, seed }).finally(end)
}
