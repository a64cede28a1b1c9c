import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test'
import { launchOptions } from '../../build/chromium.ts'

/** Launches headless Chromium with the same flags as the end-to-end tests. */
export function launchBrowser(): Promise<Browser> {
  return chromium.launch(launchOptions)
}

/** Measurements collected in the page, in milliseconds on the page's clock. */
interface PageMetrics {
  /** Durations of tasks over 50 ms. */
  longTasks: number[]
  /** Latency from each key press to the next paint. */
  keys: number[]
  /** The time of the last click or key press. */
  lastInput: number
  /** Animation frame intervals, recorded while `framesOn` is set. */
  frames: number[]
  framesOn: boolean
  /** Resolves with the time of the first paint at which `predicate` is true. */
  painted(predicate: () => boolean): Promise<number>
}

declare global {
  interface Window {
    bench: PageMetrics
  }
}

/** Opens an instrumented page in a fresh browser context. */
export async function openPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1600, height: 1000 } })
  const page = await context.newPage()
  await page.addInitScript(instrumentPage)
  return page
}

/** Runs in the page, so it cannot reference outer variables. */
function instrumentPage(): void {
  // A message posted from an animation frame is delivered after that frame was drawn.
  const afterPaint = (run: () => void): void => {
    const channel = new MessageChannel()
    channel.port1.onmessage = run
    channel.port2.postMessage(null)
  }
  const bench: PageMetrics = {
    longTasks: [],
    keys: [],
    lastInput: 0,
    frames: [],
    framesOn: false,
    painted: predicate =>
      new Promise((resolve, reject) => {
        const deadline = performance.now() + 120_000
        const check = (now: number): void => {
          if (predicate()) afterPaint(() => resolve(performance.now()))
          else if (now > deadline) reject(new Error('timed out after two minutes waiting for paint'))
          else requestAnimationFrame(check)
        }
        requestAnimationFrame(check)
      }),
  }
  window.bench = bench
  new PerformanceObserver(list => {
    for (const { duration } of list.getEntries()) bench.longTasks.push(duration)
  }).observe({ type: 'longtask', buffered: true })
  const onInput = (event: Event): void => {
    bench.lastInput = event.timeStamp
  }
  addEventListener('click', onInput, true)
  addEventListener('dblclick', onInput, true)
  addEventListener(
    'keydown',
    event => {
      onInput(event)
      requestAnimationFrame(() => afterPaint(() => bench.keys.push(performance.now() - event.timeStamp)))
    },
    true,
  )
  let lastFrameTime = 0
  const onFrame = (now: number): void => {
    if (bench.framesOn) {
      if (lastFrameTime > 0) bench.frames.push(now - lastFrameTime)
      lastFrameTime = now
    } else lastFrameTime = 0
    requestAnimationFrame(onFrame)
  }
  addEventListener('bench-frames', () => requestAnimationFrame(onFrame), { once: true })
}

/**
 * Resolves with the paint time once the active grid has rows, or exactly `count` rows if given.
 * @param label the grid's accessible name; empty for any grid
 */
export function waitForRows(page: Page, label: string, count: number | null): Promise<number> {
  return page.evaluate(
    ([name, expected]) =>
      window.bench.painted(() => {
        const labelSelector = name === '' ? '' : `[aria-label="${name}"]`
        const grids = document.querySelectorAll(`[data-view-active] [role="grid"]${labelSelector}`)
        return [...grids].some(grid => {
          const rows = Number(grid.getAttribute('aria-rowcount')) - 1
          const firstCell = grid.querySelector('[role="row"][aria-rowindex="2"] [role="gridcell"]')
          return (firstCell?.textContent ?? '') !== '' && (expected === null || rows === expected)
        })
      }),
    [label, count] as const,
  )
}

export function getLastInputTime(page: Page): Promise<number> {
  return page.evaluate(() => window.bench.lastInput)
}

/** Opens a context on the Namespaces list, so no pods are loaded yet, and waits for discovery. */
export async function openContext(page: Page, file: string, name: string): Promise<void> {
  const route = `#/c/${encodeURIComponent(`${file}#${name}`)}/l/core/v1/namespaces`
  await page.getByRole('grid', { name: 'Contexts' }).waitFor()
  await page.evaluate(hash => {
    location.hash = hash
  }, route)
  const painted = waitForRows(page, 'Namespaces', null)
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  await painted
  await kindLink(page, 'Pods').waitFor()
}

/** Locates a kind's link in the sidebar. */
export function kindLink(page: Page, title: string) {
  return page.getByRole('navigation', { name: 'Cluster' }).getByRole('link', { name: title }).first()
}

/** Returns the page's heap size in bytes after garbage collection. */
export async function measurePageHeap(page: Page): Promise<number> {
  const session: CDPSession = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  await session.send('HeapProfiler.collectGarbage')
  const { usedSize } = await session.send('Runtime.getHeapUsage')
  await session.detach()
  return usedSize
}

export function pause(milliseconds: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, milliseconds))
}

/** Opens the fake cluster's context, named `crowd`, and waits until its list of `count` pods is painted. */
export async function showPods(page: Page, url: string, kubeconfig: string, count: number): Promise<void> {
  await page.goto(url)
  await openContext(page, kubeconfig, 'crowd')
  // Under churn, replaced pods briefly disappear, so the count matches only intermittently.
  const painted = waitForRows(page, 'Pods', count)
  await kindLink(page, 'Pods').click()
  await painted
}

/** Roughly the repeat rate of a held key. */
const keyIntervalMs = 100

/** Moves down the list, with an occasional move up or PageDown. */
export async function pressKeys(page: Page, seconds: number): Promise<void> {
  const deadline = Date.now() + seconds * 1000
  for (let index = 1; Date.now() < deadline; index++) {
    await page.keyboard.press(index % 20 === 0 ? 'PageDown' : index % 7 === 0 ? 'k' : 'j')
    await pause(keyIntervalMs)
  }
}
