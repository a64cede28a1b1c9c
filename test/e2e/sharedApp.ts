import { expect, type Page } from '@playwright/test'
import { type Client, connectClient } from '../client/index.ts'
import { type App, startAppOnStablePort } from './app.ts'

/** The sample cluster starts a rollout after 25 seconds, which a short test does not expect. */
const maxAgeMs = 15_000

/** A sample-cluster engine shared by a worker's tests until one of them modifies the cluster. */
export class SharedApp {
  #running: { readonly app: App; readonly client: Client; readonly startedAt: number } | undefined

  async open(page: Page): Promise<App> {
    if (this.#running === undefined) {
      const app = await startAppOnStablePort(0)
      this.#running = { app, client: await connectClient(app.url), startedAt: Date.now() }
    }
    const { app, client } = this.#running
    const { origin } = new URL(app.url)
    // The token works only once, so the page gets the session key as it would after a reload.
    await page.addInitScript(
      ([appOrigin, key = '']) =>
        location.origin === appOrigin && sessionStorage.setItem('gatehouse.session', key),
      [origin, client.session],
    )
    await page.goto(origin)
    return app
  }

  /** Prepares the engine for the next test, or stops it. Call it after the page has closed. */
  async reset(): Promise<void> {
    if (this.#running === undefined) return
    const { client, startedAt } = this.#running
    if (Date.now() - startedAt > maxAgeMs || !(await isUnchanged(client))) return this.stop()
    // A closing page saves its tabs, and then releases its window.
    await expect.poll(() => nextWindowIndex(client), { intervals: [20] }).toBe(0)
    await client.call('contexts.close', { context: 'sample' })
    await client.call('settings.clear', { category: 'settings' })
  }

  async stop(): Promise<void> {
    this.#running?.client.close()
    await this.#running?.app.stop()
    this.#running = undefined
  }
}

/** False after a write, a draft or an added context. */
async function isUnchanged(client: Client): Promise<boolean> {
  const storageUsage = await client.call('settings.stored', {})
  const list = client.open('contexts.list', {})
  const { contexts } = await list.until(() => true)
  list.close()
  return (
    contexts.length === 1 &&
    storageUsage.every(({ category, bytes }) => category === 'settings' || category === 'log' || bytes === 0)
  )
}

async function nextWindowIndex(client: Client): Promise<number> {
  const stream = client.open('host.window', { page: crypto.randomUUID() })
  const index = await stream.until(() => true)
  stream.close()
  return index
}
