// A hook that runs a failure search in dedicated workers while the component is mounted. A new request restarts the
// search.

import { useEffect, useRef, useState } from 'react'
import { requestSearch, requestSearchOptions } from '../../../lab/tools/pool/requestSearch.ts'
import type {
  FailureFound,
  SearchOptions,
  SearchProgress,
  SearchRequest,
  SearchResult,
  TargetId,
} from '../../../lab/tools/search/types.ts'
import { finishSaferCheck, isReplayOpen, saferCheck } from '../../state/replay.ts'
import { startSearchPool } from '../../state/searchPool.ts'
import { useWorkspace, type Workspace } from '../../state/workspace.ts'

export type SearchState =
  | {
      readonly status: 'running' | 'stopping'
      readonly progress: SearchProgress | null
      /** The minimized failing run, available while the search is still verifying a safer setting. */
      readonly failure: FailureFound | null
    }
  | { readonly status: 'done'; readonly result: SearchResult; readonly isStopped: boolean }
  | { readonly status: 'failed'; readonly error: string }

interface Search {
  /** Null until the first worker has replied. */
  readonly options: SearchOptions | null
  readonly state: SearchState
  /** Stops the search. A result still arrives: a summary of what was tried, or a partly shrunk failure. */
  readonly cancel: () => void
  /** Keeps verifying the safer setting after the component unmounts, for as long as the replay of `run` stays open. */
  readonly continueInReplay: (run: string) => void
}

interface RunningSearch extends Pick<Search, 'cancel' | 'continueInReplay'> {
  /** Stops the search, unless `continueInReplay` was called to keep it running. */
  readonly release: () => void
}

const STARTING: SearchState = { status: 'running', progress: null, failure: null }

/**
 * Picks the search target. A design without stored data defaults to 'outage', because it cannot fail in any other way.
 * Returns undefined if the disabled rule should determine the target.
 */
export function chooseTarget(
  { subject, target }: SearchRequest,
  { targets }: SearchOptions,
): TargetId | undefined {
  if (target !== undefined || !('document' in subject)) return target
  const ids = targets.map(({ id }) => id)
  const measuresHarm = ids.some((id) => !['any', 'guarantee', 'outage'].includes(id))
  return measuresHarm || !ids.includes('outage') ? 'any' : 'outage'
}

export function useSearch(request: SearchRequest): Search {
  const workspace = useWorkspace()
  const [options, setOptions] = useState<SearchOptions | null>(null)
  const [latest, setLatest] = useState({ request, state: STARTING })
  const search = useRef<RunningSearch | null>(null)
  useEffect(() => {
    search.current = startSearch(workspace, request, setOptions, (state) => setLatest({ request, state }))
    return search.current.release
  }, [workspace, request])
  return {
    options,
    state: latest.request === request ? latest.state : STARTING,
    cancel: () => search.current?.cancel(),
    continueInReplay: (run) => search.current?.continueInReplay(run),
  }
}

function startSearch(
  workspace: Workspace,
  request: SearchRequest,
  onOptions: (options: SearchOptions) => void,
  onState: (state: SearchState) => void,
): RunningSearch {
  const { runners, end } = startSearchPool(workspace)
  const control = new AbortController()
  const { signal } = control
  let isOver = false
  let latest = STARTING
  let replayed: string | null = null
  const show = (state: SearchState) => {
    if (isOver) return
    latest = state
    if (replayed === null) onState(state)
    else showInReplay(replayed, state, stop)
  }
  const update = (change: { progress?: SearchProgress | null; failure?: FailureFound }) => {
    if ('progress' in latest) show({ ...latest, ...change, status: signal.aborted ? 'stopping' : 'running' })
  }
  const stopOutsideReplay = () => replayed !== null && !isReplayOpen(replayed) && stop()
  const stop = () => {
    if (!isOver && replayed !== null) saferCheck.set({ running: null })
    isOver = true
    control.abort()
    end()
    removeEventListener('hashchange', stopOutsideReplay)
  }
  const search = async () => {
    const offered = await requestSearchOptions(runners[0]!, request.subject)
    onOptions(offered)
    const result = await requestSearch(
      runners,
      { ...request, target: chooseTarget(request, offered) },
      {
        signal,
        onProgress: (progress) => update({ progress }),
        onFailure: (failure) => update({ failure, progress: null }),
      },
    )
    show({ status: 'done', result, isStopped: signal.aborted })
  }
  search()
    .catch((error: Error) => show({ status: 'failed', error: error.message }))
    .finally(stop)
  return {
    cancel() {
      control.abort()
      update({})
    },
    continueInReplay(run) {
      // The safer-setting check may have finished while the replay was being opened.
      if (latest.status === 'done') showInReplay(run, latest, stop)
      if (isOver) return
      replayed = run
      addEventListener('hashchange', stopOutsideReplay)
      update({})
    },
    release() {
      if (replayed === null) stop()
    },
  }
}

function showInReplay(run: string, state: SearchState, cancel: () => void): void {
  if (state.status === 'done' && state.result.found)
    finishSaferCheck({ run, safer: state.result.safer?.walkthrough ?? null })
  else
    saferCheck.set({
      running: state.status === 'running' ? { share: state.progress?.share ?? 0, cancel } : null,
    })
}
