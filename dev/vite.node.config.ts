// Builds the command line and the Node API. Libraries are bundled, so the package starts fast and has no dependencies.
import { defineConfig } from 'vite'

export default defineConfig({
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: 'node26',
    outDir: 'dist/node',
    emptyOutDir: true,
    license: { fileName: 'third-party-licenses.md' },
    rolldownOptions: {
      input: {
        netsplit: 'src/cli/bin.ts',
        index: 'src/cli/api.ts',
        commandWorker: 'src/cli/commandWorker.ts',
        sweepWorker: 'src/cli/sweepWorker.ts',
        breakWorker: 'src/cli/breakWorker.ts',
      },
      // Chunks locate the workers and the page by relative path, so they must share a directory.
      output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
    },
  },
})
