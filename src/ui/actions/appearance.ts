// Appearance actions: theme and text size.

import type { Theme } from '../state/prefs.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

const THEMES: readonly (readonly [Theme, string])[] = [
  ['system', 'System default'],
  ['light', 'Light'],
  ['dark', 'Dark'],
  ['projector', 'Projector'],
]

export function appearanceActions({ prefs }: Workspace): readonly Action[] {
  const { theme, isLarge } = prefs.get()
  return [
    ...THEMES.map(([id, title]) =>
      action({
        id: `look.${id}`,
        title,
        full: `Theme: ${title.toLowerCase()}`,
        group: 'Page',
        isOn: theme === id,
        run: () => prefs.set({ theme: id }),
      }),
    ),
    action({
      id: 'look.large',
      title: 'Large text',
      keys: ['t'],
      group: 'Page',
      isOn: isLarge,
      run: () => prefs.set({ isLarge: !isLarge }),
    }),
  ]
}
