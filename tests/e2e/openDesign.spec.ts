// `netsplit open` with a design file serves a page that runs the design, also as an item of a set list.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeSetList } from '../../src/ui/state/setList/setList.ts'
import { expect, ready, test } from './page.ts'

test('a design file opens from the command line, and its link opens in a set list', {
  tag: '@nightly',
}, async ({ page }) => {
  test.slow()
  const server = spawn('node', [
    'bin/netsplit.js',
    'open',
    'tests/document/testdata/shop.txt',
    '--no-browser',
    '--port=0',
  ])
  try {
    const address = new URL(/http:\S+/.exec(String(await once(server.stdout, 'data')))![0])
    const setList = await writeSetList({ title: 'Review', items: [{ title: 'Shop', link: address.hash }] })
    for (const link of [address.hash, setList]) {
      await page.goto('about:blank')
      await page.goto(new URL(link, address).href)
      await ready(page)
      await expect(page.getByText('Check out 🛒').first()).toBeVisible()
      await expect(page.getByText('<b>Stock</b>').first()).toBeVisible()
    }
  } finally {
    server.kill('SIGINT')
  }
})
