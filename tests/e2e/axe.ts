// Runs axe on a page. It is injected once, and reports only violations, because listing passes takes most of its time.

import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import type axe from 'axe-core'

const SOURCE = readFileSync('node_modules/axe-core/axe.min.js', 'utf8')

/**
 * The rule for WCAG 2.5.3 takes all the text in a control as its label. In a figure, most of that text is live data, which
 * the accessible name spells out in words or omits, as it does timers.
 */
const FIGURE_PARTS = '.card, .board-card, .flow-server, .flow-wire'
const CONFIGURATION = { rules: [{ id: 'label-content-name-mismatch', selector: `:not(${FIGURE_PARTS})` }] }

interface Scope {
  /** Without this, all rules. */
  readonly rules?: readonly string[] | undefined
  readonly within?: string | undefined
}

export async function findings(page: Page, { rules, within }: Scope = {}): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window)))
    await page.evaluate(`${SOURCE}\n;axe.configure(${JSON.stringify(CONFIGURATION)})`)
  const { violations } = await page.evaluate(
    ([part, runOnly]) =>
      (window as unknown as { axe: typeof axe }).axe.run(part ?? document, {
        resultTypes: ['violations'],
        ...(runOnly !== undefined && { runOnly: [...runOnly] }),
      }),
    [within, rules] as const,
  )
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map(({ target, failureSummary }) => `${id}: ${help}\n  ${target.join(' ')}\n  ${failureSummary}`),
  )
}
