// Canonical key names, shared by the command registry, the keyboard listener and the displayed shortcuts.

const isApple = typeof navigator !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.platform)

/**
 * Returns the canonical name of a key press, such as "Space", "k", "Shift+ArrowRight", "Mod+k" or "?". Shift is
 * included only if the character does not already imply it.
 */
export function keyName(
  event: Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'>,
): string {
  const key = event.key === ' ' ? 'Space' : event.key.length === 1 ? event.key.toLowerCase() : event.key
  const isLetter = /^[a-z]$/.test(key)
  const needsShift = event.shiftKey && (isLetter || key.length > 1)
  return [(event.ctrlKey || event.metaKey) && 'Mod+', event.altKey && 'Alt+', needsShift && 'Shift+', key]
    .filter(Boolean)
    .join('')
}

const KEY_LABELS: Readonly<Record<string, string>> = {
  ArrowRight: '→',
  ArrowLeft: '←',
  PageDown: 'PgDn',
  PageUp: 'PgUp',
  Escape: 'Esc',
}

/** Formats a key name for display: "⌘K" or "Ctrl K", "Shift →". */
export function formatShortcut(name: string): string {
  return name
    .split(/\+(?=.)/)
    .map((part) => {
      if (part === 'Mod') return isApple ? '⌘' : 'Ctrl '
      if (part === 'Shift') return isApple ? '⇧' : 'Shift '
      return KEY_LABELS[part] ?? (part.length === 1 ? part.toUpperCase() : part)
    })
    .join('')
}

export function isChord(name: string): boolean {
  return name.startsWith('Mod+') || name.startsWith('Alt+') || name === 'Escape'
}

/** True if the target accepts text input, where single keys must not trigger commands. */
export function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false
  if (
    target.isContentEditable ||
    target instanceof HTMLTextAreaElement ||
    target instanceof HTMLSelectElement
  )
    return true
  return target instanceof HTMLInputElement && !['radio', 'checkbox', 'button', 'range'].includes(target.type)
}

/** Composite widgets handle their own navigation keys. Widgets that scroll also handle Page Up and Page Down. */
const SCROLLS = '[role=menu],[role=listbox],[role=tree],[role=treegrid],[role=grid],input[type=range]'
const COMPOSITES = `${SCROLLS},[role=slider],[role=separator],[role=tablist],[role=radiogroup],[role=toolbar],[aria-roledescription]:not([data-pointed] *, [data-pointed]),input[type=radio]`
const PRESSED =
  '[role=separator],button,a[href],summary,[role=button],[role=tab],[role=option],[role=row],input'
const STEPS = new Set(['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End'])
const PAGES = new Set(['PageUp', 'PageDown'])

export function belongsToWidget(name: string, target: EventTarget | null): boolean {
  if (!(target instanceof Element)) return false
  const key = name.replace('Shift+', '')
  if (key === 'Space' || key === 'Enter') return target.closest(PRESSED) !== null
  if (STEPS.has(key)) return target.closest(COMPOSITES) !== null
  return PAGES.has(key) && target.closest(SCROLLS) !== null
}
