// Runs the app with hot reload for the renderer, and restarts the engine when its source changes.
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { join } from 'node:path'
import { watchEngine } from '../dev/engineWatcher.ts'
import { startRendererServer } from '../dev/rendererServer.ts'
import { ensureElectron } from '../electron.ts'
import { freePort } from '../freePort.ts'
import { detectDisplay, launch } from '../launch.ts'
import { root } from '../root.ts'

const folder = join(root, '.dev')
const args = process.argv.slice(2)
let currentRun = new AbortController()
let isInBrowser = false
let isStopping = false

const enginePort = await freePort()
const renderer = await startRendererServer(join(folder, 'vite'), enginePort)
const stopWatching = await watchEngine(folder, renderer.origin, () => currentRun.abort())

process.env.GATEHOUSE_DEV_KEY = randomBytes(24).toString('base64url')
process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --enable-source-maps`
for (const name of ['SIGINT', 'SIGTERM'])
  process.on(name, () => {
    isStopping = true
    currentRun.abort()
  })

while (!isStopping) {
  currentRun = new AbortController()
  const { signal } = currentRun
  const code = await launch({
    args: isInBrowser ? [...args, '--no-open'] : args,
    root: folder,
    platform: process.platform,
    hasDisplay: detectDisplay(process),
    findElectron: ensureElectron,
    onServe: () => {
      isInBrowser = true
      return ['--port', String(enginePort)]
    },
    signal,
  })
  if (!signal.aborted) {
    if (code === 0) break
    console.error(`The engine exited with code ${code}. Save a file to start it again.`)
    await once(signal, 'abort')
  }
  if (isStopping) break
  console.error('Restarting the engine …')
  renderer.reloadPage()
}
await Promise.all([renderer.close(), stopWatching()])
