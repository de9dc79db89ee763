// The requirements and workload of a challenge. This is the only part of the brief that a candidate sees.

import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import { useChallenge } from './useChallenge.ts'
import './challenge.css'

export function List({ items }: { readonly items: readonly string[] }) {
  return (
    <ul className="challenge-list">
      {items.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  )
}

export function Requirements({ brief }: { readonly brief: ChallengeBrief }) {
  return (
    <>
      <h2>Requirements</h2>
      <List items={brief.requirements.map(({ text }) => text)} />
      <h3>Workload</h3>
      <List items={[...brief.workload, ...(brief.slice === null ? [] : [brief.slice])]} />
    </>
  )
}

export function AudienceRequirements() {
  const brief = useChallenge()
  return (
    brief && (
      <section className="audience-asks challenge-brief" aria-label="Requirements">
        <Requirements brief={brief} />
      </section>
    )
  )
}
