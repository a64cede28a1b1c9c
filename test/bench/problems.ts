import { pause } from './browser.ts'
import { report } from './figures.ts'
import { withFakeCluster } from './main.ts'
import { withFolder } from './product.ts'

const idleMinutes = Number(process.env.GATEHOUSE_IDLE_MINUTES ?? 3)

/** Benchmarks the problem list of a cluster with 20,000 objects, 200 webhooks and 300 policies. */
export function benchProblems(): Promise<void> {
  return withFolder(folder =>
    withFakeCluster(folder, 0, { applications: 20_000, admission: 1 }, async ({ app, client, context }) => {
      await pause(1000)
      const before = await app.memory()
      await app.monitorEventLoop()
      const start = performance.now()
      const { problems } = await client
        .open('graph.problems', { context, isBackground: false })
        .until(({ complete }) => complete, 60_000)
      report('problems.complete', performance.now() - start, 'ms', '3000')
      report('problems.longest-task', (await app.loopStats()).longestTask, 'ms', '20')
      if (!problems[1]?.blocksRequests || problems[2]?.code !== 'crash')
        throw new Error('The problem list is missing the seeded failures.')
      const after = await app.memory()
      report('problems.memory', (after.live - before.live) / 1e6, 'MB', '50')
      report('problems.resident', (after.rss - before.rss) / 1e6, 'MB')
      if (idleMinutes === 0) return

      const timings = client.open('diagnostics.timings', { context })
      const getRequestCount = (): number => timings.value?.detail?.total ?? Number.NaN
      // The simulated server has no APIServices. Wait so that the watch's first two retries are not counted.
      await pause(65_000)
      await app.monitorEventLoop()
      const counts = [getRequestCount()]
      for (let step = 0; step < idleMinutes * 6; step++)
        counts.push(await pause(10_000).then(getRequestCount))
      const maxRequestsPerMinute = Math.max(
        ...counts.slice(6).map((count, index) => count - (counts[index] ?? 0)),
      )
      report('problems.idle-requests', maxRequestsPerMinute, 'requests/min', '12')
      report('problems.idle.longest-task', (await app.loopStats()).longestTask, 'ms', '20')
    }),
  )
}
