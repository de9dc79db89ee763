// Without a network: a page that was opened once goes on, and opens again. Nor does it miss its own parts when another
// version is on the server, which the next load shows.

import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from '@playwright/test'
import { answer } from './host.ts'
import { closeDialog, expect, inspect, openLab, ready, test, visitor, watch } from './page.ts'

/** A host of the built page, until something else is put there. */
function serve(): Promise<{ server: Server; put: (page: string) => void }> {
  let other: string | null = null
  const server = createServer(({ url = '/' }, response) => {
    if (other === null) answer(response, process.env.PAGE_FOLDER!, url)
    else response.writeHead(url === '/' ? 200 : 404, { 'content-type': 'text/html' }).end(other)
  })
  const put = (page: string) => {
    other = page
  }
  return new Promise((settle) => server.listen(0, '127.0.0.1', () => settle({ server, put })))
}

/** Opens what is loaded only when it is asked for, on the page and in its worker. */
async function useAll(page: Page): Promise<void> {
  await inspect(page, 'Messages')
  for (const tab of await page.getByRole('tablist', { name: 'Inspect' }).getByRole('tab').all())
    await tab.click()
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByRole('dialog')).toBeVisible()
  await closeDialog(page)
  const sizes = await page.evaluate(async () => {
    const { load, seek, scenarios, export: save } = window.netsplit
    const firsts = new Map((await scenarios()).map((id) => [id.split('/')[0], id]))
    const found: number[] = []
    for (const id of firsts.values()) {
      await load(id)
      await seek('end')
      found.push((await save('shiviz')).text.length)
    }
    return found
  })
  expect(Math.min(...sizes)).toBeGreaterThan(100)
  await expect(page.getByRole('alert')).toHaveCount(0)
}

test('an open page goes on without its server, and opens again', async ({ browser }) => {
  const { server, put } = await serve()
  const page = await visitor(browser, {
    serviceWorkers: 'allow',
    baseURL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  })
  const problems = watch(page)
  await openLab(page)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)

  put('<title>The next version</title><link rel="icon" href="data:,">')
  await useAll(page)
  await page.reload()
  await expect(page).toHaveTitle('The next version')

  server.close()
  server.closeAllConnections()
  await page.reload()
  await ready(page)
  await useAll(page)
  expect(problems).toEqual([])
  await page.context().close()
})
