// Decides whether a ring has few enough keys to show their names. The stage's legend needs this check before the ring's
// code is loaded.

import type { RingPicture } from '../../../kit/pictures/ringPicture.ts'

/** With more keys than this, keys are drawn as unlabeled dots and only their count is shown. */
const MAX_NAMED_KEYS = 16

export function hasNamedKeys({ keys }: RingPicture): boolean {
  return keys.length <= MAX_NAMED_KEYS
}

export function hasReplicas({ keys }: RingPicture): boolean {
  return (keys[0]?.owners.length ?? 1) > 1
}

/** Whether to show a list of each key's replicas. The dots alone do not show the order of the replicas. */
export function listsReplicas(picture: RingPicture): boolean {
  return hasNamedKeys(picture) && hasReplicas(picture)
}
