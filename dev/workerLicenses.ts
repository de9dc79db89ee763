// Completes the page's license file. Vite bundles workers separately, and omits the libraries that only they use.

import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath, type Plugin } from 'vite'

export const LICENSE_FILE = 'third-party-licenses.md'
const folders = new Set<string>()

/** A plugin for the workers' builds. */
export const collectLibraries: Plugin = {
  name: 'collect-libraries',
  renderChunk(_, { moduleIds }) {
    for (const id of moduleIds) {
      const folder = /^[^\0]*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(normalizePath(id))?.[0]
      if (folder !== undefined) folders.add(folder)
    }
  },
}

export const appendLicenses: Plugin = {
  name: 'append-licenses',
  writeBundle({ dir }, bundle) {
    const listed = bundle[LICENSE_FILE]
    if (listed?.type !== 'asset') return
    for (const folder of [...folders].sort()) {
      const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
      const heading = `## ${name} - ${version} (${license})`
      const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each))
      const text = file === undefined ? '' : readFileSync(join(folder, file), 'utf8').trim()
      if (!String(listed.source).includes(heading))
        appendFileSync(join(dir!, LICENSE_FILE), `\n${heading}\n\n${text}\n`)
    }
  },
}
