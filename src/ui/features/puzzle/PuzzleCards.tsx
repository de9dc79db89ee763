// Links to puzzles, each with the user's result.

import { Check, Star } from 'lucide-react'
import { PUZZLES, type PuzzleCard } from '../../../catalog/puzzles.ts'
import { useProgress } from '../progress/useProgress.ts'
import { linkTo, statusOf } from './campaign.ts'
import './campaign.css'

export function PuzzleCards({ cards }: { readonly cards: readonly PuzzleCard[] }) {
  const progress = useProgress()
  return (
    <ol className="puzzle-cards">
      {cards.map((card) => {
        const status = statusOf(card, progress)
        return (
          <li key={card.id}>
            <a href={linkTo(card)} data-status={status}>
              <span className="puzzle-number">
                {status === 'open' && PUZZLES.indexOf(card) + 1}
                {status === 'solved' && <Check size={20} role="img" aria-label="Solved:" />}
                {status === 'par' && <Star size={20} role="img" aria-label="Solved at par:" />}
              </span>
              <b>{card.title}</b>
              <span className="soft">{`${card.isManual ? 'Move by move' : 'Real time'}, par ${card.par}`}</span>
            </a>
          </li>
        )
      })}
    </ol>
  )
}
