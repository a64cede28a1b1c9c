import { join } from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { root } from './root.ts'

export default defineConfig({
  root: join(root, 'renderer'),
  base: './',
  // The custom JSX runtime makes hidden Unicode characters visible.
  plugins: [react({ jsxImportSource: '#jsx' })],
  // Assets are not inlined, because the Content Security Policy blocks data URLs.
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
