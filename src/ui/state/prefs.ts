// User preferences, persisted between visits if the browser allows it. The theme is set on <html> immediately, so that
// the stylesheet alone determines every colour.

import { createStore, type Store } from '../base/store.ts'

export type Theme = 'system' | 'light' | 'dark' | 'projector'

export interface Prefs {
  readonly theme: Theme
  readonly isLarge: boolean
  /** Enables single-key shortcuts. Chords with Ctrl or ⌘ always work. */
  readonly keysOn: boolean
  /** Playback and run-until searches stop when a guarantee is violated. */
  readonly stopsAtViolation: boolean
  /** Whether the Inspect drawer is open when a run is opened. */
  readonly isInspecting: boolean
  readonly isPresenting: boolean
  /** The height of the Inspect drawer in pixels, or null for the default. */
  readonly drawerPx: number | null
}

const THEMES: readonly Theme[] = ['system', 'light', 'dark', 'projector']
const DEFAULTS: Prefs = {
  theme: 'system',
  isLarge: false,
  keysOn: true,
  stopsAtViolation: true,
  isInspecting: false,
  isPresenting: false,
  drawerPx: null,
}
const KEY = 'netsplit.prefs'
/** Version 1 had no version field, and stored a layout and its pane sizes. */
const VERSION = 2

const PREFS_NOT_SAVED_NOTICE =
  'This browser stores nothing for this page: your choices last until you close it'

export function createPrefs(say: (notice: string) => void = () => {}): Store<Prefs> {
  const store = createStore<Prefs>({ ...DEFAULTS, ...loadPrefs(), ...fromAddress() })
  const apply = () => applyAppearance(store.get())
  store.subscribe(apply)
  let isSaid = false
  store.subscribe(() => {
    if (savePrefs(store.get()) || isSaid) return
    isSaid = true
    say(PREFS_NOT_SAVED_NOTICE)
  })
  apply()
  return store
}

function applyAppearance({ theme, isLarge }: Prefs): void {
  const root = document.documentElement
  // The browser is applying forced dark mode, which would darken a light theme anyway.
  if (root.dataset.darkened !== undefined) root.dataset.theme = 'dark'
  else if (theme === 'system') delete root.dataset.theme
  else root.dataset.theme = theme
  if (isLarge) root.dataset.scale = 'large'
  else delete root.dataset.scale
}

function isTheme(value: unknown): value is Theme {
  return THEMES.includes(value as Theme)
}

/** `?theme=dark` in the URL overrides the stored theme, for links and embedding. */
function fromAddress(): Partial<Prefs> {
  const theme = new URLSearchParams(location.search).get('theme')
  return isTheme(theme) ? { theme } : {}
}

function loadPrefs(): Partial<Prefs> {
  try {
    return parsePrefs(JSON.parse(localStorage.getItem(KEY) ?? '{}'))
  } catch {
    return {}
  }
}

/** Returns the valid fields of stored preferences. Version 1 layouts map to their nearest equivalents. */
export function parsePrefs(read: Readonly<Record<string, unknown>>): Partial<Prefs> {
  const { theme, drawerPx, layout } = read
  const switches = ['isLarge', 'keysOn', 'stopsAtViolation', 'isInspecting', 'isPresenting']
  return {
    ...Object.fromEntries(
      switches.flatMap((key) => (typeof read[key] === 'boolean' ? [[key, read[key]]] : [])),
    ),
    ...(isTheme(theme) && { theme }),
    ...(typeof drawerPx === 'number' && drawerPx > 0 && { drawerPx }),
    ...(layout === 'debugging' && { isInspecting: true }),
    ...(layout === 'presenting' && { isPresenting: true, isInspecting: false }),
  }
}

/** Returns false if storage is blocked. */
function savePrefs(prefs: Prefs): boolean {
  try {
    localStorage.setItem(KEY, JSON.stringify({ version: VERSION, ...prefs }))
    return true
  } catch {
    return false
  }
}
