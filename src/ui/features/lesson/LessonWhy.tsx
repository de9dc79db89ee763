// The answer to "Why?": the events that led to this step, in the order they happened.

import { useChain } from '../../state/hooks/useChain.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { WhyNot } from '../panels/WhyNot.tsx'

const MAX_CAUSES = 5

export function LessonWhy() {
  const withLabels = useNodeLabels()
  const chain = useChain().lines.filter(({ kind }, i) => i === 0 || kind !== 'boot')
  // Omit the middle of a long causal chain, but keep the root cause: the fault or request that started the chain.
  const causes = chain
    .filter(({ isEvidence }, i) => isEvidence || i < MAX_CAUSES - 1 || i === chain.length - 1)
    .reverse()
  return (
    <section className="lesson-causes" aria-labelledby="why-title">
      <h2 id="why-title">What led to this</h2>
      <ol>
        {causes.map(({ row, text, also, isEvidence }, i) => (
          <li key={row}>
            {withLabels([text, ...(isEvidence || i === causes.length - 1 ? also : [])].join('. '))}.
          </li>
        ))}
      </ol>
      <WhyNot />
    </section>
  )
}
