// Generates the product tables of docs/products.md, with the vendor documentation behind each row.

import type { Options } from '../../src/design/design.ts'
import type { Kind } from '../../src/design/kinds.ts'
import { optionsOfKind } from '../../src/design/options/catalog.ts'
import { findProduct, PRODUCT_FAMILIES } from '../../src/design/products/catalog.ts'
import type { ProductFamily } from '../../src/design/products/family.ts'
import { omit } from '../../src/design/products/resolve.ts'
import { printValue } from '../../src/design/text/values.ts'
import { optionName } from '../../src/design/text/vocabulary.ts'
import { section, withGenerated } from './pages.ts'

const AURORA =
  'https://github.com/awsdocs/amazon-aurora-user-guide/blob/0dfaa41a89d9/doc_source/Concepts.AuroraHighAvailability.md'
const DYNAMODB = 'https://github.com/awsdocs/amazon-dynamodb-developer-guide/blob'
const KEY_LIMITS = `${DYNAMODB}/028b8fec2578/doc_source/bp-partition-key-design.md`
const RDS_FAILOVER = 'https://docs.amazonaws.cn/en_us/AmazonRDS/latest/UserGuide/Concepts.MultiAZ.Failover.md'
const SNS_RETRIES = 'https://docs.aws.amazon.com/sns/latest/dg/SendMessageToHttp.retry.html'
const NGINX =
  'https://github.com/nginx/nginx.org/blob/01697c8886bd/xml/en/docs/http/ngx_http_upstream_module.xml'
const REDIS_BENCHMARK =
  'https://github.com/redis/docs/blob/18ed6ceb2598/content/operate/oss_and_stack/management/optimization/benchmarks/index.md'

/** By product and option, the page that gives its value. A family's options are under its first product. */
const SOURCES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  aurora: { sharedStorage: AURORA, failoverUs: AURORA },
  postgres: {
    waitsForStandby:
      'https://github.com/postgres/postgres/blob/00c5f55061df/doc/src/sgml/high-availability.sgml',
    failoverUs: 'https://github.com/zalando/patroni/blob/9fed704c5f7c/docs/SETTINGS.rst',
  },
  mysql: {
    semiSyncTimeoutUs: 'https://dev.mysql.com/doc/refman/8.0/en/replication-semisync-interface.html',
    failoverUs: RDS_FAILOVER,
  },
  mongodb: {
    replication: 'https://raw.githubusercontent.com/mongodb/docs/v5.0/source/includes/5.0-default-wc.rst',
    failoverUs: 'https://www.mongodb.com/docs/manual/core/replica-set-elections.md',
  },
  dynamodb: {
    serviceUs: `${DYNAMODB}/21cfcaf78daf/doc_source/DAX.md`,
    keyReadLimit: KEY_LIMITS,
    keyWriteLimit: KEY_LIMITS,
  },
  cassandra: {
    replication:
      'https://github.com/apache/cassandra/blob/0aad2e9e864d/doc/modules/cassandra/pages/architecture/dynamo.adoc',
  },
  rds: { failoverUs: RDS_FAILOVER },
  cockroachdb: { replication: 'https://cockroachlabs.com/docs/stable/architecture/replication-layer' },
  elasticsearch: {
    replication: 'https://elastic.co/guide/en/elasticsearch/reference/7.6/docs-replication.html',
    replicas: 'https://www.elastic.co/search-labs/blog/elasticsearch-index-number-of_replicas',
  },
  s3: {
    serviceUs:
      'https://github.com/awsdocs/amazon-s3-userguide/blob/4170c017e8a3/doc_source/optimizing-performance.md',
  },
  redis: {
    replication:
      'https://github.com/redis/docs/blob/3a7395c2739e/content/operate/oss_and_stack/management/replication.md',
    workers: REDIS_BENCHMARK,
    serviceUs: REDIS_BENCHMARK,
    failoverUs: 'https://github.com/redis/redis/blob/0a5d2b8f74c8/sentinel.conf',
    persistIntervalUs: 'https://github.com/redis/redis/blob/001730cb9656/redis.conf',
    servesWithoutLease:
      'https://github.com/redis/docs/blob/29031cd883e9/content/operate/oss_and_stack/management/sentinel.md',
  },
  kafka: {
    brokers: 'https://github.com/apache/kafka/blob/0426136d6592/docs/introduction.html',
    brokerSessionUs:
      'https://github.com/apache/kafka/blob/094f040b4545/server/src/main/java/org/apache/kafka/server/config/KRaftConfigs.java',
  },
  sqs: { visibilityUs: 'https://docs.aws.amazon.com/cli/v1/reference/sqs/change-message-visibility.html' },
  rabbitmq: {
    leaseRenewal: 'https://github.com/rabbitmq/rabbitmq-website/blob/1a13ec2222a6/docs/confirms.md',
    requeueOnDisconnect: 'https://github.com/rabbitmq/rabbitmq-website/blob/1a13ec2222a6/docs/confirms.md',
    visibilityUs: 'https://rabbitmq.com/docs/heartbeats',
  },
  'redis-pubsub': { pubSub: 'https://redis.io/docs/latest/develop/pubsub/' },
  sns: { deliveryAttempts: SNS_RETRIES, deliveryTimeoutUs: SNS_RETRIES },
  'google-pubsub': { deliveryTimeoutUs: 'https://docs.cloud.google.com/pubsub/docs/subscription-properties' },
  'event-grid': {
    deliveryAttempts:
      'https://learn.microsoft.com/es-es/python/api/azure-mgmt-eventgrid/azure.mgmt.eventgrid.models.retrypolicy',
  },
  lambda: {
    concurrencyLimit:
      'https://serverlessland.com/content/service/lambda/guides/aws-lambda-operator-guide/scaling-concurrency',
  },
  'cloud-run': { concurrencyLimit: 'https://cloud.google.com/run/docs/about-concurrency' },
  nginx: {
    healthCheckUs: 'https://docs.nginx.com/nginx/admin-guide/load-balancer/http-health-check/',
    nextServer: NGINX,
    ejectAfter: NGINX,
    ejectUs: NGINX,
  },
  haproxy: {
    routing:
      'https://git.ipfire.org/cgi-bin/gitweb.cgi?a=commitdiff&h=93cc18ac4286f0e0d5f870591d06c50228d128ac&p=thirdparty%2Fhaproxy.git',
    healthCheckUs: 'https://github.com/haproxy/haproxy/blob/060a7612487c/include/haproxy/defaults.h',
  },
  envoy: {
    panicThreshold:
      'https://envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/load_balancing/panic_threshold',
  },
}

export function productsPage(): string {
  return withGenerated('docs/products.md', PRODUCT_FAMILIES.map(describeFamily))
}

function describeFamily(family: ProductFamily): string {
  const [first] = family.products
  const shared = listSettings(
    family.kind,
    family.options,
    omit(SOURCES[first!.id] ?? {}, Object.keys(first!.options ?? {})),
  )
  const rows = family.products.map(({ id, options = {}, note = '' }) => {
    const { title, names } = findProduct(id)!
    const others = names.filter((name) => name !== id.replaceAll('-', ''))
    const differences = [listSettings(family.kind, options, SOURCES[id]), note].filter(Boolean).join('. ')
    return `| ${title} | \`${id}\` | ${others.join(', ')} | ${differences} |`
  })
  return section(family.title, [
    shared ? `${shared}. ${family.note}` : family.note,
    '',
    '| Product | Type | Other names | Differences |',
    '|---|---|---|---|',
    ...rows,
  ])
}

function listSettings(kind: Kind, options: Options, sources: Options = {}): string {
  return [...new Set([...optionsOfKind(kind), ...optionsOfKind('store')])]
    .filter(({ key }) => key in options)
    .map((spec) => {
      const text = `\`${optionName(spec)}=${printValue(spec, options[spec.key]!)}\``
      const source = sources[spec.key]
      return source === undefined ? text : `[${text}](${source})`
    })
    .join(', ')
}
