// Lessons on operating a cluster: snapshots, leadership transfer, follower reads and membership changes.

import type { Scenario } from '../../system.ts'
import { diskFull } from './diskFull.ts'
import { followerReads } from './followerReads.ts'
import { handOver } from './handOver.ts'
import { installSnapshot } from './installSnapshot.ts'
import { newDisk } from './newDisk.ts'
import { publishedBug } from './publishedBug.ts'
import { removedServer } from './removedServer.ts'
import { replaceServer } from './replaceServer.ts'
import { threeBecomeFive } from './threeBecomeFive.ts'
import { wrongAddress } from './wrongAddress.ts'

export const operationScenarios: readonly Scenario[] = [
  diskFull,
  installSnapshot,
  handOver,
  followerReads,
  threeBecomeFive,
  wrongAddress,
  replaceServer,
  removedServer,
  newDisk,
  publishedBug,
]
