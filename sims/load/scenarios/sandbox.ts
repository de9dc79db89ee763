// The sandbox starts with a typical web service, in which breaking any component has an interesting effect.

import { lazyDesignNodes } from '../design/compile.ts'
import type { Scenario } from '../system.ts'
import { own } from './own.ts'

const LINE =
  'users(300/s, 100 keys, 10% writes) -> lb(checks every 500ms) -> api*3 -> cache -> db(primary + 2 replicas, async, 2 workers)'

const topology = lazyDesignNodes(LINE)

export const sandbox: Scenario = {
  ...own,
  id: 'load/sandbox',
  line: LINE,
  grammar: 2,
  get topology() {
    return topology()
  },
  durationUs: 8_000_000,
}
