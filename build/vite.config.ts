import { join } from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { root } from './root.ts'

export default defineConfig({
  root: join(root, 'renderer'),
  base: './',
  // Every element is made by renderer/platform/jsx, which marks hidden characters.
  plugins: [react({ jsxImportSource: '#jsx' })],
  // No file is inlined: the page's policy allows our own files and nothing else.
  build: {
    outDir: join(root, 'dist/renderer'),
    emptyOutDir: true,
    target: 'chrome140',
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 800,
    rolldownOptions: {
      // React Flow's runtime has a directive for the React Compiler, which this build does not use.
      onLog: (level, log, report) => {
        if (log.code !== 'MODULE_LEVEL_DIRECTIVE') report(level, log)
      },
      // These modules are pure. Importing one function must not load the IPC schemas or the policy engines.
      treeshake: {
        moduleSideEffects: id => !/shared\/(ipc|apiserver|admission|policy|rbac|network)\//.test(id),
      },
    },
  },
})
