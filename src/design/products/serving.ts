// The product families that route or serve requests. Comments give the vendor's figures, and docs/products.md links to
// their sources.

import { MS, S } from '../../kit/util/time.ts'
import { MANAGED, type ProductFamily } from './family.ts'

const POOLER = 'To limit connections to the database, set the pool size of its call.'

const PROXY: ProductFamily = {
  title: 'Self-hosted proxy',
  kind: 'balancer',
  options: {},
  note: 'Its own throughput limit is not simulated.',
  products: [
    {
      id: 'nginx',
      title: 'nginx',
      options: {
        healthCheckUs: 0,
        nextServer: true, // `proxy_next_upstream error timeout`.
        ejectAfter: 1, // `max_fails`.
        ejectUs: 10 * S, // `fail_timeout`.
        maxEjected: 1,
        panicThreshold: 0,
      },
      note: 'Active health checks need NGINX Plus. Writes are POST requests. A crashed server refuses connections, whereas a paused one times out.',
    },
    {
      id: 'haproxy',
      title: 'HAProxy',
      options: {
        routing: 'two', // `balance random`, the default since 3.3.
        healthCheckUs: 2 * S, // `inter`.
        panicThreshold: 0,
      },
      note: 'It runs with health checks, which are opt-in. For “option redispatch”, turn on “Try the next server”.',
    },
    {
      id: 'envoy',
      title: 'Envoy',
      options: { healthCheckUs: S, panicThreshold: 0.5 },
      note: 'Health checks are opt-in in Envoy. Its least-request policy samples two hosts, like “Power of two choices” here.',
    },
    { id: 'traefik', title: 'Traefik' },
    { id: 'caddy', title: 'Caddy' },
    { id: 'pingora', title: 'Pingora' },
    { id: 'f5', title: 'F5' },
    { id: 'netscaler', title: 'NetScaler' },
    { id: 'pgbouncer', title: 'PgBouncer', note: POOLER },
    { id: 'pgpool', title: 'Pgpool-II', note: POOLER },
    { id: 'proxysql', title: 'ProxySQL', note: POOLER },
  ],
}

const DNS =
  'Requests pass through it, whereas the real service only answers DNS queries, which clients cache.'

const MANAGED_BALANCER: ProductFamily = {
  title: 'Managed balancer',
  kind: 'balancer',
  options: { managed: true },
  note: 'One node stands for the provider’s redundant fleet, so crashing it is a provider outage. It checks health every second unless you set the interval, whereas the default on AWS is 30 s.',
  products: [
    { id: 'alb', title: 'ALB', names: 'alb applicationloadbalancer' },
    {
      id: 'nlb',
      title: 'NLB',
      names: 'nlb networkloadbalancer',
      note: 'It balances requests, whereas the real NLB balances connections.',
    },
    { id: 'elb', title: 'ELB', names: 'elb elasticloadbalancer elasticloadbalancing' },
    { id: 'global-accelerator', title: 'Global Accelerator' },
    { id: 'gclb', title: 'Cloud Load Balancing', names: 'gclb glb cloudloadbalancing' },
    { id: 'application-gateway', title: 'Application Gateway' },
    { id: 'front-door', title: 'Front Door', note: 'Its cache is not simulated.' },
    { id: 'slb', title: 'SLB' },
    { id: 'heroku-router', title: 'Heroku Router' },
    { id: 'route53', title: 'Route 53', note: DNS },
    { id: 'traffic-manager', title: 'Traffic Manager', note: DNS },
  ],
}

const CDN: ProductFamily = {
  title: 'CDN',
  kind: 'cdn',
  options: {},
  note: 'Each server stands for one edge location. Bandwidth is not simulated.',
  products: [
    { id: 'cloudfront', title: 'CloudFront', names: 'cloudfront originshield' },
    { id: 'cloudflare', title: 'Cloudflare' },
    { id: 'akamai', title: 'Akamai' },
    { id: 'fastly', title: 'Fastly' },
    { id: 'bunny', title: 'Bunny' },
    { id: 'vercel-edge', title: 'Vercel Edge' },
  ],
}

const GATEWAY: ProductFamily = {
  title: 'API gateway',
  kind: 'service',
  role: 'gateway',
  options: { workers: 64, serviceUs: MS },
  note: 'It routes by flow, not by URL path. Authentication is not simulated.',
  products: [
    { id: 'gateway', title: 'API gateway', names: 'apigateway kong zuul apigee ocelot apisix appsync' },
  ],
}

const ASSUMED_LIMIT = 'The limit is an assumption. The real one depends on the plan and its settings.'

const SERVERLESS: ProductFamily = {
  title: 'Serverless',
  kind: 'service',
  options: {
    managed: true,
    concurrencyLimit: 1_000, // Lambda's default quota.
    serviceUs: 20 * MS, // Assumed, with the overhead of an invocation.
  },
  note: 'It scales out at once, up to its concurrency limit, and throttles the rest. Cold starts are not simulated.',
  products: [
    {
      id: 'lambda',
      title: 'Lambda',
      instances: { concurrency: 1 },
      note: 'The real limit is shared by all the functions of an account in a region.',
    },
    {
      id: 'cloud-functions',
      title: 'Cloud Functions',
      names: 'cloudfunction cloudrunfunction firebasefunction',
      instances: { concurrency: 1 },
      note: ASSUMED_LIMIT,
    },
    {
      id: 'cloud-run',
      title: 'Cloud Run',
      options: { concurrencyLimit: 8_000 },
      instances: { concurrency: 80, max: 100 },
      note: 'The limit is the default of 100 instances with 80 requests each. The real service queues requests for a while at the limit, and an instance’s requests share its CPU.',
    },
    {
      id: 'azure-functions',
      title: 'Azure Functions',
      names: 'azurefunction functionapp',
      note: ASSUMED_LIMIT,
    },
    {
      id: 'cloudflare-workers',
      title: 'Cloudflare Workers',
      names: 'cloudflareworker',
      options: { concurrencyLimit: 10_000 },
      note: 'The limit is an assumption, high enough that it is not the bottleneck. Edge locations are not simulated.',
    },
    {
      id: 'vercel-functions',
      title: 'Vercel Functions',
      names: 'vercelfunction verceledgefunction vercelserverless',
      note: ASSUMED_LIMIT,
    },
    {
      id: 'netlify-functions',
      title: 'Netlify Functions',
      names: 'netlifyfunction netlifyedgefunction',
      note: ASSUMED_LIMIT,
    },
  ],
}

const APPLICATION: ProductFamily = {
  title: 'Application',
  kind: 'service',
  options: {},
  note: 'Capacity depends on your code and not on its framework or host, so set the workers and the service time.',
  products: [
    {
      id: 'app-server',
      title: 'App server',
      names: `ec2 ecs fargate django rails flask express tomcat nodejs fastapi springboot nestjs gunicorn uvicorn laravel
        vllm ollama`,
    },
    {
      id: 'job-runner',
      title: 'Job runner',
      names: 'celery sidekiq airflow flink spark dataflow debezium',
      note: 'Batches, windows and checkpoints are not simulated.',
    },
  ],
}

const EXTERNAL: ProductFamily = {
  title: 'External provider',
  kind: 'service',
  role: 'provider',
  options: { ...MANAGED, serviceUs: 100 * MS },
  note: 'Its service time is an assumption, and it has no quota unless you set a rate limit.',
  products: [
    {
      id: 'provider',
      title: 'External provider',
      names: `stripe paypal adyen razorpay braintree plaid twilio sendgrid mailgun ses apns fcm openai anthropic claude
        gemini groq bedrock auth0 okta cognito clerk slack googlemaps cloudinary resend postmark brevo revenuecat supabaseauth
        firebaseauth mapbox openrouter huggingface elevenlabs deepseek mercadopago mistral cohere perplexity vertexai gpt
        chatgpt deepgram tavily serpapi telegram whatsapp discord wechat alipay facebook instagram twitter youtube spotify
        reddit linkedin gmail googleoauth googledrive googlesheets googlecalendar github gitlab entra azuread
        shopify salesforce hubspot zendesk jira notion airtable mailchimp onesignal vonage pusher klarna paystack vnpay
        binance coinbase fedex dhl recaptcha rekognition textract`,
    },
  ],
}

const MONITORING: ProductFamily = {
  title: 'Monitoring',
  kind: 'service',
  role: 'telemetry',
  options: { workers: 64, serviceUs: MS },
  note: 'Its capacity is an assumption, high enough that it is not the bottleneck. Agents and batching are not simulated.',
  products: [
    {
      id: 'monitoring',
      title: 'Monitoring',
      names: `grafana loki tempo jaeger zipkin datadog sentry splunk newrelic cloudwatch cloudtrail xray opentelemetry otel
        elk kibana logstash fluentd fluentbit filebeat promtail alertmanager pagerduty applicationinsights appinsights
        azuremonitor loganalytics posthog mixpanel langfuse langsmith dynatrace`,
    },
  ],
}

const CLIENTS: ProductFamily = {
  title: 'Client devices',
  kind: 'service',
  role: 'client-devices',
  options: { ...MANAGED, serviceUs: MS },
  note: 'One node receives the pushes to all clients. Open connections and offline devices are not simulated.',
  products: [{ id: 'client-devices', title: 'Client devices', names: '' }],
}

export const SERVING_FAMILIES = [
  PROXY,
  MANAGED_BALANCER,
  CDN,
  GATEWAY,
  SERVERLESS,
  APPLICATION,
  EXTERNAL,
  MONITORING,
  CLIENTS,
]
