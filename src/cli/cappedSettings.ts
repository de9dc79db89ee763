// Warns about settings that a system caps to fit its cluster. Values above the cap are not errors, because released
// links contain such values.

import { type Place, type RunDocument, specOfRun } from '../document/document.ts'
import { pluralize } from '../kit/system/words.ts'

/**
 * Returns a warning for each setting that exceeds its cap, but only if the user changed that setting or the setting
 * that caps it.
 */
export function describeCappedSettings(place: Place, document: RunDocument): readonly string[] {
  const { settings } = specOfRun(place, document)
  const isChanged = (key?: string) => key !== undefined && key in document.settings
  return place.sim.settings.flatMap(({ key, cap }) => {
    if (cap === undefined || !(isChanged(key) || isChanged(cap.setting))) return []
    const nodes = place.scenario.topology.filter(({ process }) => process === cap.process).length
    const bySetting = cap.setting === undefined ? Number.POSITIVE_INFINITY : Number(settings[cap.setting])
    const limit = Math.min(nodes - (cap.minus ?? 0), bySetting)
    if (Number(settings[key]) <= limit) return []
    const cause =
      limit === bySetting ? `${cap.setting}=${limit}` : `a cluster of ${pluralize(nodes, cap.process)}`
    return [`${key}=${settings[key]} is more than ${cause} allows; using ${key}=${limit}`]
  })
}
