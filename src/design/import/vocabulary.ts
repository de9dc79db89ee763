// The words that say what a shape is. Matching is exact, apart from case, spacing and plurals.

import { KIND_WORDS } from '../kindWords.ts'
import { PRODUCTS } from '../products/catalog.ts'
import type { ShapeRole } from './imported.ts'

/**
 * A role, or a meaning whose role depends on the arrows. A 'frontend' is users unless something calls it, and 'tooling'
 * builds or configures the system without serving requests.
 */
export type Meaning = ShapeRole | 'frontend' | 'worker' | 'telemetry' | 'tooling' | 'dns'

export interface Term {
  readonly text: string
  readonly meaning: Meaning
  readonly isProduct: boolean
  /** The term is the name's head noun. "Cache" is that in "Page cache", but not in "Cache policy". */
  readonly isHead?: boolean
}

/** These add to the words of `KIND_WORDS` and the product table, and override them. Phrases are written without spaces. */
const WORDS: Partial<Record<Meaning, string>> = {
  users: `actor person shopper buyer seller rider driver player viewer admin administrator operator guest student teacher
    patient merchant employee staff passenger creator sensor laptop desktop cli mobileapp mobileapplication clientapp
    clientapplication iosapp androidapp nativeapp desktopapp usuario usuário utilisateur benutzer cliente navegador navigateur
    developer analyst doctor owner author member recipient caller camera kiosk tablet smartphone postman curl apiconsumer
    пользователь клиент 用户 客户端 浏览器 ユーザ 利用者 ブラウザ クライアント 사용자 클라이언트`,
  frontend: `frontend ui spa pwa web website webapp webapplication frontendapp frontendapplication userinterface portal
    dashboard adminpanel storefront chromeextension browserextension react reactjs reactapp vue vuejs angular svelte nextjs nextjsapp nuxt flutter
    streamlit 前端`,
  gateway: 'gateway apigateway apigw gw apim apimanagement gatewayservice bff router waf firewall 网关',
  balancer: 'ingresscontroller mongos балансировщик 负载均衡',
  dns: 'dns route53',
  service: `engine manager controller orchestrator agent adapter module ledger servicio serviço сервис 服务 서비스`,
  worker: `worker workerservice consumer consumerservice subscriber listener processor indexer relay job cron cronjob
    scheduler timer airflow kafkaconnect kafkastream celery sidekiq flink spark debezium etl`,
  cache: 'caching кэш 缓存 キャッシュ',
  store: `replica standby slave secondary follower readmodel datalake filesystem outbox datenbank basededatos
    bancodedados volume 存储 бд 数据库 データベース 데이터베이스`,
  'object-store':
    'objectstore objectstorage blob blobstore blobstorage bucket filestorage cloudstorage storageaccount 对象存储',
  queue: 'dlq backgroundjob очередь 队列',
  log: 'eventbus eventlog commitlog topic eventstreaming',
  provider: `provider externalapi externalservice thirdparty thirdpartyapi thirdpartyservice providerapi
    paymentgateway paymentprocessor smsgateway psp bank smtp llm 外部服务 第三方`,
  telemetry: `monitoring metrics logging logs tracing traces telemetry observability alerting paging apm logshipper
    logcollector logaggregator logaggregation`,
  tooling:
    'cicd ci servicediscovery serviceregistry discoveryserver configserver configurationserver containerregistry',
  note: 'legend',
}

/** Names that a diagram uses for tools around the system. Consul and Prometheus can also be its databases. */
const TOOL_NAMES: Partial<Record<Meaning, string>> = {
  telemetry: 'prometheus',
  tooling: `terraform jenkins githubactions gitlabci argocd helm ansible cloudformation codepipeline codebuild
    codedeploy ecr dockerhub eureka consul nacos iam kms acm certificatemanager keymanagementservice secretsmanager secretmanager
    keyvault certbot letsencrypt pgadmin phpmyadmin adminer mongoexpress redisinsight kafkaui kafdrop portainer flower flyway`,
}

function define(meaning: string, words: readonly string[], isProduct: boolean) {
  return words.map((word) => [word, { meaning: meaning as Meaning, isProduct }] as const)
}

const TERMS = new Map([
  ...KIND_WORDS.flatMap(({ kind, words }) => define(kind, words, false)),
  // What a service runs on says little about it: a "Lambda authorizer" is named by its last word.
  ...PRODUCTS.flatMap(({ names, kind, family: { role } }) =>
    define(role ?? kind, names, role !== undefined || kind !== 'service'),
  ),
  ...Object.entries(WORDS).flatMap(([meaning, words]) => define(meaning, words.split(/\s+/), false)),
  ...Object.entries(TOOL_NAMES).flatMap(([meaning, words]) => define(meaning, words.split(/\s+/), true)),
])
// Alone, these are too ambiguous: "Audit log", "Elastic Beanstalk".
for (const word of ['log', 'elastic', 'jobs', 'repository']) TERMS.delete(word)

/** Chinese, Japanese and Korean terms need not be set off by spaces. */
const UNSPACED = new RegExp([...TERMS.keys()].filter((word) => word >= '\u3040').join('|'), 'g')
const MAX_PHRASE_WORDS = 3
const COPY_MARK =
  /^(?:\d+|[a-z]|one|two|three|blue|green|canary|stable|active|passive|primary|secondary|standby|backup|az|us|eu|ap|europe|asia|east|west|north|south|central)$/i
/** Alone, these words name a database. Beside another term they do not: "API replica". */
const REPLICATION_ROLE = /^(?:primary|master|secondary|standby|slave|follower|replica)s?$/i
/** Words after a head noun that leave its meaning alone. */
const FILLER =
  /^(?:app|application|cluster|tier|layer|fleet|system|stack|platform|container|server|instance|node|pod)s?$/i
const SERVER = /^(?:server|instance|node|pod|host|vm)s?$/i
export const AGENT_NOUN =
  /^(?!(?:clust|lay|ti|ord|contain|lead|count|clo|dock|vect|mast|follow)(?:er|or)s?$)[a-z]{3,}(?:er|or)s?$/i

function splitWords(text: string): string[] {
  const spaced = text
    .replace(UNSPACED, ' $& ')
    .replace(/(\p{L}\p{Ll})(\p{Lu})/gu, '$1 $2')
    .replace(/([A-Z]{2})([A-Z][a-z]{2})/g, '$1 $2')
  return spaced.match(/\p{L}+|\d+/gu) ?? []
}

/** Lists the known terms from left to right, preferring the longest phrase. */
function listTerms(words: readonly string[]): Term[] {
  const terms: Term[] = []
  for (let at = 0; at < words.length; at++)
    for (let length = MAX_PHRASE_WORDS; length > 0; length--) {
      const phrase = words.slice(at, at + length)
      const key = phrase.join('').toLowerCase()
      const known = TERMS.get(key) ?? TERMS.get(key.replace(/s$/, ''))
      if (known === undefined) continue
      terms.push({ text: phrase.join(' '), ...known })
      at += length - 1
      break
    }
  return terms
}

/** The meanings of a last word that a product earlier in the name overrides, as in "Kafka broker" or "Stripe API". */
const OVERRIDES: Partial<Record<Meaning, readonly Meaning[]>> = {
  log: ['queue'],
  cache: ['store'],
  'object-store': ['store', 'frontend', 'telemetry'],
  provider: ['service', 'gateway', 'users'],
  cdn: ['cache', 'gateway', 'balancer', 'dns'],
  tooling: ['service', 'store', 'users', 'frontend'],
}

/** Finds the term that decides what a name means. That is usually the last: a "User DB" is a database. */
export function findTerm(text: string): Term | undefined {
  const words = splitWords(text)
  const term = chooseTerm(listTerms(words), words.findLast((word) => /^\D{2}/.test(word)) ?? '')
  const typed = term && new RegExp(term.text.replace(/ /g, '.?')).exec(text)?.[0]
  const after = words.slice(words.lastIndexOf(term?.text.split(' ').at(-1) ?? '') + 1)
  const isHead =
    term?.meaning === 'telemetry' ||
    (!REPLICATION_ROLE.test(term?.text ?? '') &&
      after.every((word) => [FILLER, COPY_MARK, REPLICATION_ROLE].some((pattern) => pattern.test(word))))
  return term && { ...term, text: typed ?? term.text, isHead }
}

function chooseTerm(terms: readonly Term[], lastWord: string): Term | undefined {
  const head =
    terms.findLast(
      ({ text, meaning }, i) =>
        !REPLICATION_ROLE.test(text) && (meaning !== 'users' || i === terms.length - 1),
    ) ?? terms.at(-1)
  const service: Term = { text: lastWord, meaning: 'service', isProduct: false }
  if (head === undefined) return SERVER.test(lastWord) ? service : undefined
  // In "Vue app", the first word says more.
  const client = terms.findLast(({ meaning }) => meaning === 'frontend')
  if (client && /^app/i.test(lastWord) && head.text === lastWord) return client
  const isData = ['store', 'queue', 'log', 'object-store', 'cache'].includes(head.meaning)
  const stronger = terms.find(({ meaning, isProduct }) =>
    meaning === 'telemetry' ? isProduct || !isData : isProduct && OVERRIDES[meaning]?.includes(head.meaning),
  )
  if (stronger !== undefined || head.text.includes(lastWord)) return stronger ?? head
  if (SERVER.test(lastWord))
    return head.meaning === 'users' || REPLICATION_ROLE.test(head.text) || /^web$/i.test(head.text)
      ? service
      : head
  // A "Cache warmer" is not a cache, but an "Aurora reader" is a database.
  const isReplicaRole = head.isProduct && /^(?:read|writ)er/i.test(lastWord)
  return AGENT_NOUN.test(lastWord) && !isReplicaRole && (isData || head.meaning === 'users') ? service : head
}

export function findProductTerm(text: string): Term | undefined {
  return listTerms(splitWords(text)).find(({ isProduct }) => isProduct)
}

/** The name without its numbering, which the copies of a component share: "API-1" and "API B" give "api". */
export function stemOf(title: string): string {
  const words = splitWords(title.split(/[(:]/)[0]!)
  return words
    .filter((word) => !COPY_MARK.test(word))
    .join(' ')
    .toLowerCase()
}
