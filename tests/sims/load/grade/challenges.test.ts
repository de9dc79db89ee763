// Every challenge: the starting design fails, the model answers pass, and each mistake fails where it should.

import { describe, expect, test } from 'vitest'
import { CHALLENGES } from '../../../../sims/load/grade/challenges/index.ts'
import { selectComponents } from '../../../../sims/load/grade/roles.ts'
import { submitText } from '../../../../sims/load/grade/submit.ts'
import { designs } from '../../../../sims/load/lessons/prompts.ts'
import { someStories } from '../../../effort.ts'
import { briefOf, failuresOf, grade } from './grading.ts'

const SLOW_MS = 60_000
const ids = Object.keys(CHALLENGES) as (keyof typeof CHALLENGES)[]
const sampled = someStories(ids, 3)

/** A text that makes the promise needs a requirement that matches, as JSON. Nothing measures the last ones. */
const PROMISES = [
  [
    /exactly once|(each \w+|charge) once|one charge|twice(?! the)/i,
    /duplicateWrites|doubleCharges|doubleAssignments/,
  ],
  [/never lose|or lose|keep (the history|the metadata|every)/i, /lostWrites/],
  [/viral|(single|one) (cell|chunk|photo)/i, /isOneKey/],
  [/stay (up and )?fast|quickly|not wait/i, /p\d\dMs/],
  [/in order|ordered/i, /misorderedMessages/],
  [/consistent|at a time|never wait/i, /^$/],
]

for (const id of ids) {
  const { challenge } = await CHALLENGES[id]()
  const brief = await briefOf(id)
  const { answers, mistakes } = challenge

  describe(id, () => {
    test('is complete', () => {
      expect(Math.min(answers.length, mistakes.length, brief.hints.length)).toBeGreaterThanOrEqual(2)
      expect(new Set(brief.requirements.map((each) => each.id)).size).toBe(brief.requirements.length)
    })

    test('promises only what its drills measure', () => {
      const { task, job, requirements } = challenge
      const { blurb } = designs.find((each) => each.id === id)!
      const claims = [
        ...[task, job.text, blurb].map((text) => [text, JSON.stringify(requirements)]),
        ...requirements.map((each) => [`${each.title}: ${each.goal}`, JSON.stringify(each)]),
      ]
      for (const [text, measured] of claims)
        for (const [promise, evidence] of PROMISES)
          if (promise!.test(text!)) expect(measured, text).toMatch(evidence!)
    })

    test('names the kinds of server in its answers that no drill takes down', () => {
      const faults = challenge.requirements.flatMap(({ drill }) => drill.faults)
      const targets = faults.flatMap((each) =>
        'target' in each && ['crash', 'destroy', 'pause', 'failover'].includes(each.kind) ? each.target : [],
      )
      const listed = challenge.notSimulated.filter((text) => text.startsWith('Loss of')).join()
      for (const { line } of answers) {
        const compiled = submitText(challenge, line)
        if (!compiled.ok) throw new Error(compiled.error)
        const graded = { ...compiled.value.wired, challenge }
        const struck = targets.flatMap((target) => selectComponents(graded, target))
        for (const role of ['service', 'database', 'cache'] as const) {
          if (selectComponents(graded, role).every((each) => struck.includes(each))) continue
          expect(listed).toMatch(role === 'service' ? /service|application server/ : role)
          expect(brief.task).not.toContain('any one server')
        }
      }
    })

    const slow = test.runIf(sampled.includes(id))

    slow('the starting design fails, under the conditions that it states', { timeout: SLOW_MS }, async () => {
      const scorecard = await grade(id, brief.start)
      expect(scorecard.passed).toBe(false)
      expect(scorecard.overrides).toEqual([])
    })

    slow.each(answers)('passes: $title', { timeout: SLOW_MS }, async ({ line }) => {
      const scorecard = await grade(id, line)
      expect(failuresOf(scorecard)).toEqual([])
      expect(scorecard.overrides).toEqual([])
    })

    slow.each(mistakes)('fails: $title', { timeout: SLOW_MS }, async ({ line, fails, metric = null }) => {
      const failures = failuresOf(await grade(id, line))
      expect(failures.map((each) => each.id).sort()).toEqual([...fails].sort())
      expect(failures.find((each) => each.id === fails[0])!.metric).toBe(metric)
      for (const { explanation } of failures) expect(explanation).toMatch(/[\w)%×]\.$/)
    })
  })
}
