// The "Diagnose an incident" page. It shows the symptoms and monitoring data of a run with one hidden cause.

import { ChevronDown } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { SANDBOXES } from '../../../catalog/index.ts'
import type { Incident, IncidentId, Pointer } from '../../../lab/tools/diagnose/incident.ts'
import { requestIncident } from '../../../lab/tools/pool/requestSearch.ts'
import { action } from '../../actions/action.ts'
import { ActionsButton } from '../../actions/Menus.tsx'
import { CannotOpen, Simulating } from '../../base/ExerciseMessage.tsx'
import { createStore, useStore } from '../../base/store.ts'
import { useFocusIfLost } from '../../base/useFocusIfLost.ts'
import { useEntryState } from '../../state/history/entry.ts'
import { goTo } from '../../state/history/goTo.ts'
import { startSearchPool } from '../../state/searchPool.ts'
import { logActivity } from '../../state/study/storage.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { PageBar } from '../header/PageBar.tsx'
import { ANY_SYSTEM, incidentLink, nextSeed, parseIncidentAddress, resolveSystem } from './address.ts'
import { Debrief } from './Debrief.tsx'
import { Monitoring } from './Monitoring.tsx'
import { Question } from './Question.tsx'
import './diagnose.css'

const SYSTEMS = SANDBOXES.map(({ system }) => system)
const MENU = [{ system: ANY_SYSTEM, title: 'Any system' }, ...SANDBOXES]

/** Stored outside the component, so that returning from the replay does not simulate the incident again. */
const latest = createStore({ incident: null as Incident | null })

const drawSeed = () => String(1 + Math.floor(Math.random() * 99_999))

function listSystems() {
  return MENU.map(({ system, title }) =>
    action({ id: system, title, group: 'Page', run: () => goTo(incidentLink(system, drawSeed())) }),
  )
}

/** The incident diagnosis page. `path` is the part of the URL after `#/diagnose`. */
export function DiagnosePage({ path }: { readonly path: string }) {
  const { player } = useWorkspace()
  const address = parseIncidentAddress(path, SYSTEMS)
  const { system, seed } = address.ok ? address.value : { system: null, seed: null }
  const title = MENU.find((each) => each.system === system)?.title ?? 'Choose a system'
  useEffect(() => player.pause(), [player])
  useEffect(() => {
    if (system === null || seed !== null) return
    // Put the seed in the URL so that the link identifies this incident. `replaceState` keeps the Back button working.
    history.replaceState(null, '', `${location.href.split('#')[0]}${incidentLink(system, drawSeed())}`)
    dispatchEvent(new HashChangeEvent('hashchange'))
  }, [system, seed])
  return (
    <div className="incident">
      <PageBar section="Practice">
        <ActionsButton label={`System: ${title}`} className="btn incident-system" actions={listSystems}>
          <span>{title}</span> <ChevronDown size={14} aria-hidden />
        </ActionsButton>
      </PageBar>
      {!address.ok && <Problem text={address.error} link="#/diagnose" />}
      {address.ok &&
        (seed === null ? (
          <Simulating noun="incident" />
        ) : (
          <Loader key={path} {...address.value} seed={seed} />
        ))}
    </div>
  )
}

function Loader({ system: chosen, seed, version }: IncidentId) {
  const system = resolveSystem(chosen, seed)
  const nextLink = incidentLink(chosen, nextSeed(seed))
  const workspace = useWorkspace()
  const { incident } = useStore(latest)
  const [error, setError] = useState<string | null>(null)
  const isLoaded = incident?.system === system && incident.seed === seed && incident.version === version
  useEffect(() => {
    if (isLoaded) return
    const { runners, end } = startSearchPool(workspace, 1)
    let isStale = false
    requestIncident(runners[0]!, system, seed, version).then(
      (next) => isStale || latest.set({ incident: next }),
      ({ message }: Error) => isStale || setError(message),
    )
    return () => {
      isStale = true
      end()
    }
  }, [workspace, system, seed, version, isLoaded])
  if (error !== null) return <Problem text={error} link={nextLink} />
  return isLoaded ? <Puzzle incident={incident} nextLink={nextLink} /> : <Simulating noun="incident" />
}

interface PuzzleProps {
  readonly incident: Incident
  readonly nextLink: string
}

function Puzzle({ incident, nextLink }: PuzzleProps) {
  const [choice, setChoice] = useEntryState<string | null>('choice', null)
  const { symptoms, evidence, components, solution, seed, background } = incident
  const [pointer, setPointer] = useState<Pointer | null>(null)
  const heading = useRef<HTMLHeadingElement>(null)
  useFocusIfLost(heading)
  const answer = (chosen: string): void => {
    logActivity({ kind: 'incident', id: incident.system, seed, isCorrect: chosen === solution.choice })
    setChoice(chosen)
  }
  return (
    <main className="incident-body">
      <div className="incident-brief">
        <h1 ref={heading} tabIndex={-1}>
          Diagnose an incident
        </h1>
        <p className="soft">{`Incident ${seed} had one trigger. Users reported:`}</p>
        <ul aria-label="Symptoms">
          {symptoms.map((symptom) => (
            <li key={symptom}>{symptom}</li>
          ))}
        </ul>
      </div>
      <Monitoring
        background={background}
        pointer={pointer}
        evidence={evidence}
        solution={choice === null ? null : solution}
      />
      {choice === null ? (
        <Question components={components} onAnswer={answer} />
      ) : (
        <Debrief
          nextLink={nextLink}
          onShow={(shown) => setPointer({ ...shown })}
          incident={incident}
          choice={choice}
        />
      )}
    </main>
  )
}

function Problem({ text, link }: { readonly text: string; readonly link: string }) {
  return (
    <CannotOpen noun="incident" error={text}>
      <a href={link}>Open another incident</a>
    </CannotOpen>
  )
}
