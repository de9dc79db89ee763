// What the tests of the Code section share.

import type { Page } from '@playwright/test'
import { stockLink } from '../../src/document/links/stockLink.ts'
import { expect, labState, openLab, settled } from './page.ts'

export const editor = (page: Page) => page.getByRole('textbox', { name: 'Your code' })
export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
export const results = (page: Page) => page.locator('.code-results')
export const runningSource = (page: Page) => page.evaluate(() => window.netsplit.lab.getState().code?.source)

/** An echo server, with `statement` on line 3. */
export function echoWith(statement: string): string {
  return `export default class extends Node {\n  onEcho(request) {\n    ${statement}\n    this.reply(request, request.text)\n  }\n}`
}

export async function openExercise(page: Page, name: string) {
  await openLab(page, stockLink(`code/${name}`))
  await expect(page.locator('.code-pane .cm-content')).toBeAttached()
  return (await labState(page)).code!.exercise
}

export async function write(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(source)
}

export async function run(page: Page, source: string): Promise<void> {
  await write(page, source)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect.poll(() => runningSource(page)).toBe(source)
  await settled(page)
}

/** Opens the exercise that the user worked on last, from the navigation. */
export async function openEditor(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Practice', exact: true }).click()
  await page.getByRole('link', { name: /^Code Write/ }).click()
  await page.getByRole('link', { name: 'Open the editor' }).click()
}
