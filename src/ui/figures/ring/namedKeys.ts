// Whether a ring's keys are few enough to be named. The stage's legend needs this before the ring is loaded.

import type { RingPicture } from '../../../kit/pictures/picture.ts'

/** More keys than this are drawn as dots and counted. */
const MAX_NAMED_KEYS = 16

export function hasNamedKeys({ keys }: RingPicture): boolean {
  return keys.length <= MAX_NAMED_KEYS
}
