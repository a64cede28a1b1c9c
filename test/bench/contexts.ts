import { chmod, readFile, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { connectClient } from '../client/index.ts'
import { startApp } from '../e2e/app.ts'
import { percentile, report, reportSpread } from './figures.ts'
import { type Folder, withFolder } from './product.ts'

const runs = 5
const contextsPerFile = 25

/**
 * Measures listing contexts from many kubeconfigs, and checks that doing so opens no connections and runs no
 * exec plugins.
 */
export function benchContexts(): Promise<void> {
  return withFolder(folder => listContexts(folder))
}

async function listContexts(folder: Folder): Promise<void> {
  let connectionCount = 0
  const listener = createServer(socket => {
    connectionCount += 1
    socket.destroy()
  })
  await new Promise<void>(resolve => listener.listen(0, '127.0.0.1', resolve))
  const address = listener.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  const plugin = join(folder.path, 'plugin')
  const markerFile = join(folder.path, 'plugin-ran')
  await writeFile(plugin, `#!/bin/sh\necho run >> ${markerFile}\nexit 1\n`)
  await chmod(plugin, 0o755)
  const medians: number[] = []
  for (const fileCount of [2, 20]) {
    const kubeconfig = await writeKubeconfigs(folder, fileCount, port, plugin)
    const listTimes: number[] = []
    const startupTimes: number[] = []
    for (let run = 0; run < runs; run++) {
      const start = performance.now()
      const app = await startApp({ kubeconfig })
      const client = await connectClient(app.url)
      const connectedAt = performance.now()
      await client
        .open('contexts.list', {})
        .until(
          ({ contexts }) =>
            contexts.filter(({ origin }) => origin === 'kubeconfig').length === fileCount * contextsPerFile,
        )
      listTimes.push(performance.now() - connectedAt)
      startupTimes.push(performance.now() - start)
      client.close()
      await app.stop()
    }
    reportSpread(
      `contexts.${fileCount * contextsPerFile}.listed`,
      listTimes,
      fileCount === 20 ? '200' : 'report',
    )
    reportSpread(`contexts.${fileCount * contextsPerFile}.start-to-listed`, startupTimes)
    medians.push(percentile(startupTimes, 0.5))
  }
  // Kubeconfigs are read during startup, so report the added startup cost of 450 contexts.
  report('contexts.500.reading', Math.max(0, (medians[1] ?? 0) - (medians[0] ?? 0)), 'ms', '200')
  report('contexts.unopened.connections', connectionCount, 'connections', '0')
  const pluginLog = await readFile(markerFile, 'utf8').catch(() => '')
  report('contexts.unopened.plugin-runs', pluginLog.split('\n').length - 1, 'runs', '0')
  listener.close()
}

async function writeKubeconfigs(
  folder: Folder,
  fileCount: number,
  port: number,
  plugin: string,
): Promise<string> {
  const paths: string[] = []
  for (let file = 0; file < fileCount; file++) {
    const contexts = Array.from({ length: contextsPerFile }, (_, index) => ({
      name: `cluster-${file}-${index}`,
      server: `https://127.0.0.1:${port}/${file}/${index}`,
      plugin,
    }))
    paths.push(await folder.kubeconfig(`${fileCount}-${file}`, contexts))
  }
  return paths.join(':')
}
