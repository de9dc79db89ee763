// Photo sharing: blobs stored separately from metadata, cached views, and thumbnails generated in the background.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const UPLOADERS = 'uploaders: users [rate=2000/s, writes=100%, new-keys]'
const VIEWERS = 'viewers: users [rate=20000/s, writes=0%, keys=1000000]'
const SAMPLE = 160
const BLOBS = 'blobs: database [workers=2500, service-time=50ms]'
const THUMBNAILER = 'workers=8, service-time=400ms, distribution=constant'

const UPLOADS = `
  sample 1:${SAMPLE}
  ${UPLOADERS}
  lb: balancer
  api: service * 3
  ${BLOBS}
  db: database [replication=semi-sync, replicas=2]
  uploaders -> lb -> api -> blobs
  api -> db`

const QUEUED_THUMBNAILS = `
  queue: queue
  thumbnailer: service * 150 [${THUMBNAILER}]
  api -> queue -> thumbnailer`

const VIEWS_FROM_CDN = `
  ${VIEWERS}
  cdn: cdn
  viewers -> cdn -> blobs`

export const challenge: Challenge = {
  task: '200 million daily users upload 2,000 photos and view 20,000 per second. Store each upload’s image and metadata, and generate its thumbnails. Uploads must be quick, their metadata must survive a database crash, and a photo that goes viral must not overload the blob store.',
  workload: `${UPLOADERS}\n${VIEWERS}`,
  sample: SAMPLE,
  givens: [
    { declaration: BLOBS, text: 'a managed object store', isExternal: true },
    {
      declaration: `thumbnailer: service [${THUMBNAILER}]`,
      text: 'resizes a photo. You choose how many servers it has',
    },
  ],
  job: {
    text: 'An upload is in blobs and in a database before it is acknowledged, and reaches thumbnailer. Views come from blobs, or from a cache in front of it.',
    anyOf: [
      [
        { users: 'uploaders', through: ['service', { name: 'blobs' }] },
        { users: 'uploaders', through: ['service', 'database'] },
        { users: 'uploaders', through: [{ name: 'thumbnailer' }], mayQueue: true },
        { users: 'viewers', through: [{ name: 'blobs' }] },
      ],
    ],
  },
  requirements: [
    {
      id: 'uploads',
      title: 'Uploads',
      goal: 'Acknowledge uploads quickly, and keep up with thumbnails',
      drill: { text: 'Normal traffic runs for 12 s.', seconds: 12, faults: [] },
      limits: [
        { metric: 'p99Ms', users: 'uploaders', max: 450 },
        { metric: 'errorRate', max: 0.01 },
        { metric: 'jobDelayS', max: 4 },
      ],
    },
    {
      id: 'viral',
      title: 'Viral photo',
      goal: 'Serve four times the usual views, all of one photo',
      drill: {
        text: 'Views rise fourfold for 3 s, and all ask for one photo.',
        seconds: 3,
        faults: [{ kind: 'traffic', factor: 4, users: 'viewers', isOneKey: true }],
      },
      limits: [
        { metric: 'errorRate', max: 0.01 },
        { metric: 'p99Ms', users: 'viewers', max: 250 },
      ],
    },
    {
      id: 'primary',
      title: 'Primary crash',
      goal: 'Keep the metadata when a database server is lost',
      drill: {
        text: 'The database primary is destroyed, with its disk, just after an upload is acknowledged.',
        seconds: 4,
        faults: [{ kind: 'destroy', target: 'database' }],
      },
      limits: [
        { metric: 'lostWrites', max: 0 },
        { metric: 'errorRate', users: 'uploaders', max: 0.01, afterS: 2 },
      ],
    },
  ],
  budget: 2500,
  hints: [
    'The uploader does not need to wait for thumbnails. Queue them.',
    'A thumbnailer server finishes 20 photos per second, so 2,000 uploads per second keep 100 fully busy. Add headroom.',
    'Photos never change, so a CDN or a cache can serve almost every view.',
    'Losing the metadata loses the photo. Use replication that waits for a second copy.',
  ],
  notSimulated: [
    'File sizes and bandwidth',
    'Direct uploads with presigned URLs',
    'Consistency between images and metadata, such as orphaned blobs',
    'Loss of an application server or a cache server',
  ],
  answers: [
    {
      title: 'CDN and a job queue',
      line: designText(UPLOADS + QUEUED_THUMBNAILS + VIEWS_FROM_CDN),
      why: 'Views never touch a service. Whoever knows a photo’s address can see it.',
    },
    {
      title: 'An image service with a cache',
      line: designText(`
        sample 1:${SAMPLE}
        ${UPLOADERS}
        upload-lb: balancer
        api: service * 3
        ${BLOBS}
        db: database [replication=raft, nodes=3]
        uploaders -> upload-lb -> api -> (blobs + db)
        ${QUEUED_THUMBNAILS}
        ${VIEWERS}
        lb: balancer
        images: service * 60
        cache: cache
        viewers -> lb -> images -> cache
        images -> blobs`),
      why: 'A service can check permissions on every view, but must be sized for the peak. Parallel writes are quicker, and can leave metadata without its image.',
    },
  ],
  mistakes: [
    {
      title: 'Thumbnails during the upload',
      line: designText(`
        ${UPLOADS}
        thumbnailer: service * 180 [${THUMBNAILER}]
        api -> thumbnailer
        ${VIEWS_FROM_CDN}`),
      why: 'More thumbnailers do not shorten the time that one photo takes.',
      fails: ['uploads'],
      metric: 'p99Ms',
    },
    {
      title: 'Views straight from the blob store',
      line: designText(`
        ${UPLOADS}
        ${QUEUED_THUMBNAILS}
        ${VIEWERS}
        viewers -> blobs`),
      why: 'The blob store serves 50,000 req/s, and a viral photo brings 80,000.',
      fails: ['viral'],
      metric: 'errorRate',
    },
  ],
}
