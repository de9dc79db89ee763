// Whether a ring's keys are few enough to be named. The stage's legend needs this before the ring is loaded.

import type { RingPicture } from '../../../kit/pictures/ringPicture.ts'

/** More keys than this are drawn as dots and counted. */
const MAX_NAMED_KEYS = 16

export function hasNamedKeys({ keys }: RingPicture): boolean {
  return keys.length <= MAX_NAMED_KEYS
}

export function hasReplicas({ keys }: RingPicture): boolean {
  return (keys[0]?.owners.length ?? 1) > 1
}

/** Dots alone do not show the order of replicas, so a list names each key's nodes. */
export function listsReplicas(picture: RingPicture): boolean {
  return hasNamedKeys(picture) && hasReplicas(picture)
}
