// The setup that this system's questions share.

import { MS } from '../../../src/kit/index.ts'

/** No background traffic and no retries, so a run has only the requests that its question names. */
export const QUIET = { latencyMinUs: 10 * MS, latencyMaxUs: 10 * MS, workloadEveryUs: 0, clientRetries: 0 }

export const UNUSED_PARTS = [
  'epoch',
  'lease',
  'members',
  'timed out',
  'timeout',
  ...['n1', 'n2', 'n3', 'n4'].map((node) => `${node} timeout`),
]
