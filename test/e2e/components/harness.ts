/** Renders real components in Chromium without an engine. A worker's tests share one page. */
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { copyFile, mkdtemp, readFile, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContext, Page } from '@playwright/test'
import { serveStaticFile } from '#main/hosts/staticFiles.ts'
import { test as base, expect } from '../fixtures.ts'
import { collectPageErrors } from '../pageErrors.ts'
import type { RenderArgs } from './page.tsx'

const rendererDir = join(import.meta.dirname, '../../../renderer')

async function bundle(outdir: string): Promise<void> {
  const { build } = await import('esbuild')
  await build({
    entryPoints: {
      page: join(import.meta.dirname, 'page.tsx'),
      'layout.worker': join(rendererDir, 'components/graph/layout/layout.worker.ts'),
    },
    outdir,
    bundle: true,
    format: 'esm',
    define: { 'process.env.NODE_ENV': '"production"' },
    jsx: 'automatic',
    jsxImportSource: '#jsx',
    loader: { '.woff2': 'file' },
  })
  await copyFile(join(rendererDir, 'icon.svg'), join(outdir, 'icon.svg'))
  const html = await readFile(join(rendererDir, 'index.html'), 'utf8')
  const head = '<link rel="stylesheet" href="./page.css" /></head>'
  await writeFile(join(outdir, 'index.html'), html.replace('index.tsx', 'page.js').replace('</head>', head))
}

async function openPage(profile: BrowserContext): Promise<{ page: Page; pageErrors: readonly string[] }> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-components-'))
  await bundle(folder)
  const server = createServer(async ({ url = '' }, response) => {
    // esbuild does not rewrite the URLs of web workers.
    const { status, headers, body } = await serveStaticFile(folder, url.replace(/\.ts$/, '.js'), [])
    response.writeHead(status, headers).end(body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const page = await profile.newPage()
  page.on('close', () => {
    server.close()
    rmSync(folder, { recursive: true, force: true })
  })
  const pageErrors = await collectPageErrors(page)
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  return { page, pageErrors }
}

/** Not a worker fixture, because Playwright would start another worker and browser for it. */
let sharedPage: ReturnType<typeof openPage> | undefined

export const test = base.extend<{ readonly render: (...args: RenderArgs) => Promise<void> }>({
  page: async ({ profile, viewport }, use) => {
    sharedPage ??= openPage(profile)
    const { page, pageErrors } = await sharedPage
    if (viewport !== null) await page.setViewportSize(viewport)
    await page.emulateMedia({ colorScheme: 'light' })
    await use(page)
    expect(pageErrors).toEqual([])
  },
  render: async ({ page }, use) => {
    await use((...args) =>
      page.evaluate(json => window.render(...(JSON.parse(json) as RenderArgs)), JSON.stringify(args)),
    )
    await page.evaluate(() => window.render())
  },
})
