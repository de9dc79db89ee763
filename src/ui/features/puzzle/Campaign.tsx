// The page that lists the puzzles, with the user's progress.

import { ArrowRight } from 'lucide-react'
import { CHAPTERS } from '../../../catalog/course.ts'
import { PUZZLES } from '../../../catalog/puzzles.ts'
import { Notice } from '../../actions/Notice.tsx'
import { useScrollToHeading } from '../../state/hooks/useScrollToHeading.ts'
import { PageBar } from '../header/PageBar.tsx'
import { useProgress } from '../progress/useProgress.ts'
import { linkTo, statusOf } from './campaign.ts'
import { PuzzleCards } from './PuzzleCards.tsx'

const SECTIONS = [...new Set(PUZZLES.map(({ chapter }) => chapter))].map((title) => ({
  title,
  id: `puzzles-${CHAPTERS.findIndex((chapter) => chapter.title === title) + 1}`,
}))

export function Campaign({ chapter }: { readonly chapter: string | null }) {
  const progress = useProgress()
  const open = PUZZLES.filter((card) => statusOf(card, progress) === 'open')
  const solved = PUZZLES.length - open.length
  useScrollToHeading(chapter === null ? null : `puzzles-${chapter}`, true)
  return (
    <div className="campaign">
      <PageBar section="Practice" />
      <main>
        <header>
          <h1>Puzzles</h1>
          <p className="soft">
            {solved === 0
              ? 'You are the network. Break the protocol, then fix it.'
              : `${solved} of ${PUZZLES.length} solved`}
          </p>
          {open[0] && (
            <a className="primary" href={linkTo(open[0])}>
              {solved === 0 ? 'Start' : `Continue · ${open[0].title}`} <ArrowRight size={18} aria-hidden />
            </a>
          )}
        </header>
        {SECTIONS.map(({ title, id }) => (
          <section key={id} aria-labelledby={id}>
            <h2 id={id} tabIndex={-1}>
              {title}
            </h2>
            <PuzzleCards cards={PUZZLES.filter((card) => card.chapter === title)} />
          </section>
        ))}
      </main>
      <Notice />
    </div>
  )
}
