// Traces the path of one request through a design. A gateway or balancer picks one route, a service makes all of its
// calls, and a read has no side effects.

import { type Component, type Connection, type Design, labelOf } from '../design.ts'
import { isCacheKind, isQueueKind, isRouterKind } from '../kinds.ts'
import { measureDepths } from './graph.ts'
import { findTerm, type Meaning, stemOf } from './vocabulary.ts'
import { nameOf } from './wording.ts'

export type Access = 'read' | 'write'
/** Says whether only reads or only writes use a connection, or that it is a check or tracking for every request. */
export type AccessHint = (connection: Connection) => Access | 'check' | 'track' | undefined

export interface AccessHints {
  readonly labeled?: AccessHint
  /** Whether the arrow says that it changes existing data. */
  readonly overwrites?: (connection: Connection) => boolean
  /** The URL path on the arrow, if it has one. */
  readonly urlPath?: (connection: Connection) => string | undefined
}

const SIDE_EFFECT = /pay|stripe|billing|notif|mail|sms|twilio|sendgrid|\bses\b|push|audit|fan.?out|index/i
const AUTHORIZER = /authorizer|cognito|auth0|okta/i
const WRITE_SERVICE = /\b(?:writer?|publish|command|upload|ingest(?:ion)?|checkout)\b/i
const DATA_SOURCE = /\b(?:sensors?|feeds|collector|crawler|scraper|etl)\b/i
const READ_SERVICE = /\b(?:read(?:er)?|query|search|redirect)\b/i

export class Routes {
  private readonly components: ReadonlyMap<string, Component>
  private readonly calls: ReadonlyMap<string, readonly Connection[]>
  readonly meanings: ReadonlyMap<string, Meaning | undefined>
  private readonly hints: AccessHints
  /** The components that reads and writes can get to. */
  private readonly reached: Record<Access, ReadonlyMap<string, number>>
  readonly design: Design

  constructor(design: Design, hints: AccessHints = {}) {
    const { components, connections } = design
    const requests = connections.filter(({ options }) => !options.sharedLimit && !options.leaseOnly)
    this.components = new Map(components.map((each) => [each.name, each]))
    this.calls = new Map(components.map(({ name }) => [name, requests.filter(({ from }) => from === name)]))
    this.meanings = new Map(components.map(({ name }) => [name, findTerm(this.titleOf(name))?.meaning]))
    this.hints = hints
    this.design = design
    const users = components.filter(({ kind }) => kind === 'users').map(({ name }) => name)
    const reach = (access: Access) =>
      measureDepths(users, (name) =>
        this.callsOf(name).flatMap((call) => ((this.guessAccess(call) ?? access) === access ? call.to : [])),
      )
    this.reached = { read: reach('read'), write: reach('write') }
  }

  get(name: string): Component {
    return this.components.get(name)!
  }

  titleOf(name: string): string {
    return nameOf(labelOf(this.get(name)))
  }

  callsOf(name: string): readonly Connection[] {
    return this.calls.get(name)!
  }

  /** Whether the call is one of the alternatives among which its caller picks. */
  isRoute(call: Connection): boolean {
    const { from, to, isAsync, options } = call
    const { kind, product } = this.get(from)
    if (isAsync || options.optional) return false
    if (kind === 'users' || kind === 'cdn') return true
    const isRelay = () =>
      this.callsOf(from).every((each) => !this.isData(each.to) && !isQueueKind(this.get(each.to).kind))
    const isFrontend =
      kind === 'service' && ['frontend', 'users'].includes(this.meanings.get(from) ?? '') && isRelay()
    const hasBackends = () =>
      this.callsOf(from).some((each) => !this.isData(each.to) && !isQueueKind(this.get(each.to).kind))
    const isRouter = isRouterKind(kind) || (product === 'gateway' && hasBackends()) || isFrontend
    const isCheck =
      (['cache', 'limiter'].includes(this.get(to).kind) || this.get(to).product === 'redis') &&
      this.callsOf(to).every((each) => this.isData(each.to))
    const isAuthorizer =
      product === 'gateway' &&
      this.isAuthorizer(call) &&
      !this.callsOf(from).every((each) => each.isAsync || this.isAuthorizer(each))
    return isRouter && !isCheck && !isAuthorizer
  }

  private isAuthorizer(call: Connection): boolean {
    const title = this.titleOf(call.to)
    return (
      AUTHORIZER.test(title) ||
      (this.hints.labeled?.(call) === 'check' && /auth|identity|token|keycloak/i.test(title))
    )
  }

  /** Continues a path through gateways and balancers to a component that handles the request. */
  extend(path: readonly Connection[], used: ReadonlySet<Connection>): readonly Connection[] {
    const access = path.map((call) => this.accessOf(call)).find(Boolean)
    const routes = this.callsOf(path.at(-1)!.to).filter(
      (call) =>
        this.isRoute(call) &&
        (!access || this.allows(call, access)) &&
        path.every(({ from }) => from !== call.to),
    )
    const next = routes.find((call) => !used.has(call)) ?? routes[0]
    return next === undefined ? path : this.extend([...path, next], used)
  }

  /** What a step does at a database, if not what its request does. Background work records even a read, such as a click. */
  operationOf(call: Connection, writes: number, isBackground: boolean): Access | undefined {
    if (!this.isData(call.to)) return undefined
    if (this.guessAccess(call) === 'read') return writes > 0 ? 'read' : undefined
    const isRecord =
      isBackground || this.hints.labeled?.(call) === 'write' || this.hints.labeled?.(call) === 'track'
    return isRecord && writes < 1 && this.get(call.to).kind === 'store' ? 'write' : undefined
  }

  allows(call: Connection, access: Access): boolean {
    return (this.accessOf(call) ?? access) === access
  }

  /**
   * Whether one of a request's `calls` writes to an object store behind a cache that the request bypasses. Such designs
   * give each object a new name, because nothing would invalidate the old one.
   */
  isUpload(call: Connection, calls: readonly Connection[]): boolean {
    if (!this.get(call.to).options.wholeObjects || this.guessAccess(call) === 'read') return false
    if (calls.some((each) => this.hints.overwrites?.(each))) return false
    const bypassed = this.design.components
      .filter(({ name, kind }) => isCacheKind(kind) && calls.every(({ to }) => to !== name))
      .map(({ name }) => name)
    return measureDepths(bypassed, (name) => this.callsOf(name).map(({ to }) => to)).has(call.to)
  }

  isPush({ to }: Connection): boolean {
    return this.get(to).product === 'client-devices'
  }

  isData(name: string): boolean {
    return ['store', 'cache'].includes(this.get(name).kind)
  }

  /** The only requests that take a call. If none of those reach its caller, the others take it: a read can cause a write. */
  accessOf(call: Connection): Access | undefined {
    const access = this.guessAccess(call)
    return access && this.reached[access].has(call.from) ? access : undefined
  }

  private guessAccess(call: Connection): Access | undefined {
    const { from, to, isAsync, options } = call
    if (this.hints.labeled?.(call) === 'track') return undefined
    if (options.operations === 'reads') return 'read'
    if (options.operations === 'writes' || (isAsync && this.get(from).kind === 'store')) return 'write'
    if (this.meanings.get(to) === 'telemetry' || isQueueKind(this.get(from).kind)) return undefined
    if (isQueueKind(this.get(to).kind) || this.isPush(call)) return 'write'
    if (isAsync && this.meanings.get(to) === 'worker') return 'write'
    if (this.get(from).kind === 'cdn' && this.isData(to)) return 'read'
    const title = this.get(to).kind === 'service' ? this.titleOf(to) : ''
    const hint = this.get(to).kind === 'cache' ? undefined : this.hints.labeled?.(call)
    if (hint === 'read' || hint === 'write') return hint
    if (this.get(from).kind === 'users' && DATA_SOURCE.test(`${this.titleOf(from)} ${title}`)) return 'write'
    if (!this.isRoute(call)) return SIDE_EFFECT.test(title) ? 'write' : undefined
    return WRITE_SERVICE.test(title) ? 'write' : READ_SERVICE.test(title) ? 'read' : undefined
  }

  /**
   * Lists the calls of a request that starts along `path`, in the order in which they are made. Beyond the path it
   * prefers routes that are not yet `used`. Unless the user asks, it never calls a component that is waiting for it.
   */
  trace(path: readonly Connection[], access: Access, used: ReadonlySet<Connection>): Connection[] {
    const chosen = new Map<string, Connection[]>()
    const visit = (name: string, stack: readonly string[], isBackground: boolean): void => {
      const forced = path.find(({ from }) => from === name)
      const fits = (call: Connection) => call === forced || this.allows(call, access) || isBackground
      const isDetached = ({ isAsync }: Connection) => isAsync === true || isQueueKind(this.get(name).kind)
      const possible = this.callsOf(name).filter(
        (call) => (isDetached(call) || !stack.includes(call.to)) && fits(call),
      )
      const routes = possible.filter((call) => this.isRoute(call))
      const route =
        routes.find((call) => call === forced) ?? routes.find((call) => !used.has(call)) ?? routes[0]
      const calls = possible.filter((call) => !routes.includes(call) || this.isSamePool(call, route!))
      chosen.set(name, calls)
      for (const call of [...calls.filter((each) => each === forced), ...calls])
        if (!chosen.has(call.to))
          visit(call.to, isDetached(call) ? [] : [...stack, name], isBackground || isDetached(call))
    }
    const list = (name: string): Connection[] => {
      const calls = chosen.get(name) ?? []
      chosen.delete(name)
      return calls.flatMap((call) => [call, ...list(call.to)])
    }
    visit(path[0]!.from, [], false)
    return list(path[0]!.from)
  }

  /** A balancer spreads one flow over copies of a server, but routes different flows to different services. */
  private isSamePool(a: Connection, b: Connection): boolean {
    if (a === b) return true
    if (this.hints.urlPath?.(a) !== this.hints.urlPath?.(b)) return false
    if (!isRouterKind(this.get(a.from).kind) || this.get(a.to).kind !== this.get(b.to).kind) return false
    const [first, second] = [a, b].map(({ to }) => stemOf(this.titleOf(to)))
    return first === second || 'share' in a.options || 'share' in b.options
  }
}
