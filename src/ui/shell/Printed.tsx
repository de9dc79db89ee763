// Print support: scales the stage to fit the page, and prints the link to the run.

import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { useLabPart } from '../state/workspace.ts'

/** The printable area that fits both A4 and Letter in landscape, in CSS pixels. */
const PAPER = { width: 900, height: 480 }

export function Printed() {
  const [link, setLink] = useState('')
  // The link is not printed for a story's author, because the link contains the author's private notes.
  const isAuthor = useLabPart(({ story }) => story !== null)
  useEffect(() => {
    let undress = () => {}
    const before = () => {
      undress = applyPrintStyles()
      flushSync(() => setLink(location.href))
    }
    const after = () => {
      undress()
      setLink('')
    }
    addEventListener('beforeprint', before)
    addEventListener('afterprint', after)
    return () => {
      removeEventListener('beforeprint', before)
      removeEventListener('afterprint', after)
    }
  }, [])
  return link === '' || isAuthor ? null : <p className="printed data">{link}</p>
}

/** Applies the light theme and the stage size for printing. Returns a function that restores the previous styles. */
function applyPrintStyles(): () => void {
  const { dataset, style } = document.documentElement
  const { theme } = dataset
  const { cssText } = style
  dataset.theme = 'light'
  const stage = document.querySelector('.area-stage')
  if (stage !== null) {
    const { clientWidth: width, clientHeight: height } = stage
    style.setProperty('--printed-width', `${width}px`)
    style.setProperty('--printed-height', `${height}px`)
    style.setProperty('--printed-zoom', String(Math.min(PAPER.width / width, PAPER.height / height)))
  }
  return () => {
    style.cssText = cssText
    if (theme === undefined) delete dataset.theme
    else dataset.theme = theme
  }
}
