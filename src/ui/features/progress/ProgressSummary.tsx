// Summarizes the progress stored in this browser, with buttons to save, load and erase it.

import { useRef, useState } from 'react'
import { fileText } from '../../../document/links/fileText.ts'
import { download } from '../../actions/files.ts'
import { useStore } from '../../base/store.ts'
import { countOf, type Outcome } from '../../state/progress/progress.ts'
import { progressStore } from '../../state/progress/storage.ts'
import {
  erase,
  erasedStore,
  importProgressFile,
  undoErase,
  writeProgressFile,
} from '../../state/study/progressFile.ts'
import { discardDamaged, studyStore } from '../../state/study/storage.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { OUTCOME_LABELS, OutcomeMark } from './OutcomeMark.tsx'
import { useProgress } from './useProgress.ts'
import './progress.css'

/** More than browsers let a page store. An answer takes about 130 bytes. */
const MAX_BYTES = 10_000_000
const OUTCOMES: readonly Outcome[] = ['right', 'wrong', 'played']

/** `hasCounts` adds the legend of the marks that the course puts on lessons. */
export function ProgressSummary({ hasCounts = true }: { readonly hasCounts?: boolean }) {
  const workspace = useWorkspace()
  const { progress, isKept: isProgressKept } = useStore(progressStore)
  const { study, isKept: isStudyKept, damaged } = useStore(studyStore)
  const { erased } = useStore(erasedStore)
  const { stories, tasks = [] } = useProgress()
  const isAny = countOf(progress) + tasks.length + study.log.length > 0 || study.plan !== null
  const [status, setStatus] = useState('')
  const save = () =>
    download(
      workspace,
      'netsplit-progress.json',
      new Blob([writeProgressFile()], { type: 'application/json' }),
    )
  return (
    <div className="kept">
      {damaged !== null && <DamagedRecord text={damaged} />}
      {isAny && hasCounts && <Counts outcomes={Object.values(stories)} />}
      {isAny && !(isProgressKept && isStudyKept) && (
        <p className="soft">This browser does not keep your progress. Save it as a file before you leave.</p>
      )}
      <p className="kept-acts">
        {isAny && (
          <button type="button" className="btn" onClick={save}>
            Save progress
          </button>
        )}
        <LoadProgressButton say={setStatus} />
        {isAny && (
          <button type="button" className="btn" onClick={erase}>
            Erase
          </button>
        )}
        {erased !== null && (
          <button type="button" className="btn" onClick={undoErase}>
            Undo erase
          </button>
        )}
      </p>
      <p role="status" className="soft">
        {status}
      </p>
    </div>
  )
}

function DamagedRecord({ text }: { readonly text: string }) {
  const workspace = useWorkspace()
  const save = () =>
    download(workspace, 'netsplit-damaged-study.txt', new Blob([text], { type: 'text/plain' }))
  return (
    <p className="kept-damaged" role="alert">
      Your study record could not be read in full, so a copy was set aside.
      <button type="button" className="btn framed" onClick={save}>
        Download the copy
      </button>
      <button type="button" className="btn" onClick={discardDamaged}>
        Discard it
      </button>
    </p>
  )
}

/** Shows the count of each outcome, which doubles as a legend for the icons. */
function Counts({ outcomes }: { outcomes: readonly Outcome[] }) {
  return (
    <ul>
      {OUTCOMES.map((outcome) => ({ outcome, n: outcomes.filter((each) => each === outcome).length }))
        .filter(({ n }) => n > 0)
        .map(({ outcome, n }) => (
          <li key={outcome} className="soft">
            <OutcomeMark outcome={outcome} isSaid /> {n} {OUTCOME_LABELS[outcome]}
          </li>
        ))}
    </ul>
  )
}

function LoadProgressButton({ say }: { say: (status: string) => void }) {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <button type="button" className="btn" onClick={() => input.current?.click()}>
        Load progress
      </button>
      <input
        ref={input}
        type="file"
        accept=".json,application/json"
        aria-label="Saved progress"
        hidden
        onChange={({ target }) => {
          void loadFile(target.files?.[0]).then(say)
          // Reset the input so that the same file can be chosen again.
          target.value = ''
        }}
      />
    </>
  )
}

/** Imports a progress file. Returns a sentence that says what happened. */
async function loadFile(file: File | undefined): Promise<string> {
  if (file === undefined) return ''
  const bytes = file.size > MAX_BYTES ? new ArrayBuffer(0) : await file.arrayBuffer()
  const text = fileText(new Uint8Array(bytes))
  return (text.ok && importProgressFile(file.name, text.value)) || `${file.name} is not saved progress.`
}
