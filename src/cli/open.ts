// `netsplit open`: serves the built page on the loopback interface and opens it in the browser.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, extname, join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { SYSTEMS } from '../app/systems.ts'
import { writeLink } from '../document/links/link.ts'
import { quoted } from '../kit/util/result.ts'
import { BadInput } from './badInput.ts'
import { type CodeFile, withCodeFile } from './codeInput.ts'
import { printLine } from './output.ts'
import { documentFrom } from './source.ts'

export interface OpenOptions {
  readonly code?: CodeFile
  readonly port: string
  readonly browser: boolean
}

/**
 * The directory of the built web app. The relative path is the same whether this runs from source or from the Node
 * build.
 */
const PAGE = join(dirname(fileURLToPath(import.meta.url)), '../../dist/page')
const HOST = '127.0.0.1'
/** The service worker embeds the page and the hashed name of every asset, so its text identifies a build. */
const BUILD_FILE = 'offline.js'
const PROBE_TIMEOUT_MS = 3_000
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.woff2': 'font/woff2',
  '.woff': 'font/woff',
  '.svg': 'image/svg+xml',
}

/**
 * Serves the page until interrupted, unless this build is already served on the port. `source` is a scenario, a link, a
 * saved run or a design file.
 */
export async function open(source: string | undefined, options: OpenOptions): Promise<number> {
  if (source === undefined && options.code)
    throw new BadInput('--code needs an exercise, such as code/broadcast')
  const fragment = source === undefined ? '' : await fragmentOf(source, options)
  if (!existsSync(join(PAGE, BUILD_FILE)))
    throw new BadInput('the page is not built yet: run “npm run build”')
  const port = portFrom(options.port)
  const server = await startServer(port)
  if (server === null) await requireSameBuild(port)
  const address = `http://${HOST}:${server ? (server.address() as AddressInfo).port : port}/${fragment}`
  printLine(server ? `Netsplit is at ${address}\nPress Ctrl-C to stop.` : `Netsplit is already at ${address}`)
  if (options.browser) showInBrowser(address)
  if (server !== null) await serveUntilInterrupted(server)
  return 0
}

async function fragmentOf(source: string, { code }: OpenOptions): Promise<string> {
  const document = await documentFrom(source)
  const link = await writeLink(code ? withCodeFile(document, code) : document, SYSTEMS.loaded())
  return link.slice(link.indexOf('#'))
}

function portFrom(text: string): number {
  const port = Number(text)
  if (!/^\d+$/.test(text) || port > 65_535)
    throw new BadInput(`--port ${quoted(text)}: it must be a number from 0 to 65535`)
  return port
}

/** Returns null if the port is in use. */
async function startServer(port: number): Promise<Server | null> {
  const server = createServer(serveRequest).listen(port, HOST)
  try {
    await once(server, 'listening')
    return server
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === 'EADDRINUSE') return null
    throw new BadInput(`--port ${port}: ${message}`)
  }
}

async function serveUntilInterrupted(server: Server): Promise<void> {
  await once(process, 'SIGINT')
  server.close()
  server.closeAllConnections()
}

/** Throws unless the port serves this build. Moving to a free port would hide the user's saved work. */
async function requireSameBuild(port: number): Promise<void> {
  const origin = `http://${HOST}:${port}`
  const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS)
  const served = await fetch(`${origin}/${BUILD_FILE}`, { signal, redirect: 'error' })
    .then((response) => response.text())
    .catch(() => '')
  if (served === (await readFile(join(PAGE, BUILD_FILE), 'utf8'))) return
  const problem = served.includes('<title>Netsplit')
    ? `A different build of Netsplit is running on port ${port}. Stop that one first.`
    : `Another program is using port ${port}.`
  throw new BadInput(
    `${problem}\nSaved work belongs to the address ${origin}. --port chooses another address, which has its own saved work.`,
  )
}

async function serveRequest({ url = '/', method }: IncomingMessage, response: ServerResponse): Promise<void> {
  // The address outlives a build, so the browser must not reuse an earlier build's files.
  response.setHeader('cache-control', 'no-cache')
  const file = method === 'GET' || method === 'HEAD' ? fileAt(url) : null
  const body = file === null ? null : await readFile(file).catch(() => null)
  if (file === null || body === null) response.writeHead(404).end('Not found.')
  else
    response.writeHead(200, { 'content-type': TYPES[extname(file)] ?? 'application/octet-stream' }).end(body)
}

/** The path for a request URL, or null if the URL is malformed or leads outside the web app's directory. */
function fileAt(url: string): string | null {
  try {
    const path = decodeURIComponent(new URL(url, `http://${HOST}`).pathname)
    const file = join(PAGE, path.endsWith('/') ? `${path}index.html` : path)
    return file.startsWith(PAGE + sep) ? file : null
  } catch {
    return null
  }
}

/** Opens the default browser. Errors are ignored, because the address has already been printed. */
function showInBrowser(address: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open', address]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '""', address.replaceAll('&', '^&')]
        : ['xdg-open', address]
  const child = spawn(command!, args, { stdio: 'ignore', detached: true })
  child.on('error', () => {})
  child.unref()
}
