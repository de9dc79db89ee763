// The root component: routing, the global keyboard handler, dialogs and menus.

import { useEffect, useRef } from 'react'
import { I18nProvider } from 'react-aria-components'
import { ThingMenu } from '../actions/Menus.tsx'
import { useFadingNotice } from '../actions/Notice.tsx'
import { useKeys } from '../actions/useKeys.ts'
import { usePrefetchedOffers } from '../actions/usePrefetchedOffers.ts'
import { Boundary } from '../base/Boundary.tsx'
import { lazyView, prefetchWhenIdle, useHasIdled } from '../base/lazy.ts'
import { useStore } from '../base/store.ts'
import { Dialogs } from '../features/dialogs/Dialogs.tsx'
import { Home } from '../features/home/Home.tsx'
import { reviews } from '../state/code/trust.ts'
import { useAddress } from '../state/hooks/useAddress.ts'
import { fetchCatalogue } from '../state/hooks/useCatalogue.ts'
import { usePlaying } from '../state/player.ts'
import { presentationStore } from '../state/presentation/talk.ts'
import { isHome as isHomeRoute, type Route, routeStore } from '../state/route.ts'
import { useOpenRecord } from '../state/work/autosave.ts'
import { loadMyWork } from '../state/work/myWork.ts'
import { useLabPart, useWorkspace, type Workspace, WorkspaceContext } from '../state/workspace.ts'
import { ImportHost } from './ImportHost.tsx'
import { LabPage } from './LabPage.tsx'
import { Loading } from './Loading.tsx'
import { Printed } from './Printed.tsx'
import { Trouble } from './Trouble.tsx'

const Waiting = () => <Loading text="Loading the page…" />
const Gallery = lazyView(async () => (await import('../features/gallery/Gallery.tsx')).Gallery, Waiting)
const Campaign = lazyView(async () => (await import('../features/puzzle/Campaign.tsx')).Campaign, Waiting)
const Practice = lazyView(async () => (await import('../features/practice/Practice.tsx')).Practice, Waiting)
const MyWork = lazyView(async () => (await import('../features/work/MyWork.tsx')).MyWork, Waiting)
const Glossary = lazyView(async () => (await import('../features/glossary/Glossary.tsx')).Glossary, Waiting)
const AudiencePage = lazyView(async () => (await import('./pages/AudiencePage.tsx')).AudiencePage, Waiting)
const ReplayPage = lazyView(async () => (await import('./pages/ReplayPage.tsx')).ReplayPage, Waiting)
const DiagnosePage = lazyView(
  async () => (await import('../features/diagnose/DiagnosePage.tsx')).DiagnosePage,
  Waiting,
)
const InterviewPage = lazyView(
  async () => (await import('../features/interview/InterviewPage.tsx')).InterviewPage,
  Waiting,
)
const ReviewPage = lazyView(async () => (await import('./pages/ReviewPage.tsx')).ReviewPage, Waiting)
const SetListPage = lazyView(async () => (await import('./pages/SetListPage.tsx')).SetListPage, Waiting)
const ReviewDialog = lazyView(async () => (await import('../features/code/ReviewDialog.tsx')).ReviewDialog)

/** The UI is in English, so widgets use en-US for text, digits and direction regardless of the browser's locale. */
export function App({ workspace }: { workspace: Workspace }) {
  const { route, key } = useStore(routeStore)
  const [review] = useStore(reviews).pending
  return (
    <I18nProvider locale="en-US">
      <WorkspaceContext value={workspace}>
        <Boundary what="the page">
          {route === null ? <Loading /> : <Routed route={route} entry={key} />}
          {review && <ReviewDialog review={review} />}
        </Boundary>
      </WorkspaceContext>
    </I18nProvider>
  )
}

/**
 * Renders the page for the current route. The audience window, incidents and questions omit the lab's shortcuts, menus and
 * dialogs. A replay page renders those itself.
 */
function Routed({ route, entry }: { route: Route; entry: string }) {
  const workspace = useWorkspace()
  const scenarioTitle = useLabPart((state) => state.scenario.title)
  const title = useOpenRecord()?.title ?? scenarioTitle
  const isSpeaker = useStore(presentationStore).talk !== null
  const isHome = isHomeRoute(route)
  useEffect(() => {
    if (route.page === 'gallery' || route.page === 'glossary') fetchCatalogue(workspace)
  }, [workspace, route.page])
  useEffect(() => {
    // Distinct titles let a presenter pick the right window for screen sharing.
    const lab = isHome ? '' : `${isSpeaker ? 'Speaker · ' : ''}${title} · `
    const own = {
      lab,
      set: lab,
      design: lab,
      work: 'My work · ',
      glossary: 'Glossary · ',
      gallery: 'Lessons · ',
      practice: 'Practice · ',
      puzzles: 'Puzzles · ',
      audience: 'Audience · ',
      replay: 'Replay · ',
      interview: 'Mock interview · ',
      diagnose: 'Diagnose an incident · ',
      review: 'Questions · ',
    }
    document.title = `${own[route.page]}Netsplit`
  }, [route.page, title, isSpeaker, isHome])
  if (route.page === 'audience') return <AudiencePage talk={route.talk} />
  return (
    <>
      {route.page === 'replay' ? (
        <ReplayPage key={entry} query={route.query} />
      ) : route.page === 'diagnose' ? (
        <DiagnosePage key={entry} path={route.path} />
      ) : route.page === 'review' ? (
        <ReviewPage key={entry} path={route.path} />
      ) : (
        <Page route={route} isHome={isHome} />
      )}
      <ImportHost />
    </>
  )
}

function Page({ route, isHome }: { route: Route; isHome: boolean }) {
  const workspace = useWorkspace()
  const status = useLabPart((state) => state.status)
  const isLab = route.page === 'lab' && !isHome
  useKeys(workspace)
  return (
    <>
      {route.page === 'gallery' ? (
        <Gallery system={route.system} />
      ) : route.page === 'glossary' ? (
        <Glossary named={route.term} />
      ) : route.page === 'practice' ? (
        <Practice section={route.section} />
      ) : route.page === 'puzzles' ? (
        <Campaign chapter={route.chapter} />
      ) : route.page === 'work' ? (
        <MyWork />
      ) : route.page === 'interview' ? (
        <InterviewPage key={route.path} path={route.path} />
      ) : route.page === 'set' ? (
        <SetListPage route={route} />
      ) : status === 'loading' ? (
        <Loading />
      ) : isHome ? (
        <Home alert={<Trouble />} />
      ) : (
        <LabPage />
      )}
      <ThingMenu />
      <Dialogs />
      {isLab && <Printed />}
      <BackgroundEffects isLab={isLab} />
    </>
  )
}

/**
 * Runs the hooks that react to every change in the lab's state. They are in a separate component so that their updates
 * do not re-render the page.
 */
function BackgroundEffects({ isLab }: { isLab: boolean }) {
  const workspace = useWorkspace()
  useAddress(workspace, isLab)
  usePrefetchedOffers()
  usePrefetch(workspace)
  useSetAsideNotice(workspace)
  useFadingNotice()
  return null
}

/** Prefetching must not compete with the first run for bandwidth, or with playback for CPU. */
function usePrefetch(workspace: Workspace): void {
  const isShown = useLabPart(({ status }) => status === 'ready')
  const { isPlaying } = usePlaying(workspace.player)
  const isDue = !useHasIdled() && isShown && !isPlaying
  useEffect(
    () =>
      isDue
        ? prefetchWhenIdle(() => {
            fetchCatalogue(workspace)
            void loadMyWork()
          })
        : undefined,
    [workspace, isDue],
  )
}

/** Shows a notice when a branch is evicted from the visible list to make room for a new branch. */
function useSetAsideNotice({ view }: Workspace): void {
  const scenario = useLabPart((state) => state.scenario)
  const aside = useLabPart((state) => state.aside)
  const known = useRef({ scenario, aside })
  useEffect(() => {
    const before = known.current
    known.current = { scenario, aside }
    // Show no eviction notice when the scenario changes. A different scenario has its own session, and that session's
    // branches were evicted earlier.
    if (before.scenario !== scenario) return
    const one = aside.find(({ id }) => before.aside.every((other) => other.id !== id))
    const where = 'Find it in the branch menu, under “Rename, remove or compare…”'
    if (one !== undefined) view.set({ notice: `“${one.name}” was set aside to make room. ${where}` })
  }, [view, scenario, aside])
}
