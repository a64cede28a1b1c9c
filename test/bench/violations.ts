import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { launchBrowser, measurePageHeap, openPage, pause, waitForRows } from './browser.ts'
import { percentile, report } from './figures.ts'
import { startMeasuredApp, withFolder } from './product.ts'
import { pageThrough } from './scroll.ts'

const resultsPerReport = 5
const megabyte = 1024 * 1024

/** Measures memory and scrolling of the Violations table. Every result fails with a different message. */
export function benchViolations(resultCount = 50_000): Promise<void> {
  return withFolder(async folder => {
    const file = join(folder.path, 'reports.json')
    const items = Array.from({ length: resultCount / resultsPerReport }, (_, index) => policyReport(index))
    await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
    await using browser = await launchBrowser()
    const app = await startMeasuredApp({ args: ['--snapshot', file] })
    try {
      // Overview already loads the reports, so the main process is measured before the page opens.
      const mainBefore = (await app.memory()).live
      const page = await openPage(browser)
      await page.goto(app.url)
      await page.waitForURL(/#\/c\//, { timeout: 120_000 })
      const [contextRoute] = /#\/c\/[^/]+/.exec(page.url()) ?? []
      const openView = (view: string): Promise<void> =>
        page.evaluate(hash => location.assign(hash), `${contextRoute}/${view}`)
      await openView('webhooks')
      await pause(3000)
      const before = mainBefore + (await measurePageHeap(page))
      const painted = waitForRows(page, 'Violations', resultCount)
      await openView('audit')
      await painted
      await page.getByRole('grid', { name: 'Violations' }).focus()
      await pause(1000)
      const { frames, longTasks } = await pageThrough(page)
      report('violations.frame.p95', percentile(frames, 0.95), 'ms', '17')
      report('violations.long-tasks', longTasks, 'tasks', '0')
      const after = (await app.memory()).live + (await measurePageHeap(page))
      report('violations.memory', (after - before) / megabyte, 'MB', '100')
    } finally {
      await app.stop()
    }
  })
}

function policyReport(index: number): object {
  const [namespace, name] = [`team-${index % 200}`, `worker-${index}`]
  return {
    apiVersion: 'wgpolicyk8s.io/v1alpha2',
    kind: 'PolicyReport',
    metadata: { namespace, name, uid: `uid-${index}`, creationTimestamp: '2026-01-01T00:00:00Z' },
    scope: { apiVersion: 'v1', kind: 'Pod', namespace, name },
    results: Array.from({ length: resultsPerReport }, (_, rule) => ({
      source: 'kyverno',
      policy: `policy-${(index + rule) % 40}`,
      rule: `rule-${rule}`,
      result: 'fail',
      message: `validation error: ${name} must set resource limits. rule rule-${rule} failed at path /spec/containers/0/resources/limits/`,
      timestamp: { seconds: 1_767_225_600 + index, nanos: 0 },
    })),
  }
}
