// The plainest host there is: the files of the built page as they are. Vite's own packs each of them for every visit,
// which takes a fifth as long as opening the lab. Started by itself it serves a copy of dist/page, from the folder and
// on the port that it is given.

import { cpSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.woff2': 'font/woff2',
  '.svg': 'image/svg+xml',
}

/** Answers with a file of the folder, and says whether there is one. */
export function answer(response: ServerResponse, folder: string, path: string): boolean {
  const name = path === '/' ? '/index.html' : path
  try {
    const body = readFileSync(join(folder, name))
    response.writeHead(200, { 'content-type': TYPES[extname(name)] ?? 'application/octet-stream' }).end(body)
    return true
  } catch {
    response.writeHead(404).end()
    return false
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder = '', port] = process.argv.slice(2)
  rmSync(join(folder, 'assets'), { recursive: true, force: true })
  cpSync('dist/page', folder, { recursive: true })
  createServer(({ url = '/' }, response) => {
    const { pathname } = new URL(url, 'http://localhost')
    // Each test opens the page anew: what is named by its content is fetched and compiled once for all of them.
    if (pathname.startsWith('/assets/')) response.setHeader('cache-control', 'max-age=86400, immutable')
    answer(response, folder, pathname)
  }).listen(Number(port), 'localhost')
}
