// The order of the unit tests. In a fresh clone Vitest takes small files last, but those that go through every system are
// small and take long: one core would finish them alone.

import { BaseSequencer, type TestSpecification } from 'vitest/node'

const LONG = /\/tests\/(sims|lab|cli)\/\w+\.test\.ts$/

export class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (LONG.test(moduleId) ? 0 : 1)
    return files.toSorted((a, b) => rank(a) - rank(b) || (a.moduleId < b.moduleId ? -1 : 1))
  }
}
