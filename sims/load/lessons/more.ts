// The lazily loaded lessons, in the recommended order.

import type { Scenario } from '../system.ts'
import { architecture } from './architecture/index.ts'
import { backups } from './backups/lesson.ts'
import { caches } from './caches/index.ts'
import { jobs } from './jobs/index.ts'
import { limits } from './limits/index.ts'
import { outageDynamodb } from './outages/dynamodb.ts'
import { outageGitlab } from './outages/gitlab.ts'
import { outageSlack } from './outages/slack.ts'
import { overload } from './overload/index.ts'
import { retired } from './retired.ts'
import { retries } from './retries/index.ts'

export const moreScenarios: readonly Scenario[] = [
  ...overload,
  ...retries,
  ...limits,
  ...caches,
  ...jobs,
  ...architecture,
  backups,
  outageDynamodb,
  outageSlack,
  outageGitlab,
  ...retired,
]
