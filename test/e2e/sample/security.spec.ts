import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test as baseTest } from '@playwright/test'
import { startApp } from '../app.ts'
import { expect, test } from '../fixtures.ts'
import { openPods } from '../navigation.ts'
import { collectPageErrors } from '../pageErrors.ts'

/** A local server on another origin, which the app must never contact. */
let externalServer: Server
const requestedUrls: string[] = []
baseTest.beforeAll(async () => {
  externalServer = createServer((request, response) => {
    requestedUrls.push(request.url ?? '')
    response.setHeader('access-control-allow-origin', '*').end('export {}')
  })
  await new Promise<void>(resolve => externalServer.listen(0, '127.0.0.1', resolve))
})
baseTest.afterAll(() => new Promise<void>(resolve => externalServer.close(() => resolve())))
baseTest.beforeEach(() => {
  requestedUrls.length = 0
})
const externalOrigin = (): string => `http://127.0.0.1:${(externalServer.address() as AddressInfo).port}`

/**
 * Forbidden operations and the error that `collectPageErrors` must report for each. Calls to eval are
 * deferred, because code that `page.evaluate` runs directly is exempt from the CSP.
 */
const attempts: readonly (readonly [string, (origin: string) => unknown, RegExp])[] = [
  // biome-ignore lint/security/noGlobalEval: tests that eval is blocked
  ['eval', () => void setTimeout(() => globalThis.eval('1'), 0), /policy: script-src eval/],
  [
    'the Function constructor',
    () => void setTimeout(() => new Function('return 1'), 0),
    /policy: script-src eval/,
  ],
  [
    'setTimeout with a string',
    () => setTimeout('window.ran = 1' as unknown as () => void, 0),
    /policy: script-src/,
  ],
  [
    'an inline script',
    () => {
      const script = document.createElement('script')
      script.textContent = 'window.ran = 1'
      document.body.append(script)
    },
    /policy: script-src-elem inline/,
  ],
  [
    'an inline event handler',
    () => {
      document.body.insertAdjacentHTML('beforeend', '<img src="./none.png" onerror="window.ran = 1">')
    },
    /policy: script-src-attr inline/,
  ],
  [
    'an inline style',
    () => {
      document.body.append(Object.assign(document.createElement('style'), { textContent: 'p{}' }))
    },
    /policy: style-src-elem inline/,
  ],
  [
    'a cross-origin script',
    origin => {
      document.body.append(Object.assign(document.createElement('script'), { src: `${origin}/x.js` }))
    },
    /policy: script-src-elem http:\/\/127/,
  ],
  [
    'a cross-origin image',
    origin => {
      document.body.append(Object.assign(document.createElement('img'), { src: `${origin}/x.png` }))
    },
    /policy: img-src/,
  ],
  [
    'a data: image',
    () => {
      document.body.append(
        Object.assign(document.createElement('img'), { src: 'data:image/gif;base64,R0lGODlhAQABAAAAACw=' }),
      )
    },
    /policy: img-src data/,
  ],
  [
    'a frame',
    origin => {
      document.body.append(Object.assign(document.createElement('iframe'), { src: `${origin}/x.html` }))
    },
    /policy: (frame|child|default)-src/,
  ],
  ['a request', origin => void fetch(`${origin}/x`).catch(() => null), /policy: connect-src/],
  ['a request to our own origin', () => void fetch('./index.html').catch(() => null), /policy: connect-src/],
  ['a beacon', origin => navigator.sendBeacon(`${origin}/x`, 'secret'), /policy: connect-src/],
  [
    'a cross-origin WebSocket',
    origin => void new WebSocket(origin.replace('http', 'ws')),
    /policy: connect-src/,
  ],
  ['a blob: worker', () => void new Worker(URL.createObjectURL(new Blob(['1']))), /policy: worker-src/],
  [
    'a base element',
    origin => {
      document.head.append(Object.assign(document.createElement('base'), { href: origin }))
    },
    /policy: base-uri/,
  ],
  [
    'a form',
    origin => {
      const form = Object.assign(document.createElement('form'), { action: `${origin}/x`, method: 'post' })
      document.body.append(form)
      form.submit()
    },
    /policy: form-action/,
  ],
  [
    'a javascript: URL',
    () => {
      const link = Object.assign(document.createElement('a'), { href: 'javascript:window.ran=1' })
      document.body.append(link)
      link.click()
    },
    /policy: script-src(-elem)? inline/,
  ],
  [
    'an uncaught error',
    () =>
      void setTimeout(() => {
        throw new Error('thrown on purpose')
      }, 0),
    /uncaught: thrown on purpose/,
  ],
  ['a dialog', () => alert('injected'), /dialog: injected/],
  ['a window', () => void window.open('about:blank'), /window: about:blank/],
]

// These two tests use `baseTest`, because the `open` fixture fails a test on any page error.
baseTest('collectPageErrors reports CSP violations, errors, dialogs and new windows', async ({ page }) => {
  const errors = await collectPageErrors(page)
  const app = await startApp()
  try {
    await page.goto(app.url)
    await openPods(page)
    await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(1)).toBeVisible()
    expect(errors).toEqual([])
    for (const [name, attempt, expected] of attempts) {
      const previousErrorCount = errors.length
      // Only some attempts throw, so check the reported errors instead.
      await page.evaluate(attempt as (origin: string) => unknown, externalOrigin()).catch(() => null)
      await expect
        .poll(() => errors.slice(previousErrorCount).join('\n'), { message: name })
        .toMatch(expected)
    }
    expect(await page.evaluate(() => 'ran' in window)).toBe(false)
    expect(requestedUrls).toEqual([])
  } finally {
    await page.close()
    await app.stop()
  }
})

baseTest('collectPageErrors reports a remote request that no CSP blocks', async ({ page }) => {
  const errors = await collectPageErrors(page)
  await page.route('http://127.0.0.1:9/', route =>
    route.fulfill({ contentType: 'text/html', body: `<img src="${externalOrigin()}/seen.png">` }),
  )
  await page.goto('http://127.0.0.1:9/')
  await expect.poll(() => errors.join()).toContain(`remote content: ${externalOrigin()}/seen.png`)
})

test('the page exposes no Node.js or backend globals, and its URL has no token', async ({ page, open }) => {
  await open()
  await openPods(page)
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(1)).toBeVisible()
  const names = ['require', 'process', 'module', 'Buffer', 'global', '__dirname', 'gatehouse', 'electron']
  expect(await page.evaluate(globalNames => globalNames.filter(name => name in window), names)).toEqual([])
  expect(page.url()).not.toContain('token')
  expect(await page.evaluate(() => [document.cookie, localStorage.length])).toEqual(['', expect.any(Number)])
})

test('the page is granted no permissions other than storage-access', async ({ page, open, context }) => {
  await context.clearPermissions()
  await open()
  await openPods(page)
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(1)).toBeVisible()
  const states = await page.evaluate(() =>
    Promise.all(
      [
        'geolocation',
        'notifications',
        'camera',
        'microphone',
        'midi',
        'clipboard-read',
        'storage-access',
        'local-fonts',
      ].map(async name => {
        try {
          return `${name} ${(await navigator.permissions.query({ name: name as PermissionName })).state}`
        } catch {
          return `${name} unknown`
        }
      }),
    ),
  )
  expect(states.filter(state => state.endsWith('granted') && !state.startsWith('storage-access'))).toEqual([])
})

test('the CSP forbids framing, unsafe sources and wildcards', async ({ page, open }) => {
  const app = await open({})
  const headers = await page.request.get(new URL('/', app.url).href).then(response => response.headers())
  expect(headers['content-security-policy']).toContain("frame-ancestors 'none'")
  expect(headers['content-security-policy']).not.toMatch(/unsafe|data:|\*/)
})

test('another origin cannot fetch files or open a WebSocket', async ({ page, open, browser }) => {
  const app = await open({})
  await openPods(page)
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(1)).toBeVisible()
  const externalPage = await browser.newPage()
  await externalPage.goto(externalOrigin())
  const origin = new URL(app.url).origin
  const result = await externalPage.evaluate(async address => {
    const read = await fetch(address).then(
      response => response.text(),
      () => 'refused',
    )
    const socket = await new Promise(resolve => {
      const ws = new WebSocket(`${address.replace('http', 'ws')}/ws`)
      ws.onopen = () => resolve('open')
      ws.onerror = () => resolve('refused')
    })
    return { read, socket }
  }, origin)
  expect(result).toEqual({ read: 'refused', socket: 'refused' })
  await externalPage.close()
})
