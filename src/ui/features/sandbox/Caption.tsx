// The caption below the stage, or below each side of a comparison: the latest key event.

import { createContext, type ReactNode, use } from 'react'
import { type Account, isAction, listLines } from '../../../lab/explain/account/picture.ts'
import { toSentence } from '../../../lab/explain/account/sentences.ts'
import type { Frame } from '../../../lab/run/frame.ts'
import { formatSeconds } from '../../base/format.ts'
import { labelProse } from '../../state/nodeLabels.ts'
import { usePlaying } from '../../state/player.ts'
import { frameOfSide } from '../../state/sides.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

interface Props {
  readonly account: Pick<Account, 'actions' | 'leadUp' | 'otherHarms' | 'reruns'>
  readonly isCompared?: boolean
  readonly onWhy?: () => void
}

export function Caption({ account, isCompared = false, onWhy }: Props) {
  const { lab, player } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  const stop = useLabPart((state) => (isPlaying ? null : findEventHere(frameOfSide(state, isCompared))))
  const lines = listLines(account)
  const row = useLabPart(
    (state) => lines.findLast((line) => line.row <= frameOfSide(state, isCompared).row)?.row,
  )
  const here = lines.filter((line) => line.row === row)
  const news = here.filter((line) => isAction(line) || line.topic !== 'status').slice(-2)
  const isLine = stop === null || stop.row === row || stop.landmark === null
  const text = isLine
    ? news.map((line) => toSentence(line.text)).join(' ')
    : toSentence(labelProse(lab.getState(), stop.text))
  const atUs = isLine ? news.at(-1)?.atUs : stop.atUs
  const isCount = isLine && news.some((line) => !isAction(line) && (line.count ?? 0) > 1)
  const canAskWhy = stop !== null && stop.kind !== 'intervention' && (!isLine || stop.row === row)
  return (
    <div className="stage-caption">
      <p aria-live={isPlaying ? 'off' : 'polite'}>
        {atUs !== undefined && <time>{`${isCount ? 'since ' : ''}${formatSeconds(atUs)}`}</time>} {text}
      </p>
      {onWhy && canAskWhy && (
        <button type="button" className="text-button" onClick={onWhy}>
          Why?
        </button>
      )}
    </div>
  )
}

function findEventHere({ now, atUs }: Frame): Frame['now'] {
  return now?.atUs === atUs ? now : null
}

/** The accounts of both sides. They change several times per second, which should render only their captions. */
export const SideAccounts = createContext<readonly [Account, Account] | null>(null)

export function SideCaption({ isCompared }: { readonly isCompared: boolean }): ReactNode {
  const accounts = use(SideAccounts)
  return accounts && <Caption account={accounts[isCompared ? 1 : 0]} isCompared={isCompared} />
}
