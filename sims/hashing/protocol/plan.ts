// Builds a layout from the settings. This is where disabled placement rules take effect.

import type { Plan } from '../../../src/kit/index.ts'
import type { StoreSettings } from '../settings.ts'
import { evenStarts, namedKeys } from './keys.ts'
import { type Layout, optionsOf } from './layout.ts'
import type { Member } from './placement/placement.ts'
import { schemeOf } from './placement/schemes.ts'

interface PlanInputs {
  /** With explicit shards, `plan.copies` is the shard size and overrides the `copies` setting. */
  readonly plan?: Plan
  readonly settings: StoreSettings
  readonly broken: Readonly<Record<string, boolean>>
}

/** An epsilon so large that the load limit never applies. */
const UNBOUNDED_EPSILON = 1_000

/** Plans a layout. `before` is the current layout, whose partition assignment is the starting point. */
export function planLayout(
  asked: PlanInputs,
  members: readonly Member[],
  salt: number,
  before: Layout | null,
): Layout {
  const { broken } = asked
  const { scheme, tokens, parts, epsilon, copies, isSpread, apart, writes, reads, partitionBy, posts } =
    asked.settings
  const count = before?.posts ?? posts
  const keys = namedKeys(asked.plan)
  const layout: Layout = {
    scheme: broken.byModulo === true ? 'modulo' : scheme,
    members,
    tokens: broken.oneToken === true ? 1 : tokens,
    parts,
    epsilon: broken.ignoresLid === true ? UNBOUNDED_EPSILON : epsilon,
    salt,
    copies: Number(asked.plan?.copies ?? copies),
    isSpread: isSpread && broken.sameHosts !== true,
    ...(apart === 'host' ? {} : { apart }),
    writes,
    reads,
    partitionBy,
    posts: count,
    ...(keys && { keys }),
    starts: scheme === 'ranges' ? evenStarts(count, partitionBy, parts, keys) : [''],
    deal: null,
  }
  return { ...layout, deal: assignmentFor(layout, before) }
}

/**
 * Computes the partition assignment. It starts from the previous assignment, unless the scheme, partition count or
 * partition key changed.
 */
function assignmentFor(layout: Layout, before: Layout | null): Layout['deal'] {
  const { deal } = schemeOf(layout.scheme)
  if (deal === null) return null
  const isSame =
    before !== null &&
    before.scheme === layout.scheme &&
    before.parts === layout.parts &&
    before.partitionBy === layout.partitionBy
  return deal(layout.members, optionsOf(layout), isSame ? before.deal : null)
}
