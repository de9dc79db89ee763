// The run's configuration: variant, rule switches, settings, seed and model description. Changing a rule or setting
// adds an intervention; changing the seed starts a new run.

import { switchLink } from '../../../document/links/stockLink.ts'
import type { RuleSwitch, SettingSpec } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { compareRule, compareSetting } from '../../actions/compare.ts'
import { uncapitalised } from '../../actions/contrast.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { useLab, useWorkspace } from '../../state/workspace.ts'
import { FindFailure } from '../find/FindFailure.tsx'
import { RuleControl, SettingControl } from '../settings/Controls.tsx'
import { CompareButton } from './CompareButton.tsx'
import { ContrastButton } from './ContrastButton.tsx'

export function RunSettings() {
  return (
    <>
      <VariantSection />
      <Rules />
      <Settings />
      <Seed />
      <ModelDescription />
    </>
  )
}

function VariantSection() {
  const { scenario, isContrast, task } = useLab()
  // The variant would give away the solution to a puzzle.
  if (scenario.contrast === null || task !== null) return null
  return (
    <section aria-labelledby="contrast-title">
      <h3 id="contrast-title">Variant</h3>
      <p className="muted">
        {isContrast
          ? `This is the variant: ${uncapitalised(scenario.contrast)}.`
          : 'The same seed, from the start.'}
      </p>
      <ContrastButton />
    </section>
  )
}

function Rules() {
  const workspace = useWorkspace()
  const { sim, task, isHanded } = useLab()
  if (sim.rules.length === 0) return null
  return (
    <section aria-labelledby="rules-title">
      <h3 id="rules-title">Leave out a rule</h3>
      <p className="muted">The protocol is unsafe from this moment on.</p>
      {sim.rules.map((rule) => (
        <div key={rule.id} className="setting comparable">
          <RuleControl rule={rule} />
          <CompareButton title={rule.title} actions={() => [compareRule(workspace, rule)]} />
          <p className="muted">
            {rule.help} {rule.paper} <RunLink rule={rule} />{' '}
            {task === null && !isHanded && <FindFailure className="plain" rule={rule} />}
          </p>
        </div>
      ))}
    </section>
  )
}

/**
 * Links to a lesson that shows what breaks when the rule is disabled. Disabling the rule is rarely enough, because the
 * failure usually needs a carefully constructed sequence of events.
 */
function RunLink({ rule }: { rule: RuleSwitch }) {
  const { sim, task, isHanded } = useLab()
  const list = useCatalogue()
  const cards = list.find((shelf) => shelf.sim.id === sim.id)?.scenarios
  const card = cards?.find(({ switches }) => switches?.includes(rule.id))
  if (card === undefined || task !== null || isHanded) return null
  return (
    <a href={switchLink(card.id, rule.id)} title={card.title} aria-label={`See it break: ${rule.title}`}>
      See&nbsp;it&nbsp;break
    </a>
  )
}

function Settings() {
  const { sim } = useLab()
  return (
    <section aria-labelledby="settings-title">
      <h3 id="settings-title">Settings</h3>
      <p className="muted">Changes apply from this moment on and are saved in the link.</p>
      {sim.settings.map((spec) => (
        <Setting key={spec.key} spec={spec} />
      ))}
    </section>
  )
}

function Setting({ spec }: { spec: SettingSpec }) {
  const workspace = useWorkspace()
  return (
    <div className="setting comparable">
      <SettingControl spec={spec} />
      <CompareButton title={spec.title} actions={() => compareSetting(workspace, spec)} />
      <p className="muted">{spec.help}</p>
    </div>
  )
}

function Seed() {
  const { lab, player } = useWorkspace()
  const { seed } = useLab()
  return (
    <section aria-labelledby="seed-title">
      <h3 id="seed-title">Seed</h3>
      <form
        className="setting line-form"
        key={seed}
        onSubmit={(event) => {
          event.preventDefault()
          const typed = String(new FormData(event.currentTarget).get('seed') ?? '').trim()
          if (typed === '' || typed === seed) return
          player.pause()
          void lab.setSeed(typed)
        }}
      >
        <input name="seed" className="text-input" aria-label="Seed" defaultValue={seed} maxLength={40} />
        <button type="submit" className="btn">
          Run this seed
        </button>
      </form>
      <p className="muted">The same seed gives the same run, event for event.</p>
    </section>
  )
}

function ModelDescription() {
  const { sim, frame } = useLab()
  const parts = [
    ['Simulated', sim.sheet.simulated],
    ['Simplified', sim.sheet.simplified],
    ['Not modelled', sim.sheet.absent],
  ] as const
  return (
    <section aria-labelledby="sheet-title">
      <h3 id="sheet-title">What this model is</h3>
      {parts.map(([title, lines]) => (
        <details key={title} className="sheet">
          <summary>{title}</summary>
          <ul>
            {lines.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </details>
      ))}
      <p className="muted">
        Fingerprint of this moment <span className="data">{frame.fingerprint}</span>, after{' '}
        {milliseconds(frame.atUs)} ms
      </p>
    </section>
  )
}
