// Prints the scorecards of a challenge's own designs with their CPU time, to set limits by.
// node tests/sims/load/grade/measureChallenges.ts [challenge] [design text …]

import { CHALLENGES } from '../../../../sims/load/grade/challenges/index.ts'
import { briefOf, grade } from './grading.ts'

const [only = '', ...texts] = process.argv.slice(2)
const seconds: number[] = []

for (const id of Object.keys(CHALLENGES).filter((each) => each.includes(only))) {
  const { start, answers, mistakes } = await briefOf(id)
  const own = [{ title: 'Start', line: start }, ...answers, ...mistakes]
  for (const { title, line } of texts.length > 0 ? texts.map((line) => ({ title: line, line })) : own) {
    const before = process.cpuUsage()
    const { summary, requirements, overrides } = await grade(id, line)
    seconds.push(process.cpuUsage(before).user / 1e6)
    console.log(`${id}, ${title}: ${summary} (${seconds.at(-1)!.toFixed(1)} s)`)
    for (const { id, status, measured, explanation } of requirements)
      if (measured ?? explanation)
        console.log(`  ${status} ${id}: ${measured?.text ?? ''} ${explanation ?? ''}`)
    for (const text of overrides) console.log(`  ${text}`)
  }
}
console.log(`Median: ${seconds.sort((a, b) => a - b)[seconds.length >> 1]!.toFixed(1)} CPU seconds`)
