// The size limit of the built page.

import { expect, test } from '@playwright/test'
import { sizesOf } from '../bench/bundle.bench.ts'

test('the first load is below 400 kB of gzipped JavaScript', { tag: '@main' }, () => {
  const [firstLoad] = sizesOf(process.env.PAGE_FOLDER!)
  expect(Number.parseFloat(firstLoad!.value)).toBeLessThan(400)
})
