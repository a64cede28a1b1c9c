import type { Page } from '@playwright/test'
import { connectClient } from '../client/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { startApp } from '../e2e/app.ts'
import { openSection } from '../e2e/navigation.ts'
import { deployment } from '../support/platform/objects.ts'
import { realisticFixture } from '../support/realistic/names.ts'
import { namespaces, policies } from '../support/realistic/platform.ts'
import { admissionObjects } from './admissionObjects.ts'
import {
  getLastInputTime,
  kindLink,
  launchBrowser,
  openContext,
  openPage,
  pause,
  waitForRows,
} from './browser.ts'
import { report } from './figures.ts'
import { readCpuSeconds } from './process.ts'
import { startMeasuredApp } from './product.ts'

const deploymentCount = 1000

/**
 * Times the Webhooks, Policies and Coverage views on a real API server with 200 webhooks, 300 bound policies
 * and 200 namespaces, and measures the background audit of 1,000 Deployments.
 */
export async function benchPolicies(): Promise<void> {
  await using cluster = await startCluster()
  await installObjects(cluster)
  const contextName = (await cluster.kubectl(['config', 'current-context'])).stdout.trim()
  // The controller manager type-checks the new policies and creates the ReplicaSets for a while.
  await pause(45_000)
  await using browser = await launchBrowser()
  for (const measure of [measureWebhooks, measurePolicies]) {
    const app = await startApp({ kubeconfig: cluster.kubeconfig })
    try {
      const page = await openPage(browser)
      await page.goto(app.url)
      await openContext(page, cluster.kubeconfig, contextName)
      await pause(10_000)
      await measure(page)
      await page.close()
    } finally {
      await app.stop()
    }
  }
  await measureAudit(cluster, `${cluster.kubeconfig}#${contextName}`)
}

async function installObjects(cluster: Cluster): Promise<void> {
  const tenants = realisticFixture.namespaces.filter(name => name.startsWith('tenant-'))
  const deployments = Array.from({ length: deploymentCount }, (_, index) => {
    const { spec, ...rest } = deployment(`${tenants[index % tenants.length]}/app-${index}`)
    return { ...rest, spec: { ...Object(spec), replicas: 0 } }
  })
  // The webhooks have no backend, so they select only objects with a label that nothing has.
  const webhooks = admissionObjects()
    .filter(({ object }) => object.kind.endsWith('WebhookConfiguration'))
    .map(({ object: { metadata, webhooks, ...rest } }) => ({
      ...rest,
      metadata: { name: metadata.name },
      webhooks: Object(webhooks).map((hook: object) => ({
        ...hook,
        objectSelector: { matchLabels: { hook: 'yes' } },
      })),
    }))
  const input = [...namespaces, ...deployments, ...policies, ...webhooks]
    .map(object => JSON.stringify(object))
    .join('\n')
  const { code, stderr } = await cluster.kubectl(['create', '--validate=false', '-f', '-'], { input })
  if (code !== 0) throw new Error(`could not create the objects: ${stderr}`)
}

function waitForElement(page: Page, selector: string): Promise<number> {
  return page.evaluate(
    target => window.bench.painted(() => document.querySelector(target) !== null),
    selector,
  )
}

async function measureWebhooks(page: Page): Promise<void> {
  const webhooksPainted = waitForElement(page, '[aria-label="Validating webhooks"] [data-tone="bad"]')
  const policiesPainted = waitForElement(page, '[aria-label="Validating policies"] :is(a, button)')
  await kindLink(page, 'Webhooks').click()
  const [webhooksAt, policiesAt] = await Promise.all([webhooksPainted, policiesPainted])
  const clickedAt = await getLastInputTime(page)
  report('webhooks.first-paint', webhooksAt - clickedAt, 'ms', '500')
  report('webhooks.with-policies', policiesAt - clickedAt, 'ms', '500')
}

async function measurePolicies(page: Page): Promise<void> {
  const tablePainted = waitForRows(page, 'Policies', 300)
  await kindLink(page, 'Policies').click()
  report('policies.first-paint', (await tablePainted) - (await getLastInputTime(page)), 'ms', '500')
  const auditedAt = await page.evaluate(() =>
    window.bench.painted(
      () =>
        document.querySelector('[role="grid"][aria-label="Policies"]')?.textContent.includes('None') === true,
    ),
  )
  report('policies.audited', auditedAt - (await getLastInputTime(page)), 'ms')
  const matrixPainted = waitForElement(page, '[aria-label="Coverage"][aria-rowcount="502"] [role="gridcell"]')
  await openSection(page, 'Coverage')
  report('coverage.first-paint', (await matrixPainted) - (await getLastInputTime(page)), 'ms', '500')
}

async function measureAudit({ kubeconfig }: Cluster, context: string): Promise<void> {
  const app = await startMeasuredApp({ kubeconfig })
  try {
    const client = await connectClient(app.url)
    await client.open('contexts.list', {}).until(({ contexts }) => contexts.length > 0)
    await client.call('contexts.open', { context })
    await client
      .open('admission.catalog', { context })
      .until(value => value.policies.length >= 300 && !value.policies[0]?.isChecking, 120_000)
    const timings = client.open('diagnostics.timings', { context })
    const sample = async () => {
      await pause(2000)
      const { rss } = await app.memory()
      return { rss, requests: timings.value?.detail?.total ?? Number.NaN }
    }
    const before = await sample()
    const cpuBefore = (await readCpuSeconds(app.pid)) ?? Number.NaN
    const audit = await client
      .open('admission.audit', { context, isBackground: true })
      .until(({ state }) => state === 'done', 120_000)
    const cpuAfter = (await readCpuSeconds(app.pid)) ?? Number.NaN
    const after = await sample()
    report('background-audit.objects', audit.done, 'objects')
    report('background-audit.duration', audit.durationMs / 1000, 's')
    report('background-audit.cpu', cpuAfter - cpuBefore, 's')
    report('background-audit.resident', (after.rss - before.rss) / 1e6, 'MB')
    report('background-audit.requests', after.requests - before.requests, 'requests')
    client.close()
  } finally {
    await app.stop()
  }
}
