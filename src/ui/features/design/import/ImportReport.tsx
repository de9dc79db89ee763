// The importer's guesses and changes, beside the running design. A correction is an ordinary edit.

import { X } from 'lucide-react'
import { useId } from 'react'
import { type Component, type Design, findComponent, labelOf } from '../../../../design/design.ts'
import type { KindGuess, ShapeRole } from '../../../../design/import/imported.ts'
import { GENERIC_PRODUCTS, roleOfComponent, setRole } from '../../../../design/import/roleProducts.ts'
import { KINDS } from '../../../../design/kinds.ts'
import { findProduct } from '../../../../design/products/catalog.ts'
import { proposeFlowsIn } from '../flows/propose.ts'
import { focusPanel, Notices } from '../panelParts.tsx'
import { useEditor } from '../useEditor.ts'
import { type Report, setReport } from './report.ts'
import './import.css'

const ROLES = [
  ...KINDS.map(({ kind, title }) => [kind, title]),
  ...GENERIC_PRODUCTS.map((id) => [id, findProduct(id)!.title]),
]

export function ImportReport({ report, design }: { readonly report: Report; readonly design: Design }) {
  const editor = useEditor()
  const { kinds, notices } = report
  const listGuesses = (isCertain: boolean) =>
    kinds.flatMap((guess) => {
      const component = guess.isCertain === isCertain && findComponent(design, guess.name ?? '')
      return component ? [<Guess key={guess.id} guess={guess} component={component} />] : []
    })
  const sections = {
    'Other components': listGuesses(true),
    Changes: [...new Set(notices.flatMap(({ severity, text }) => (severity === 'note' ? text : [])))].map(
      (text) => <p key={text}>{text}</p>,
    ),
  }
  return (
    <section className="import-report" aria-label="Check the import">
      <header>
        <h2>Check the import</h2>
        <button
          type="button"
          className="btn ic"
          aria-label="Dismiss the import’s guesses"
          title="Dismiss"
          onClick={() => {
            focusPanel()
            setReport(null)
          }}
        >
          <X size={18} aria-hidden />
        </button>
      </header>
      <Notices notices={notices} severity="warning" />
      {listGuesses(false)}
      {Object.entries(sections).map(
        ([title, rows]) =>
          rows.length > 0 && (
            <details key={title} className="design-more">
              <summary>{`${title} (${rows.length})`}</summary>
              {rows}
            </details>
          ),
      )}
      {design.flows && (
        <button type="button" className="btn framed" onClick={() => proposeFlowsIn(editor)}>
          Propose flows again
        </button>
      )}
    </section>
  )
}

function Guess({ guess, component }: { readonly guess: KindGuess; readonly component: Component }) {
  const editor = useEditor()
  const id = useId()
  const { name } = component
  const role = roleOfComponent(component)
  const choose = (chosen: ShapeRole) =>
    editor.edit({ title: `Change the kind of ${name}`, apply: (design) => setRole(design, name, chosen) })
  return (
    <div className="design-field">
      <label htmlFor={id}>{labelOf(component)}</label>
      <select
        id={id}
        className="text-input"
        aria-label={`Kind of ${labelOf(component)}`}
        value={role}
        onChange={({ target }) => choose(target.value as ShapeRole)}
      >
        {ROLES.map(([value, title]) => (
          <option key={value} value={value}>
            {title}
          </option>
        ))}
      </select>
      {role === guess.role && <p className="muted">{[guess.reason, ...guess.details].join(' · ')}</p>}
    </div>
  )
}
