// Property tests use a fixed seed, so that a failure is reproducible. Set FC_SEED to try other examples.

import fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.FC_SEED ?? 20_261_120) })
