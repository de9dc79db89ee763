// Repairs links that mail clients, chat programs or address bars have mangled. Only characters that never occur in a
// generated link are removed, so an intact link is unchanged.

/** Cleans up pasted text, which may be a saved run, a link or a scenario name. */
export function normalizePastedText(text: string): string {
  const trimmed = text.replace(/^\uFEFF/, '').trim()
  if (trimmed.startsWith('{') || !/[#?]|%23/.test(trimmed)) return trimmed
  const line = joinWrappedLines(decodeQuotedPrintable(trimmed)).replace(/&(?:amp;|#38;)+/g, '&')
  return removeWrapArtifacts(
    undoPercentEncoding(stripTrailingPunctuation(line.replaceAll('&gt;', '>').replaceAll('&lt;', '<'))),
  )
}

/** Undoes quoted-printable encoding, which breaks lines after a "=" and writes a literal "=" as "=3D". */
function decodeQuotedPrintable(text: string): string {
  const values = text.match(/[?&][\w;]+=(?:3D)?/g) ?? []
  const isEncoded = values.length > 1 && values.every((each) => each.endsWith('=3D'))
  return isEncoded ? text.replace(/=(3D|\r?\n)?/g, (_, code) => (code === '3D' ? '=' : '')) : text
}

/** Rejoins a link that was wrapped. Continuation lines contain no spaces, and may start with a quote marker. */
function joinWrappedLines(text: string): string {
  const lines = text.split('\n').map((line) => line.replace(/^[>|\s]+/, '').trimEnd())
  const first = lines.findIndex((line) => /#|%23/.test(line))
  const [begin = '', ...rest] = lines.slice(Math.max(0, first))
  const end = rest.findIndex((line) => line === '' || line.includes(' '))
  return rest
    .slice(0, end < 0 ? undefined : end)
    .reduce((link, line) => (isWhole(link) ? link : link + line), begin)
}

/**
 * True if the link ends with the `v` parameter. That parameter is always written last, so its presence shows that the
 * link is complete.
 */
function isWhole(link: string): boolean {
  return /[?&]v=\d+\W*$/.test(link)
}

/** Strips the quotes, brackets and punctuation that follow a link in prose or markup. */
function stripTrailingPunctuation(line: string): string {
  const at = line.indexOf('#') + 1
  const link = cutAtDelimiter(line.slice(at))
  const bare = link.replace(/[.,;:!?)\]}'’»*]+$/, '')
  return line.slice(0, at) + withClosingBrackets(bare, link.slice(bare.length))
}

const DELIMITER = /["<>“”`|]/
const LINE_PARAMETER = /([?&]line=)([^&]*)/
/** Design syntax that contains delimiters: arrows, Mermaid edge labels and quoted Mermaid node labels. */
const DESIGN_SYNTAX = /[-=]>(?: ?\|[^|]*\|)?|<[-=]+>?|[[({]["“][^"“”]*["”]/g

/**
 * Truncates the fragment at the first delimiter, ignoring delimiters in unencoded design text such as
 * `line=users->api`.
 */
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

/**
 * Appends closing brackets from `rest` while the link has unmatched opening ones, as in the hand-typed "line=users ->
 * db(raft)".
 */
function withClosingBrackets(link: string, rest: string): string {
  const closing = rest.charAt(0)
  const opening = OPENING[closing]
  const isOpen = opening !== undefined && link.split(opening).length > link.split(closing).length
  return isOpen ? withClosingBrackets(link + closing, rest.slice(1)) : link
}

/** Undoes extra percent-encoding. Some programs encode the "#" or everything after it, sometimes twice. */
function undoPercentEncoding(link: string): string {
  const isEncoded = !link.includes('#') || /#%(?:25)*2F/i.test(link)
  if (!isEncoded || !link.includes('%')) return link
  try {
    return undoPercentEncoding(decodeURIComponent(link))
  } catch {
    return link
  }
}

/** Matches the parameters that never contain user text. */
const PACKED = /([?&](?:dice|t|e|f|w|x|v)=)([^&]*)/g
/** Matches the whitespace and quote markers that remain when a wrapped link is pasted into an address bar. */
const WRAP_ARTIFACTS = /%3E|%7C|%20|[>|\s]/gi

function removeWrapArtifacts(link: string): string {
  return link.replace(PACKED, (_, name: string, value: string) => name + value.replace(WRAP_ARTIFACTS, ''))
}
