// Links and saved runs as they were written, out of what mail programs, chats and address fields make of them. What nobody
// has touched stays as it is: only signs are taken away that no link is written with.

/** The text of a saved run, a link, or the name of a scenario. */
export function asWritten(text: string): string {
  const trimmed = text.replace(/^\uFEFF/, '').trim()
  if (trimmed.startsWith('{') || !/[#?]|%23/.test(trimmed)) return trimmed
  const line = onOneLine(fromMail(trimmed)).replace(/&(?:amp;|#38;)+/g, '&')
  return withoutTraces(decoded(alone(line.replaceAll('&gt;', '>').replaceAll('&lt;', '<'))))
}

/** Mail that is "quoted-printable" breaks lines behind a "=", and writes every other "=" as "=3D". */
function fromMail(text: string): string {
  const values = text.match(/[?&][\w;]+=(?:3D)?/g) ?? []
  const isEncoded = values.length > 1 && values.every((each) => each.endsWith('=3D'))
  return isEncoded ? text.replace(/=(3D|\r?\n)?/g, (_, code) => (code === '3D' ? '=' : '')) : text
}

/** A link that was broken goes on in lines of one word each, which may be marked as a quotation. */
function onOneLine(text: string): string {
  const lines = text.split('\n').map((line) => line.replace(/^[>|\s]+/, '').trimEnd())
  const first = lines.findIndex((line) => /#|%23/.test(line))
  const [begin = '', ...rest] = lines.slice(Math.max(0, first))
  const end = rest.findIndex((line) => line === '' || line.includes(' '))
  return rest
    .slice(0, end < 0 ? undefined : end)
    .reduce((link, line) => (isWhole(link) ? link : link + line), begin)
}

/** The version is written last. */
function isWhole(link: string): boolean {
  return /[?&]v=\d+\W*$/.test(link)
}

/** Without the signs that a sentence, a letter or a page sets around an address. */
function alone(line: string): string {
  const at = line.indexOf('#') + 1
  const link = cutAtDelimiter(line.slice(at))
  const bare = link.replace(/[.,;:!?)\]}'’»*]+$/, '')
  return line.slice(0, at) + withClosingBrackets(bare, link.slice(bare.length))
}

const DELIMITER = /["<>“”`|]/
const LINE_PARAMETER = /([?&]line=)([^&]*)/
/** Design syntax that contains delimiters: arrows, Mermaid edge labels and quoted Mermaid node labels. */
const DESIGN_SYNTAX = /[-=]>(?: ?\|[^|]*\|)?|<[-=]+>?|[[({]["“][^"“”]*["”]/g

/** Cuts at the first delimiter, unless it belongs to an unencoded design such as `line=users->api`. */
function cutAtDelimiter(fragment: string): string {
  const masked = fragment.replace(
    LINE_PARAMETER,
    (_, key: string, design: string) =>
      key + design.replace(DESIGN_SYNTAX, (syntax) => '_'.repeat(syntax.length)),
  )
  const end = masked.search(DELIMITER)
  return end < 0 ? fragment : fragment.slice(0, end)
}

const OPENING: Readonly<Record<string, string>> = { ')': '(', ']': '[', '}': '{' }

/** A link that was typed by hand can end in a bracket of its own: "line=users -> db(raft)". */
function withClosingBrackets(link: string, rest: string): string {
  const closing = rest.charAt(0)
  const opening = OPENING[closing]
  const isOpen = opening !== undefined && link.split(opening).length > link.split(closing).length
  return isOpen ? withClosingBrackets(link + closing, rest.slice(1)) : link
}

/** Some programs encode the "#", or all that follows it, and some do so twice. */
function decoded(link: string): string {
  const isEncoded = !link.includes('#') || /#%(?:25)*2F/i.test(link)
  if (!isEncoded || !link.includes('%')) return link
  try {
    return decoded(decodeURIComponent(link))
  } catch {
    return link
  }
}

/** Parts in which no text of a person stands. */
const PACKED = /([?&](?:dice|t|e|f|w|x|v)=)([^&]*)/g
/** What an address field leaves of a break and a quotation mark. */
const TRACES = /%3E|%7C|%20|[>|\s]/gi

function withoutTraces(link: string): string {
  return link.replace(PACKED, (_, name: string, value: string) => name + value.replace(TRACES, ''))
}
