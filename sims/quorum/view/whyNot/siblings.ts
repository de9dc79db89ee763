// Explains why a version does not replace its sibling: a write supersedes only the versions that its writer had seen
// (§4.4).

import type { Fact, WhyNotQuestion } from '../../../../src/kit/index.ts'
import { covers, type Version, valueText, versionName } from '../../protocol/versions.ts'
import type { Scene } from './scene.ts'

export function siblingQuestions(scene: Scene): readonly WhyNotQuestion[] {
  const asked = new Set<string>()
  return scene.replicas.flatMap(({ id, disk }) =>
    Object.entries(disk.data).flatMap(([key, versions]) => {
      if (versions.length < 2 || asked.has(key)) return []
      asked.add(key)
      return [question(id, key, versions)]
    }),
  )
}

function question(node: string, key: string, versions: readonly Version[]): WhyNotQuestion {
  const [a, b] = [versions[0]!, versions.at(-1)!]
  return {
    id: `siblings ${key}`,
    ask: `Why does ${key}=${valueText(b.value)} not replace ${key}=${valueText(a.value)}?`,
    about: { node },
    answer: {
      say: 'Neither writer had seen the other’s version, so both stay until a client that has seen both writes a new value',
      facts: [...versions.flatMap((version) => factsOf(version, versions))],
      rule: '§4.4',
    },
  }
}

function factsOf(version: Version, all: readonly Version[]): readonly Fact[] {
  return all
    .filter((other) => other !== version)
    .map((other) => {
      const has = covers(version, other)
      return {
        holds: has,
        text: `${version.writer}, who wrote ${valueText(version.value)}, had ${has ? '' : 'not '}seen ${versionName(other)}, which is ${valueText(other.value)}`,
      }
    })
}
