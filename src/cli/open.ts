// `netsplit open`: serves the built page on the loopback interface and opens it in the browser.

import { spawn } from 'node:child_process'
import { createReadStream, statSync } from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, extname, join, normalize, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { SYSTEMS } from '../app/systems.ts'
import { writeLink } from '../document/links/link.ts'
import { quoted } from '../kit/util/result.ts'
import { BadInput } from './badInput.ts'
import { type CodeFile, withCodeFile } from './codeInput.ts'
import { documentFrom } from './source.ts'

export interface OpenOptions {
  readonly code?: CodeFile
  readonly port?: string
  readonly browser: boolean
}

/**
 * The directory of the built web app. The relative path is the same whether this runs from source or from the Node
 * build.
 */
const PAGE = join(dirname(fileURLToPath(import.meta.url)), '../../dist/page')
const HOST = '127.0.0.1'
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.woff2': 'font/woff2',
  '.woff': 'font/woff',
  '.svg': 'image/svg+xml',
}

/** Serves the page until interrupted. `source` is a scenario, a link, a saved run or a design file. */
export async function open(source: string | undefined, options: OpenOptions): Promise<number> {
  if (source === undefined && options.code)
    throw new BadInput('--code needs an exercise, such as code/broadcast')
  if (!isFile(join(PAGE, 'index.html'))) throw new BadInput('the page is not built yet: run “npm run build”')
  const fragment = source === undefined ? '' : await fragmentOf(source, options)
  const server = createServer(serveRequest)
  const port = await startListening(server, portFrom(options.port))
  const address = `http://${HOST}:${port}/${fragment}`
  console.log(`Netsplit is at ${address}\nPress Ctrl-C to stop.`)
  if (options.browser) showInBrowser(address)
  await new Promise((ended) => process.once('SIGINT', ended))
  server.close()
  server.closeAllConnections()
  return 0
}

async function fragmentOf(source: string, { code }: OpenOptions): Promise<string> {
  const document = await documentFrom(source)
  const link = await writeLink(code ? withCodeFile(document, code) : document, SYSTEMS.loaded())
  return link.slice(link.indexOf('#'))
}

function portFrom(text: string | undefined): number {
  if (text === undefined) return 0
  const port = Number(text)
  if (!/^\d+$/.test(text) || port > 65_535)
    throw new BadInput(`--port ${quoted(text)}: it must be a number from 0 to 65535`)
  return port
}

function startListening(server: ReturnType<typeof createServer>, port: number): Promise<number> {
  return new Promise((settle, fail) => {
    server.once('error', ({ code, message }: NodeJS.ErrnoException) => {
      const why = code === 'EADDRINUSE' ? 'the port is already in use' : message
      fail(new BadInput(`--port ${port}: ${why}`))
    })
    server.listen(port, HOST, () => settle((server.address() as AddressInfo).port))
  })
}

function serveRequest({ url = '/', method }: IncomingMessage, response: ServerResponse): void {
  const file = method === 'GET' || method === 'HEAD' ? fileAt(url) : null
  if (file === null) {
    response.writeHead(404).end('Not found.')
    return
  }
  response.writeHead(200, { 'content-type': TYPES[extname(file)] ?? 'application/octet-stream' })
  if (method === 'HEAD') response.end()
  else createReadStream(file).pipe(response)
}

/** The file for a request URL, or null if the file does not exist or lies outside the web app's directory. */
function fileAt(url: string): string | null {
  try {
    const path = decodeURIComponent(new URL(url, `http://${HOST}`).pathname)
    const file = normalize(join(PAGE, path.endsWith('/') ? `${path}index.html` : path))
    return file.startsWith(PAGE + sep) && isFile(file) ? file : null
  } catch {
    return null
  }
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() ?? false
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
