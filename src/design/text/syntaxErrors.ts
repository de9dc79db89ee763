// Explains a syntax error. The parser only knows where it got stuck, so common mistakes are recognized here.

import { insertAt, quote, replaceWith, type TextProblem } from './problem.ts'
import { descendantsOf, type TextNode } from './syntax.ts'

/** The first pattern that matches at the error explains it. */
const MISTAKES: readonly (readonly [pattern: RegExp, correction: string, advice: string])[] = [
  [/[“”„‘']([^“”’'"]*)[“”’']/g, '"$1"', 'Use straight double quotes'],
  [/-\.+->|~~+>/g, '~>', 'An asynchronous arrow is written ~>'],
  [/--+>|=+>|[–—]>|- >|->>|→/g, '->', 'An arrow is written ->'],
  [/([\w-]+ ?= ?[1-9]\d{0,2}),(\d{3})(?:,(\d{3}))?(?![\d%])/g, '$1$2$3', 'Write numbers without commas'],
  [/([\w-]+ ?= ?\d+),(\d[\w%/]*)/g, '$1.$2', 'Use a decimal point'],
  [/(\d[\d.]*k?) +(?:req\/s|rps|qps)/g, '$1/s', 'A rate ends in /s'],
  [/(\d[\d.]*) +((?:us|ms|s|min|h|d|\/s)\b|%)/g, '$1$2', 'Write the unit without a space'],
  [/(?:\bx|×) ?(\d+)\b/g, '* $1', 'A count starts with *'],
  [/\(([\w-]+=[^()]*)\)/g, '[$1]', 'Options go in square brackets'],
  [/\bflow ([^\s"]+ [^"{]+) from\b/g, 'flow "$1" from', 'Put a name with spaces in quotes'],
  [/\b(load|rate|event|object) (balancer|limiter|log|store)\b/g, '$1-$2', 'Join words with a hyphen'],
]
const OPTION_MISTAKES: typeof MISTAKES = [
  [/([\w-]+=[^\s,]+) +([\w-]+=[^\s,\]]*)/g, '$1, $2', 'Separate options with commas'],
  [/([a-z][\w-]*)(?:: *| +(?=\d))([\w.%/-]+)/gi, '$1=$2', 'An option is written name=value'],
  [/(\d[\w.%/]*) +([a-z][\w-]*)/gi, '$2=$1', 'An option is written name=value'],
  [/([a-z]+) ([a-z]+)/gi, '$1-$2', 'Join words with a hyphen'],
]
const GROUP_MISTAKES: typeof MISTAKES = [
  [/([\w.-]+) ?[,&] ?([\w.-]+)/g, '$1 + $2', 'Join parallel calls with +'],
]

const EXAMPLES: readonly (readonly [line: RegExp, advice: string])[] = [
  [/^\s*flow\b/, 'Write a flow as: flow browse from users [rate=100/s] { users -> api }'],
  [/^\s*note\b/, 'Write a note as: note "Text" @ 400,20'],
  [/^\s*(?:group|zone|region)\b/, 'Write a group as: group "Backend" { api, db } @ 0,0 size 400,200'],
  [/^\s*distance\b/, 'Write a distance as: distance eu us 40ms'],
  [/^\s*sample\b/, 'Write a sample as: sample 1:100'],
  [/^\s*slice\b/, 'Write a slice as: slice 1:10'],
  [/[<>]/, 'Write a connection as: api -> db [timeout=200ms]'],
  [/^/, 'Declare a component on its own line, outside any flow, as: api: service "Label" * 2 [workers=8]'],
]
const CLOSERS: Readonly<Record<string, string>> = { '[': ']', '(': ')', '{': '}' }
/** The patterns only see this many characters on each side of the error, which bounds their backtracking. */
const CONTEXT_LENGTH = 300

/** Only the first syntax error is reported, because later ones often follow from it. */
export function findSyntaxError(text: string, root: TextNode): TextProblem | null {
  const at = descendantsOf(root, 'Error')[0]?.from
  if (at === undefined) return null
  const before = text
    .slice(Math.max(0, at - CONTEXT_LENGTH), at)
    .split(/[\r\n]/)
    .at(-1)!
  const after = text.slice(at, at + CONTEXT_LENGTH).split(/[\r\n]/)[0]!
  return findUnclosed(text, at) ?? findMistake(before, after, at) ?? describeUnexpected(before, after, at)
}

function findUnclosed(text: string, at: number): TextProblem | null {
  const open: number[] = []
  for (const { 0: token, 1: closer, index } of text.matchAll(
    /"(?:[^"\\\r\n]|\\.)*("?)|(?:#|\/\/).*|[[\](){}]/g,
  )) {
    const to = index + token.length
    if (closer === '' && index <= at) {
      const fixes = [insertAt(to, '"', 'Add "')]
      return {
        from: index,
        to,
        message: `${quote(token)} has no closing quote. Add " on the same line`,
        fixes,
      }
    }
    if (token in CLOSERS) open.push(index)
    else if (token === CLOSERS[text[open.at(-1) ?? -1] ?? '']) open.pop()
  }
  const from = open.findLast((index) => index < at)
  if (from === undefined) return null
  const closer = CLOSERS[text[from]!]!
  const body = closer === '}' ? /^.*(?:\r?\n[ \t].*)*/ : /^(?:[^\r\n#@{}]*[^\s#@{}])/
  const end = from + body.exec(text.slice(from))![0].length
  const fixes = [insertAt(end, closer === '}' ? '\n}' : closer, `Add ${closer}`)]
  return { from, to: from + 1, message: `${quote(text[from]!)} is never closed. Add ${quote(closer)}`, fixes }
}

function findMistake(before: string, after: string, at: number): TextProblem | null {
  const local = /\[[^\]]*$/.test(before) ? OPTION_MISTAKES : /> *\([^)]*$/.test(before) ? GROUP_MISTAKES : []
  for (const [pattern, correction, advice] of [...MISTAKES, ...local])
    for (const { 0: found, index } of (before + after).matchAll(pattern)) {
      const from = at - before.length + index
      const span = { from, to: from + found.length }
      if (at < from - 1 || at > span.to) continue
      const fixed = found.replace(pattern, correction)
      return {
        ...span,
        message: `${advice}: change ${quote(found)} to ${quote(fixed)}`,
        fixes: [replaceWith(span, fixed)],
      }
    }
  return null
}

function describeUnexpected(before: string, after: string, at: number): TextProblem {
  const advice = /\[[^\]]*$/.test(before)
    ? 'Write options as: [name=value, name=value]'
    : EXAMPLES.find(([line]) => line.test(before + after))![1]
  const next = /[\p{L}\p{N}_>~-]+|\S/u.exec(after)
  const word = next?.[0] ?? before.trim()
  const from = next ? at + next.index : at - before.trimStart().length
  const problem = next ? `Unexpected ${quote(word)}` : `${quote(word)} is incomplete`
  return { from, to: from + word.length, message: `${problem}. ${advice}`, fixes: [] }
}
