// A hook that runs a failure search in dedicated workers while the component is mounted. A new request restarts the
// search.

import { useEffect, useRef, useState } from 'react'
import { requestSearch, requestSearchOptions } from '../../../lab/tools/pool/requestSearch.ts'
import type {
  SearchOptions,
  SearchProgress,
  SearchRequest,
  SearchResult,
  TargetId,
} from '../../../lab/tools/search/types.ts'
import { startSearchPool } from '../../state/searchPool.ts'
import { useWorkspace } from '../../state/workspace.ts'

export type SearchState =
  | { readonly status: 'running' | 'stopping'; readonly progress: SearchProgress | null }
  | { readonly status: 'done'; readonly result: SearchResult }
  | { readonly status: 'failed'; readonly error: string }

interface Search {
  /** Null until the first worker has replied. */
  readonly options: SearchOptions | null
  readonly state: SearchState
  /** Stops the search. A result still arrives: a summary of what was tried, or a partly shrunk failure. */
  readonly cancel: () => void
}

const STARTING: SearchState = { status: 'running', progress: null }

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
  const cancel = useRef(() => {})
  useEffect(() => {
    const { runners, end } = startSearchPool(workspace)
    const control = new AbortController()
    const { signal } = control
    let isStale = false
    let progress: SearchProgress | null = null
    const show = (state: SearchState) => isStale || setLatest({ request, state })
    const onProgress = (next: SearchProgress | null) => {
      progress = next
      show({ status: signal.aborted ? 'stopping' : 'running', progress })
    }
    cancel.current = () => {
      control.abort()
      onProgress(progress)
    }
    const search = async () => {
      const offered = await requestSearchOptions(runners[0]!, request.subject)
      const target = chooseTarget(request, offered)
      setOptions(offered)
      show({
        status: 'done',
        result: await requestSearch(runners, { ...request, target }, { signal, onProgress }),
      })
    }
    const stop = () => {
      isStale = true
      control.abort()
      end()
    }
    search()
      .catch((error: Error) => show({ status: 'failed', error: error.message }))
      .finally(stop)
    return stop
  }, [workspace, request])
  return {
    options,
    state: latest.request === request ? latest.state : STARTING,
    cancel: () => cancel.current(),
  }
}
