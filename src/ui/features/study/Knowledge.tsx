// One meter per chapter. Each leads to questions on the chapter's weakest topic.

import { useMemo } from 'react'
import { FAMILIES } from '../../../catalog/index.ts'
import { roundLink } from '../../state/study/address.ts'
import { measureKnowledge } from './meters.ts'
import { useLearner } from './useLearner.ts'
import './study.css'

export function Knowledge() {
  const learner = useLearner()
  const chapters = useMemo(() => measureKnowledge(learner), [learner])
  return (
    <section className="knowledge" aria-labelledby="knowledge-title">
      <h2 id="knowledge-title">What you know</h2>
      <ul>
        {chapters.map(({ chapter, topics, known, isTried, weakest }) => (
          <li key={chapter.title}>
            <a
              href={roundLink({ kind: 'topic', family: weakest })}
              title={`Practice “${FAMILIES.find(({ id }) => id === weakest)!.title}”`}
            >
              {chapter.title}{' '}
              {isTried ? (
                <span className="knowledge-meter">
                  <i style={{ '--known': known / topics } as React.CSSProperties} />
                  <small>
                    {`${known} of ${topics}`}
                    <span className="vh"> topics</span>
                  </small>
                </span>
              ) : (
                <small>not tried</small>
              )}
            </a>
          </li>
        ))}
      </ul>
    </section>
  )
}
