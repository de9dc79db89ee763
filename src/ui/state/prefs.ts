// What a person prefers, kept between visits where the browser allows it. The theme is written to <html> at once,
// so that the stylesheet alone decides every colour.

import { createStore, type Store } from '../base/store.ts'

export type Theme = 'system' | 'light' | 'dark' | 'projector'

export interface Prefs {
  readonly theme: Theme
  readonly isLarge: boolean
  /** Single-key shortcuts; chords with Ctrl or ⌘ always work. */
  readonly keysOn: boolean
  /** Playing, and running until something, stop where a promise breaks. */
  readonly stopsAtViolation: boolean
  /** Runs open with the Inspect drawer. */
  readonly isInspecting: boolean
  readonly isPresenting: boolean
  /** The height of the drawer. Null: the default. */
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
/** Version 1 had no number, and stored a layout and the sizes of its panes. */
const VERSION = 2

/** What to say once a choice could not be kept. */
export const NOT_KEPT = 'This browser stores nothing for this page: your choices last until you close it'

export function createPrefs(say: (notice: string) => void = () => {}): Store<Prefs> {
  const store = createStore<Prefs>({ ...DEFAULTS, ...stored(), ...fromAddress() })
  const apply = () => dress(store.get())
  store.subscribe(apply)
  let isSaid = false
  store.subscribe(() => {
    if (keep(store.get()) || isSaid) return
    isSaid = true
    say(NOT_KEPT)
  })
  apply()
  return store
}

function dress({ theme, isLarge }: Prefs): void {
  const root = document.documentElement
  // The browser darkens all that is light.
  if (root.dataset.darkened !== undefined) root.dataset.theme = 'dark'
  else if (theme === 'system') delete root.dataset.theme
  else root.dataset.theme = theme
  if (isLarge) root.dataset.scale = 'large'
  else delete root.dataset.scale
}

function isTheme(value: unknown): value is Theme {
  return THEMES.includes(value as Theme)
}

/** `?theme=dark` wins over what was stored, for links and for embedding. */
function fromAddress(): Partial<Prefs> {
  const theme = new URLSearchParams(location.search).get('theme')
  return isTheme(theme) ? { theme } : {}
}

function stored(): Partial<Prefs> {
  try {
    return parsePrefs(JSON.parse(localStorage.getItem(KEY) ?? '{}'))
  } catch {
    return {}
  }
}

/** Keeps what is valid. The layouts of version 1 become their nearest equivalents. */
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

/** False where storage is blocked. */
function keep(prefs: Prefs): boolean {
  try {
    localStorage.setItem(KEY, JSON.stringify({ version: VERSION, ...prefs }))
    return true
  } catch {
    return false
  }
}
