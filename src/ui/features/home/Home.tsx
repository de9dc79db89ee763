// The front page: what Netsplit is, a Raft cluster to break, the learner's day, and the course.

import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import { Notice } from '../../actions/Notice.tsx'
import { lazyView } from '../../base/lazy.ts'
import { PageBar } from '../header/PageBar.tsx'
import { StageView } from '../stage/StageView.tsx'
import { Demo } from './Demo.tsx'
import './home.css'

const Course = lazyView(async () => (await import('../course/Course.tsx')).Course)
const HomeDay = lazyView(async () => (await import('../study/HomeDay.tsx')).HomeDay)
const PairLinks = lazyView(async () => (await import('./PairLinks.tsx')).PairLinks)

export function Home({ alert }: { alert: React.ReactNode }) {
  return (
    <div className="home">
      <PageBar />
      <main>
        <div className="home-pitch">
          <h1>Learn distributed systems by breaking them.</h1>
          <Demo>
            <a className="btn framed" href={PRACTICE_LINK}>
              Prepare for an interview
            </a>
          </Demo>
          <nav className="home-pairs" aria-label="Side by side">
            <PairLinks />
          </nav>
          {alert}
        </div>
        <div className="home-stage">
          <StageView />
        </div>
        <div className="home-course">
          <HomeDay />
          <Course />
        </div>
      </main>
      <Notice />
    </div>
  )
}
