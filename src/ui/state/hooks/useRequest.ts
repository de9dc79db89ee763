// The report on one request at the playhead, with the latency breakdown of all requests. During playback the report is
// polled at an interval, because each report takes the lab a few milliseconds.

import { useEffect, useState } from 'react'
import type { RequestReport, RequestSelector } from '../../../kit/pictures/requestPicture.ts'
import { usePlaying } from '../player.ts'
import { useLab, useWorkspace } from '../workspace.ts'

const POLL_INTERVAL_MS = 500

export interface ReportedRequest extends RequestReport {
  /** The simulated time of the report. */
  readonly atUs: number
}

export function useRequest(which: RequestSelector): ReportedRequest | null {
  const { lab, player } = useWorkspace()
  const { frame } = useLab()
  const { isPlaying } = usePlaying(player)
  const [report, setReport] = useState<ReportedRequest | null>(null)
  const moment = isPlaying ? null : `${frame.fingerprint} ${frame.atUs}`

  // Deliberate extra dependency: refetch when the playhead moves
  useEffect(() => {
    let isStale = false
    const ask = async () => {
      const found = await lab.request(which)
      if (!isStale) setReport(found && { ...found, atUs: lab.getState().frame.atUs })
    }
    void ask()
    const timer = isPlaying ? setInterval(ask, POLL_INTERVAL_MS) : undefined
    return () => {
      isStale = true
      clearInterval(timer)
    }
  }, [lab, which, moment, isPlaying])
  return report
}
