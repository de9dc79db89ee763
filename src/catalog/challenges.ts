// The design challenges, so that the Practice page can name them without loading their system.

export const CHALLENGE_TITLES: Readonly<Record<string, string>> = {
  'load/flash-sale': 'Design a flash sale',
  'load/short-codes': 'Design a URL shortener',
  'load/messaging': 'Design a chat system',
  'load/timelines': 'Design a news feed',
  'load/dispatch': 'Design ride dispatch',
  'load/charges': 'Design a payment system',
  'load/url-shortener': 'Scale short-link redirects',
  'load/rate-limiter': 'Design a rate limiter',
  'load/notifications': 'Design a notification service',
  'load/photos': 'Design photo sharing',
  'load/api-gateway': 'Design an API gateway',
  'load/job-queue': 'Design a job queue',
  'load/autocomplete': 'Design search autocomplete',
  'load/metrics': 'Design a metrics platform',
  'load/video': 'Design video streaming',
  'load/home-page': 'Design a home page that stays up',
  'load/singleton-job': 'Design a job that runs on one server',
}
