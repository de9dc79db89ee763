// Actions say what a flow's requests are for. An action fixes their keys and their logic, and the design decides where
// and with which operations that logic runs.

export const ACTIONS = {
  count: {
    title: 'Count',
    subject: 'counter',
    writes: true,
    help: 'Adds one to a counter. No two requests may be told the same count',
  },
  buy: {
    title: 'Buy',
    subject: 'item',
    writes: true,
    help: 'Takes one unit of an item. A read that finds no stock declines, and a write stores the stock that was read, minus one',
  },
  'request-ride': {
    title: 'Request a ride',
    subject: 'driver',
    writes: true,
    help: 'Claims the nearest driver. A read that finds another rider declines, and a write stores this rider',
  },
  shorten: {
    title: 'Shorten a URL',
    subject: 'code',
    writes: true,
    help: 'Stores a URL under the id that an earlier step generated. The user gets that id as the code',
  },
  resolve: {
    title: 'Resolve a code',
    subject: 'code',
    writes: false,
    help: 'Reads the URL of a code that these users got at least a second ago',
  },
  'send-message': {
    title: 'Send a message',
    subject: 'conversation',
    writes: true,
    help: 'Reaches its recipient through a push gateway. Recipients drop duplicates, and sort by the message’s id or sequence number if it has one',
  },
  heartbeat: {
    title: 'Send a heartbeat',
    subject: 'user',
    writes: true,
    help: 'Marks a user as online. Users vanish without signing off',
  },
  'check-presence': {
    title: 'Check presence',
    subject: 'user',
    writes: false,
    help: 'Shows a user as online if the read finds their row',
  },
  pay: {
    title: 'Pay',
    subject: 'payment',
    writes: true,
    help: 'Every write that a payment provider applies is a charge. Your own row says “pending” if it is written before the provider responds, and “charged” if after. A read that finds it charged confirms at once',
  },
  post: {
    title: 'Post',
    subject: 'author',
    writes: true,
    help: 'Adds a post to the author’s list or, for each follower, to that follower’s feed',
  },
  'celebrity-post': {
    title: 'Post as a celebrity',
    subject: 'author',
    writes: true,
    help: 'A post by an author whom every user follows',
  },
  'read-feed': {
    title: 'Read a feed',
    subject: 'reader',
    writes: false,
    help: 'Merges all lists that it reads: the reader’s feed, or the list of each followee or celebrity',
  },
} as const

export type ActionId = keyof typeof ACTIONS
