// Decides who calls whom. People draw responses, data flow and subscriptions with the same arrow as a call.

import { note } from '../../kit/topology/grammar.ts'
import { orientConsumers } from './consumers.ts'
import {
  CAPTURES,
  calleesOf,
  callersOf,
  createLink,
  createPart,
  findOpposite,
  findReached,
  type Graph,
  isActive,
  isData,
  isProxy,
  isQueue,
  isStore,
  isTelemetry,
  isUsers,
  type Link,
  linksFrom,
  linksTo,
  measureDepths,
  type Part,
  PUSH,
  reverse,
  setMode,
} from './graph.ts'
import { mention, nameOf, shorten } from './wording.ts'

const RESPONSE =
  /^(?:\d+\W+)?(?:res|resp|responses?|reply|returns?|results?|ack|200|(?:cache )?hit)\b|\bresponse$/i
const CALLBACK = /webhook|callback/i
const CHANGES = /\bcdc\b|debezium|binlog|\bwal\b|change|trigger|stream|event|notif|\betl\b|backup|snapshot/i
const NO_WAIT = /\basync|fire.and.forget|write.behind|^(?:metrics|logs|traces|telemetry)$/i
const OBSERVES = /scrape|metrics|monitor/i
const ON_FAILURE =
  /^(?:retr(?:y|ies)|requeue|on (?:failure|error)|fail(?:over|ed|ure)|fall ?back|disaster)\b/i
const CONTROL = /^(?:(?:auto.?)?deploys?|git push|provisions?|configures?|health ?checks?)\b/i

type Rule = (link: Link, graph: Graph) => void

/** Runs once roles are guessed from appearance alone, because the direction of its arrows is evidence for what a shape is. */
export function applyDirections({ links }: Graph): void {
  // Where nothing has an arrowhead, solid lines are how the author draws calls.
  const hasArrows = links.some(({ heads }) => heads > 0)
  for (const link of links) {
    // A database calls nobody, so a line to one has only one possible direction.
    const isImplied = !hasArrows || isStore(link.from) !== isStore(link.to)
    if (link.heads === 0 && (link.isDotted || !isImplied))
      setMode(link, 'ignored', 'A line without a direction carries no traffic')
  }
}

/** Points two-way links away from users and toward data, so that the order of their ends is no evidence for a kind. */
export function orientByTier(graph: Graph): void {
  const twoWay = graph.links.filter((each) => isActive(each) && each.heads !== 1)
  const listNeighbors = (part: Part) => [...calleesOf(graph, part), ...callersOf(graph, part)]
  // A "Customer" with a database is a service.
  const hasData = (part: Part) => listNeighbors(part).some(isStore)
  for (const link of twoWay) {
    const { from, to } = link
    if (tierOf(from) > tierOf(to) && (isData(from) || !isUsers(to) || !hasData(to))) reverse(link, '')
  }
  // A frontend that touches only a proxy is its client, unless users reach the frontend that way.
  const reached = findReached(graph)
  const isClient = (part: Part) =>
    part.meaning === 'frontend' && !reached.has(part) && listNeighbors(part).length === 1
  const hasBackend = (part: Part) => listNeighbors(part).some(({ meaning }) => meaning !== 'frontend')
  for (const link of twoWay)
    if (isProxy(link.from) && hasBackend(link.from) && isClient(link.to)) reverse(link, '')
}

export function interpretArrows(graph: Graph): void {
  const apply = (rule: Rule) => {
    for (const link of graph.links) if (isActive(link) && !link.isExact) rule(link, graph)
  }
  for (const link of graph.links.filter(isActive)) {
    if (link.from.exported && link.to.exported)
      Object.assign(link, {
        mode: link.isDotted ? 'async' : 'sync',
        reason: link.isDotted ? 'Drawn dotted' : '',
        isExact: true,
      })
    ignoreImpossible(link)
  }
  apply(ignoreByLabel)
  const depths = measureFromClients(graph)
  apply((link) => orientTwoWay(link, depths))
  apply((link) => markWebhook(link, graph, depths))
  apply((link) => ignoreResponse(link, graph, depths))
  followDataFlow(graph)
  apply(readPush)
  apply(addDelivery)
  addDevices(graph)
  apply(orientTelemetry)
  orientConsumers(graph)
  for (const rule of [addSubscription, callFromBrowser, orientRead, ignoreCallback, chooseMode]) apply(rule)
}

function ignoreImpossible(link: Link): void {
  const { from, to } = link
  if (from.role === 'note' || to.role === 'note') setMode(link, 'ignored', 'One end is a note')
  else if (from === to) setMode(link, 'ignored', 'Work inside a component is part of its service time')
  else if (link.mode === 'async' && isUsers(from)) setMode(link, 'sync', 'Users always wait for a response')
}

function ignoreByLabel(link: Link, graph: Graph): void {
  const isAlternative = linksFrom(graph, link.from).length > 1 && !isData(link.to)
  if (isAlternative && ON_FAILURE.test(link.label) && (isQueue(link.to) || !/^retr/i.test(link.label)))
    setMode(link, 'ignored', 'It is taken only after a failure, and here every request would take it')
  if (CONTROL.test(link.label)) setMode(link, 'ignored', 'It carries no requests')
}

/** Distances along the arrows that can be requests. Data is a dead end, or a shared database would be a shortcut. */
function measureFromClients(graph: Graph): Map<Part, number> {
  const roots = graph.parts.filter(
    (part) => linksTo(graph, part).length === 0 && linksFrom(graph, part).length > 0 && !isData(part),
  )
  const starts = [graph.parts.filter(isUsers), roots, graph.parts.filter(isProxy).slice(0, 1)].find(
    ({ length }) => length > 0,
  )
  const listNext = (part: Part) => [
    ...calleesOf(graph, part),
    ...linksTo(graph, part)
      .filter(({ heads }) => heads !== 1)
      .map(({ from }) => from),
  ]
  return measureDepths(starts ?? [], (part) => (isData(part) || isTelemetry(part) ? [] : listNext(part)))
}

function tierOf(part: Part): number {
  return isUsers(part) ? 0 : isStore(part) ? 3 : isData(part) || part.role === 'provider' ? 2 : 1
}

function pointsBack({ from, to }: Link, depths: ReadonlyMap<Part, number>): boolean {
  if (tierOf(from) !== tierOf(to)) return tierOf(from) > tierOf(to)
  return (depths.get(from) ?? Infinity) > (depths.get(to) ?? Infinity)
}

function orientTwoWay(link: Link, depths: ReadonlyMap<Part, number>): void {
  if (link.heads === 1) return
  link.reason = `${link.heads === 0 ? 'No arrowhead' : 'Two arrowheads'}, so the end nearer to the users calls`
  if (pointsBack(link, depths)) reverse(link, link.reason)
}

function markWebhook(link: Link, graph: Graph, depths: ReadonlyMap<Part, number>): void {
  const { from, to, label } = link
  const isCall =
    CALLBACK.test(label) && ![from, to].some((end) => isUsers(end) || isData(end) || isQueue(end))
  if (isCall && pointsBack(link, depths) && findReached(graph, [to]).has(from))
    setMode(link, 'async', 'It is a callback, which arrives as a separate request')
}

function ignoreResponse(link: Link, graph: Graph, depths: ReadonlyMap<Part, number>): void {
  const opposite = findOpposite(graph, link)
  if (opposite === undefined || isQueue(link.from) || isQueue(link.to)) return
  if ([link, opposite].some((each) => isCallback(each) || isLabeledPush(each))) return
  // A function that a bucket triggers also reads from that bucket, which is not a response.
  const isTrigger = ({ from, to }: Link) =>
    isStore(from) &&
    !isUsers(to) &&
    linksTo(graph, to).length === 1 &&
    linksTo(graph, from).length > 1 &&
    !depths.has(to)
  if (isTrigger(link) || isTrigger(opposite)) return
  const score = (each: Link) =>
    8 * Number(isUsers(each.to)) +
    4 * Number(RESPONSE.test(each.label)) +
    2 * Number(pointsBack(each, depths)) +
    Number(each.isDotted)
  const response = score(link) > score(opposite) ? link : opposite
  if (!response.isExact) setMode(response, 'ignored', 'It is the response to the opposite arrow')
}

/** Some diagrams point from the data to the users. Requests travel the other way. */
function followDataFlow(graph: Graph): void {
  const hasSenders = graph.parts.some((part) => isUsers(part) && linksFrom(graph, part).length > 0)
  const readers = new Set(graph.parts.filter((part) => isUsers(part) && linksFrom(graph, part).length === 0))
  for (const reader of readers)
    for (const link of linksTo(graph, reader)) {
      const { from } = link
      const isPushed =
        isLabeledPush(link) ||
        (hasSenders &&
          isUsers(reader) &&
          !isProxy(from) &&
          ![from, reader].some(({ meaning }) => meaning === 'frontend'))
      if (link.isExact || link.isReversed || isPushed || isQueue(from) || isUsers(from) || isTelemetry(from))
        continue
      reverse(link, 'It shows data flowing to the users, who request it')
      const isRelay = isProxy(from) || from.meaning === 'frontend'
      if (isRelay && linksFrom(graph, from).every(({ isDotted }) => isDotted)) readers.add(from)
    }
}

function isLabeledPush({ from, to, label, heads }: Link): boolean {
  return (
    (isUsers(to) || (to.meaning === 'frontend' && !isUsers(from) && !isProxy(from))) &&
    heads === 1 &&
    PUSH.test(label) &&
    !RESPONSE.test(label)
  )
}

/** An arrow to users is a response if they are waiting for its sender, and otherwise a push. */
function readPush(link: Link, graph: Graph): void {
  const { from, to } = link
  // A push to a frontend reaches the people who use it.
  const viewers = callersOf(graph, to).find(isUsers)
  if (viewers && !isUsers(to) && isLabeledPush(link)) link.to = viewers
  if (!isUsers(to)) return
  const awaited = measureDepths([to], (part) => (isQueue(part) ? [] : calleesOf(graph, part)))
  const isPush =
    isLabeledPush(link) ||
    isQueue(from) ||
    PUSH.test(from.label) ||
    (!awaited.has(from) && linksTo(graph, from).length > 0)
  if (from.role === 'cdn' && !findOpposite(graph, link)) reverse(link, 'Users request content from a CDN')
  else if (/\b(?:get|post|fetch|read|download)\b/i.test(link.label))
    reverse(link, 'The label names a request')
  else if (isUsers(from) || isTelemetry(from)) setMode(link, 'ignored', 'It carries no requests')
  else if (isPush && !RESPONSE.test(link.label) && (!isData(from) || isLabeledPush(link)))
    setMode(link, 'async', 'It is a push to the users’ devices')
  else setMode(link, 'ignored', 'It is read as a response. Choose Async if it is a push')
}

/** A gateway subscribes to a broker for its clients, so its arrow back to them carries pushes as well as responses. */
function addDelivery({ from: users, to, heads }: Link, graph: Graph): void {
  if (!isUsers(users) || !(isProxy(to) || PUSH.test(to.label)) || calleesOf(graph, to).some(isUsers)) return
  const broker = linksTo(graph, to).find((link) => isQueue(link.from))?.from
  const isTwoWay = heads === 2 || graph.links.some((link) => link.from === to && link.to === users)
  if (broker === undefined || !isTwoWay) return
  graph.links.push(createLink(to, users))
  graph.notices.push(note(`${mention(to)} pushes the messages from ${mention(broker)} to ${mention(users)}.`))
}

/** Users take no calls, so pushes go to a component that stands for their devices. */
function addDevices(graph: Graph): void {
  for (const users of graph.parts.filter((part) => isUsers(part) && linksTo(graph, part).length > 0)) {
    if (linksFrom(graph, users).length === 0) {
      Object.assign(users, {
        role: 'client-devices',
        reason: 'Users who only receive pushes',
        isCertain: false,
      })
      continue
    }
    const label = `${shorten(nameOf(users.label), 40)} devices`
    const devices = createPart(
      { id: `devices of ${users.id}`, label, shape: 'box', ...(users.bounds && { bounds: users.bounds }) },
      'client-devices',
    )
    graph.parts = [...graph.parts, devices]
    for (const link of linksTo(graph, users)) link.to = devices
  }
}

function orientTelemetry(link: Link, graph: Graph): void {
  const { from, to } = link
  if (isTelemetry(from) && isTelemetry(to)) {
    if (/grafana|kibana|dashboard/i.test(from.label) && linksTo(graph, from).length === 0)
      reverse(link, 'A dashboard receives telemetry')
    return
  }
  const isObserved = OBSERVES.test(link.label) || linksTo(graph, to).some((other) => !isTelemetry(other.from))
  const isCalled = linksTo(graph, from).some(
    (other) => !other.isReversed && (isProxy(other.from) || isUsers(other.from)) && !other.isDotted,
  )
  if (isTelemetry(from) && isObserved && !isCalled)
    reverse(link, 'Telemetry flows from the component that is monitored')
  if (!isTelemetry(link.to)) return
  const isExporter =
    link.isReversed ||
    link.isDotted ||
    OBSERVES.test(link.label) ||
    /prometheus|cloudwatch/i.test(link.to.label)
  const isShipped = isData(link.from) && linksTo(graph, link.from).some((other) => isTelemetry(other.from))
  if ((isData(link.from) && !isShipped) || (isQueue(link.from) && isExporter))
    setMode(link, 'ignored', 'Monitoring of databases, caches and queues is not simulated')
}

/** Services with two-way arrows to a broker that nothing else reads exchange messages with each other. */
function addSubscription(link: Link, graph: Graph): void {
  const { from, to, heads } = link
  if (heads === 1 || !isQueue(to) || from.role !== 'service' || findOpposite(graph, link)) return
  if (linksTo(graph, to).length < 2 || linksFrom(graph, to).some((other) => !findOpposite(graph, other)))
    return
  link.isMutual = true
  link.reason = 'A two-way link with a broker: it publishes and consumes'
}

function callFromBrowser(link: Link, graph: Graph): void {
  const { from, to } = link
  if (from.role !== 'object-store' || !(to.role === 'gateway' || to.role === 'balancer')) return
  const users = graph.parts.find((part) => isUsers(part) && findReached(graph, [part]).has(from))
  if (users === undefined || linksTo(graph, to).length > 1) return
  Object.assign(link, { from: users, reason: 'A static site makes its calls from the browser' })
}

function orientRead(link: Link, graph: Graph): void {
  const { from, to, label } = link
  if (isStore(to) && CAPTURES.test(from.label) && linksTo(graph, from).length === 0)
    return reverse(link, 'It follows the database’s changes')
  const isFetched =
    from.role === 'provider' && /\bAPIs?\b/.test(from.label) && linksTo(graph, from).length === 0
  if (isFetched && to.role === 'service' && !CALLBACK.test(`${label} ${to.label}`))
    return reverse(link, 'It shows data being read, so the reader calls')
  if (!isData(from) || isData(to) || isQueue(to) || isTelemetry(to) || to.role === 'client-devices') return
  if (isStore(from) && (CHANGES.test(label) || CAPTURES.test(to.label)) && !isProxy(to)) return
  const hasOtherWork = linksTo(graph, to).some((other) => !isData(other.from))
  const isBehindCache = linksFrom(graph, to).some(
    (call) => call.to.role === 'cache' && findReached(graph, [call.to]).get(from) === 1,
  )
  if (isBehindCache && hasOtherWork) return setMode(link, 'ignored', 'It is a response')
  const isWritten = linksTo(graph, from).some(({ isReversed, heads }) => !isReversed || heads !== 1)
  const isReader = to.role === 'cdn' || to.meaning === 'frontend' || /\bread|quer/i.test(label)
  if (!/miss/i.test(label) && (hasOtherWork || !isWritten || isReader))
    reverse(link, 'It shows data being read, so the reader calls')
}

/** An arrow that may close a cycle, because its label or our own export says that nobody waits for it. */
export function isCallback({ mode, label, isExact }: Link): boolean {
  return mode === 'async' && (isExact || CALLBACK.test(label))
}

function ignoreCallback(link: Link, graph: Graph): void {
  const isReturn = RESPONSE.test(link.label) && link.to.role !== 'provider'
  if (isCallback(link)) return
  if (isReturn && !isQueue(link.from) && !isQueue(link.to) && findReached(graph, [link.to]).has(link.from))
    setMode(link, 'ignored', 'It is a response')
}

function chooseMode(link: Link, graph: Graph): void {
  const reason = explainAsync(link, graph)
  if (reason !== null) setMode(link, 'async', link.isReversed ? link.reason : reason)
  else if (link.isDotted && !isQueue(link.from)) link.reason ||= 'Dotted, but the caller needs the response'
}

function explainAsync({ from, to, label, isDotted }: Link, graph: Graph): string | null {
  if (isQueue(from) || isUsers(from)) return null
  if (to.role === 'client-devices') return 'It is a push to the users’ devices'
  if (isStore(from)) return 'Change data capture: writes are passed on after they commit'
  const isRoute =
    isProxy(from) &&
    linksFrom(graph, from).every((other) => (isTelemetry(to) ? isTelemetry(other.to) : other.isDotted))
  if (isRoute || (isProxy(from) && !isTelemetry(to) && /^\/|route/i.test(label))) return null
  if (isTelemetry(to)) return 'Users do not wait for telemetry'
  if (
    NO_WAIT.test(label) ||
    (to.meaning === 'worker' && /queue|background|celery/i.test(`${label} ${to.label}`))
  )
    return 'The label says that the caller does not wait'
  const needsResponse =
    ['cache', 'cdn', 'balancer'].includes(from.role) ||
    to.role === 'cache' ||
    isMainDatabase(from, to, graph) ||
    /\b(?:read|quer|miss|sync\b|lookup|verif|validat|auth)/i.test(label)
  const isHouseStyle = graph.links.length > 2 && graph.links.every((other) => other.isDotted)
  return isDotted && !isHouseStyle && !needsResponse ? 'Drawn dotted' : null
}

/** Dots mark a side effect only beside a database that the service does wait for. */
function isMainDatabase(service: Part, store: Part, graph: Graph): boolean {
  const isRival = (other: Part) => other !== store && (other.role === 'store' || other.role === store.role)
  return (
    service.role === 'service' &&
    isStore(store) &&
    linksFrom(graph, service).every(({ to, isDotted }) => isDotted || !isRival(to))
  )
}

export function ignoreDuplicates(graph: Graph): void {
  for (const link of graph.links.filter(isActive)) {
    ignoreImpossible(link)
    if (!isActive(link)) continue
    const same = linksFrom(graph, link.from).filter(({ to }) => to === link.to)
    const kept = same.find(({ isExact }) => isExact) ?? same.find(({ mode }) => mode === 'sync') ?? same[0]!
    if (kept === link) continue
    // The labels decide whether reads, writes or both use the connection.
    if (kept.label !== link.label) kept.label = `${kept.label} / ${link.label}`
    setMode(link, 'ignored', 'Another arrow already makes this connection')
  }
}
