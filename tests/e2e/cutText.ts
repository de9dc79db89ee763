// Finds text on the stage that cannot be read in full.

/** Runs in the page. Text is cut if a box around it clips it, if it sticks out of its card, or if it was shortened. */
export function listCutText(): string[] {
  const FRAMES = '.card, .card-value, .flow-server'
  const BESIDE_FRAME = '.card-tags, .flow-badge, .flow-caption'
  // A glyph's box is taller than a tight line.
  const SLACK_PX = { x: 0.5, y: 3 }
  const fitsIn = (text: DOMRect, box: DOMRect, isScrolled: boolean) =>
    Math.max(box.left - text.left, text.right - box.right) <= SLACK_PX.x &&
    (isScrolled || Math.max(box.top - text.top, text.bottom - box.bottom) <= SLACK_PX.y)
  const isWhole = (line: DOMRect, parent: Element) => {
    const bounds = parent.closest(BESIDE_FRAME) ? '.area-stage' : `.area-stage, ${FRAMES}`
    // Earlier entries of a history scroll out of view.
    let isScrolled = false
    for (let box: Element | null = parent; box !== null; box = box.parentElement) {
      const { overflowX, overflowY } = getComputedStyle(box)
      isScrolled ||= overflowY === 'auto' && box.matches('.database-statements')
      const isBound = overflowX !== 'visible' || box.matches(bounds)
      if (isBound && !fitsIn(line, box.getBoundingClientRect(), isScrolled)) return false
    }
    return true
  }
  const isCut = (text: Text) => {
    const parent = text.parentElement!
    if (text.data.trim() === '' || parent.closest('.vh')) return false
    if (!parent.checkVisibility({ visibilityProperty: true })) return false
    const range = new Range()
    range.selectNodeContents(text)
    return /\w…/.test(text.data) || ![...range.getClientRects()].every((line) => isWhole(line, parent))
  }
  return [...document.querySelectorAll('.area-stage, .area-stage *')]
    .flatMap(({ childNodes }) => [...childNodes].filter((node) => node instanceof Text))
    .filter(isCut)
    .map(({ data }) => `“${data}” is cut off`)
}
