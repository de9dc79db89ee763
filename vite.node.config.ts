// Builds the command line, and what `import 'netsplit'` gives, as plain JavaScript with all libraries inside, so that a
// command begins to work at once and an installed package needs nothing else.
import { defineConfig } from 'vite'
import { quickSpreads } from './dev/spreads.js'

export default defineConfig({
  plugins: [quickSpreads],
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: 'node20',
    outDir: 'dist/node',
    emptyOutDir: true,
    license: { fileName: 'third-party-licenses.md' },
    rollupOptions: {
      input: { netsplit: 'src/cli/bin.ts', index: 'src/cli/api.ts', sweepWorker: 'src/cli/sweepWorker.ts' },
      // All in one folder, so that each finds the worker and the page beside it.
      output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
    },
  },
})
