// Preloaded with `node --import` to resolve `electron` to the mock.
import { registerHooks } from 'node:module'
import electronPackage from 'electron/package.json' with { type: 'json' }
import { emulateHeapCap } from './heap.ts'

Reflect.set(process.versions, 'electron', electronPackage.version)
emulateHeapCap()

const mockUrl = new URL('./electron.ts', import.meta.url).href

registerHooks({
  resolve: (specifier, context, next) =>
    specifier === 'electron' ? { url: mockUrl, shortCircuit: true } : next(specifier, context),
})
