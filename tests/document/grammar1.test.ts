// Links and run files written before grammar 2 give the runs that they gave then. Never regenerate the test data.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import RELEASED from '../lab/testdata/grammar-1.json' with { type: 'json' }
import { inflateLinks } from './inflateLinks.ts'

test.each(RELEASED)('$what', async ({ link, file, branches }) => {
  for (const text of [link, JSON.stringify(file)]) {
    const lab = createLocalLab(SIMS)
    await lab.open(text)
    expect(lab.getState().trouble).toBeNull()
    expect(await lab.fingerprint()).toBe(file.fingerprint)
    expect(JSON.parse((await lab.export('run')).text)).toEqual(file)
    if (text !== link) continue
    expect(lab.getState().branches).toHaveLength(branches)
    expect(inflateLinks(await lab.link())).toBe(inflateLinks(link))
  }
})
