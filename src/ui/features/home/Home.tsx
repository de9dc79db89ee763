// The front page: what Netsplit is, a Raft cluster to break, and the main topics.

import { CHALLENGES_LINK } from '../../../document/links/stockLink.ts'
import { Notice } from '../../actions/Notice.tsx'
import { lazyView } from '../../base/lazy.ts'
import { PageBar } from '../header/PageBar.tsx'
import { StageView } from '../stage/StageView.tsx'
import { Demo } from './Demo.tsx'
import './home.css'

const FeaturedTopics = lazyView(async () => (await import('./FeaturedTopics.tsx')).FeaturedTopics)

export function Home({ alert }: { alert: React.ReactNode }) {
  return (
    <div className="home">
      <PageBar />
      <main>
        <div className="home-pitch">
          <h1>Learn distributed systems by breaking them.</h1>
          <Demo />
          <p className="home-challenges">
            You can also <a href={CHALLENGES_LINK}>design a system and get it graded</a>, or{' '}
            <a href="#/diagnose">diagnose an incident</a>
          </p>
          {alert}
        </div>
        <div className="home-stage">
          <StageView />
        </div>
        <nav className="home-topics" aria-label="Topics">
          <FeaturedTopics />
        </nav>
      </main>
      <Notice />
    </div>
  )
}
