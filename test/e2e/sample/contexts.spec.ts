import { mkdtemp, writeFile } from 'node:fs/promises'
import { createServer as createHttpServer } from 'node:http'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readSavedSettings, startApp } from '../app.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openInSidebar, openPods, pinTab, tabBar } from '../navigation.ts'
import { pipeline } from '../pipeline.ts'

const kubeconfig = (contexts: readonly { name: string; server: string; namespace?: string }[]): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': contexts[0]?.name,
    clusters: contexts.map(({ name, server }) => ({ name, cluster: { server } })),
    users: contexts.map(({ name }) => ({ name, user: { token: 'secret-token' } })),
    contexts: contexts.map(({ name, namespace = 'default' }) => ({
      name,
      context: { cluster: name, user: name, namespace },
    })),
  })

/** Starts a server that counts connections and never responds. */
async function startSilentServer({
  hangsUp: closesConnections = false,
} = {}): Promise<{ server: string; connections: () => number; close: () => void }> {
  let connections = 0
  const listener = createServer(socket => {
    connections += 1
    socket.on('error', () => socket.destroy())
    if (closesConnections) socket.destroy()
  })
  await new Promise<void>(resolve => listener.listen(0, '127.0.0.1', () => resolve()))
  const address = listener.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  return {
    server: `https://127.0.0.1:${port}`,
    connections: () => connections,
    close: () => listener.close(),
  }
}

test('handles unreachable contexts', async ({ page, open }) => {
  const file = join(await mkdtemp(join(tmpdir(), 'contexts-')), 'config')
  const silentServer = await startSilentServer()
  const closingServer = await startSilentServer({ hangsUp: true })
  const contexts = Array.from({ length: 60 }, (_, index) => ({
    name: `cluster-${index}`,
    server: silentServer.server,
  }))
  await writeFile(file, kubeconfig([...contexts, { name: 'offline', server: closingServer.server }]))
  await open({ kubeconfig: file })
  const grid = page.getByRole('grid', { name: 'Contexts' })
  const filter = page.getByRole('textbox', { name: 'Filter contexts' })

  await test.step('lists all contexts without connecting to them', async () => {
    await expect(grid.getByRole('row', { name: /^cluster-0 / })).toBeVisible()
    await expect(page.getByText(/only when you open a context/)).toBeVisible()
    await filter.fill('cluster-59')
    await expect(grid.getByRole('row', { name: /cluster-59/ })).toBeVisible()
    await expectAccessible(page)
    expect(silentServer.connections()).toBe(0)
    silentServer.close()
  })

  await test.step('explains a failed connection, while another context still opens', async () => {
    await filter.fill('offline')
    await grid.getByText('offline', { exact: true }).first().click()
    await expect(page.getByRole('main')).toContainText('Cannot connect to offline')
    await expect(page.getByRole('button', { name: 'Retry' }).first()).toBeVisible()
    await expectAccessible(page)
    await page.getByRole('button', { name: 'All contexts' }).first().click()
    await filter.fill('sample')
    await grid
      .getByRole('row', { name: /^Sample cluster/ })
      .getByRole('button', { name: 'Open' })
      .click()
    await openPods(page)
    await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(3)).toBeVisible()
    closingServer.close()
  })
})

test('loads and reloads kubeconfig files', async ({ page, open }) => {
  const folder = await mkdtemp(join(tmpdir(), 'contexts-'))
  const file = join(folder, 'good')
  await writeFile(file, kubeconfig([{ name: 'first', server: 'https://127.0.0.1:1' }]))
  await writeFile(join(folder, 'bad'), 'apiVersion: v1\nkind: Config\ncontexts: [\n')
  await writeFile(
    join(folder, 'partial'),
    'apiVersion: v1\nkind: Config\ncontexts: [{name: partial, context: {cluster: missing-cluster, user: missing-user}}]\n',
  )
  await open({ kubeconfig: ['good', 'bad', 'partial'].map(name => join(folder, name)).join(':') })
  const grid = page.getByRole('grid', { name: 'Contexts' })

  await test.step('lists an invalid file and an invalid entry with their errors', async () => {
    await expect(grid.getByRole('row', { name: /^first/ })).toBeVisible()
    await expect(grid.getByRole('row', { name: /partial.*missing-cluster/ })).toBeVisible()
    await expect(page.getByText(/bad/).first()).toBeVisible()
  })

  await test.step('reloads a changed file, and lists a pasted kubeconfig', async () => {
    await writeFile(
      file,
      kubeconfig(['first', 'second'].map(name => ({ name, server: 'https://127.0.0.1:1' }))),
    )
    await expect(grid.getByRole('row', { name: /^second/ })).toBeVisible()
    await page.getByRole('button', { name: 'Paste kubeconfig' }).click()
    await expectAccessible(page)
    await page
      .getByRole('dialog')
      .getByRole('textbox')
      .fill(kubeconfig([{ name: 'third', server: 'https://127.0.0.1:1' }]))
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /Add|Keep|Paste/ })
      .click()
    await expect(grid.getByRole('row', { name: /^third/ })).toBeVisible()
  })
})

test('filters and navigates 500 contexts from 20 files by keyboard', async ({ page, open }) => {
  const folder = await mkdtemp(join(tmpdir(), 'contexts-'))
  const files = Array.from({ length: 20 }, (_, index) => join(folder, `team-${index}`))
  for (const [fileIndex, path] of files.entries()) {
    const names = Array.from({ length: 25 }, (_, index) => `c-${fileIndex}-${index}`)
    await writeFile(path, kubeconfig(names.map(name => ({ name, server: 'https://127.0.0.1:1' }))))
  }
  await open({ kubeconfig: files.join(':') })
  const grid = page.getByRole('grid', { name: 'Contexts' })
  await expect(page.getByText('500 contexts in 20 files')).toBeVisible()
  await expect(grid).toHaveAttribute('aria-rowcount', '502')
  expect(await grid.getByRole('row').count()).toBeLessThan(120)
  await page.keyboard.press('/')
  await page.keyboard.type('c-19-24')
  await expect(grid.getByRole('row', { name: /^c-19-24 / })).toBeVisible()
  await expect(grid.getByRole('row')).toHaveCount(2)
  await page.keyboard.press('Enter')
  await expect(grid).toBeFocused()
  // `m` opens the context menu.
  await page.keyboard.press('m')
  await page.getByRole('menuitem', { name: 'Make read-only' }).press('Enter')
  await expect(grid.getByRole('row', { name: /^c-19-24 .*read-only/ })).toBeVisible()
  const details = page.getByRole('complementary', { name: 'Context details' })
  await expect(details).toContainText(join(folder, 'team-19'))
  await details.getByRole('radio', { name: 'Color 10' }).press('Space')
  await expect(details).toHaveAttribute('data-context-color', '9')
  await details.getByRole('button', { name: /Namespaces/ }).click()
  await page.getByRole('textbox', { name: 'Search namespaces' }).fill('shop')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('option', { name: 'shop' })).toHaveAttribute('aria-selected', 'true')
  await page.keyboard.press('Escape')
  await expectAccessible(page)
})

/** Starts a server that serves only /version, which is enough for a context to become ready. */
async function startMinimalServer(): Promise<{ server: string; close: () => void }> {
  const httpServer = createHttpServer((request, response) => {
    response.setHeader('content-type', 'application/json')
    const { pathname } = new URL(request.url ?? '', 'http://x')
    const isVersionRequest = pathname === '/version'
    response.statusCode = isVersionRequest ? 200 : 404
    const status = { kind: 'Status', status: 'Failure', code: 404, reason: 'NotFound' }
    response.end(JSON.stringify(isVersionRequest ? { gitVersion: 'v1.36.0' } : status))
  })
  await new Promise<void>(resolve => httpServer.listen(0, '127.0.0.1', () => resolve()))
  const address = httpServer.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  return { server: `http://127.0.0.1:${port}`, close: () => httpServer.close() }
}

test('keeps a context open and shows a notice when its kubeconfig entry changes or is removed', async ({
  page,
  open,
}) => {
  const folder = await mkdtemp(join(tmpdir(), 'contexts-'))
  const file = join(folder, 'config')
  const [oldServer, newServer] = [await startMinimalServer(), await startMinimalServer()]
  await writeFile(file, kubeconfig([{ name: 'staging', server: oldServer.server }]))
  await open({ kubeconfig: file })
  await page
    .getByRole('grid', { name: 'Contexts' })
    .getByRole('row', { name: /^staging/ })
    .dblclick()
  const banner = page.getByRole('banner')
  await expect(banner).toContainText('v1.36.0')
  await writeFile(file, kubeconfig([{ name: 'staging', server: newServer.server }]))
  const view = page.getByRole('main').locator('[data-view-active]')
  await expect(view.getByText('Context staging changed in the kubeconfig (server).')).toBeVisible()
  await expect(banner).toContainText('v1.36.0')
  await view.getByRole('button', { name: 'Reconnect' }).click()
  await expect(view.getByText('changed in the kubeconfig')).toHaveCount(0)
  await expect(banner).toContainText('v1.36.0')
  await writeFile(file, kubeconfig([{ name: 'other', server: 'https://127.0.0.1:1' }]))
  await expect(view.getByText(/staging was removed from/)).toBeVisible()
  await expect(banner).toContainText('v1.36.0')
  // The context stays in the list while it is open.
  await page.getByRole('button', { name: 'All contexts' }).click()
  await expect(
    page
      .getByRole('grid', { name: 'Contexts' })
      .getByRole('row', { name: /^staging .*open · removed from kubeconfig/ }),
  ).toBeVisible()
  oldServer.close()
  newServer.close()
})

test('rejects a reused one-time link and restores tabs after a restart', async ({ page, open, context }) => {
  const dataFolder = await mkdtemp(join(tmpdir(), 'restart-'))
  const app = await open({ dataFolder })
  await openPods(page)

  await test.step('rejects a reused link in a second window and shows instructions', async () => {
    const second = await context.newPage()
    await second.goto(app.url)
    await expect(second.getByText(/used|gatehouse serve/i).first()).toBeVisible()
    await second.close()
    // The first window keeps its session after a reload.
    await page.reload()
    await expect(page.getByRole('contentinfo')).toContainText('live')
  })

  await test.step('restores the tabs after a restart', async () => {
    await pinTab(page)
    await openInSidebar(page, 'Webhooks')
    await expect(pipeline(page)).toBeVisible()
    await expect.poll(() => readSavedSettings(app)).toContain('/webhooks')
    await page.goto('about:blank')
    await app.stop()
    await open({ dataFolder })
    await expect(tabBar(page).getByRole('link', { name: 'Pods' })).not.toHaveAttribute('data-preview')
    await expect(tabBar(page).getByRole('link', { name: 'Webhooks' })).toHaveAttribute('data-preview')
  })
})

test('accepts a new token in an open tab', async ({ page }) => {
  const first = await startApp()
  await page.goto(first.url)
  await openPods(page)
  const { port } = new URL(first.url)
  await first.stop()
  await expect(page.getByText('Lost the connection to the Gatehouse backend', { exact: true })).toBeVisible()
  const second = await startApp({ args: ['--port', port] })
  try {
    await expect(page.getByText('This link is not valid')).toBeVisible()
    await expect(page.getByText('gatehouse serve')).toBeVisible()
    await page.evaluate(address => {
      location.href = address
    }, second.url)
    await openPods(page)
    await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(3)).toBeVisible()
    expect(page.url()).not.toContain('token')
  } finally {
    await second.stop()
  }
})

test('distinguishes contexts with the same name in the navigation rail, the header and lists', async ({
  page,
  open,
}) => {
  const folder = await mkdtemp(join(tmpdir(), 'contexts-'))
  const [serverA, serverB] = [await startMinimalServer(), await startMinimalServer()]
  const files = [join(folder, 'one'), join(folder, 'other')]
  await writeFile(files[0] ?? '', kubeconfig([{ name: 'team', server: serverA.server }]))
  await writeFile(files[1] ?? '', kubeconfig([{ name: 'team', server: serverB.server }]))
  await open({ kubeconfig: files.join(':') })
  const grid = page.getByRole('grid', { name: 'Contexts' })
  const rail = page.getByRole('navigation', { name: 'Contexts' })
  await expect(grid.getByRole('row', { name: /^team/ })).toHaveCount(2)
  const palette = page.getByRole('dialog', { name: 'Command palette' })
  for (const { server } of [serverA, serverB]) {
    await expect(palette).toHaveCount(0)
    await page.keyboard.press('ControlOrMeta+k')
    // Search by server, because the name matches both.
    await palette.getByRole('combobox').fill(new URL(server).host)
    await expect(page.getByRole('option')).toHaveCount(1)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('banner')).toContainText(new URL(server).host)
  }
  const tiles = rail.getByRole('button', { name: /^team · / })
  await expect(tiles).toHaveCount(2)
  expect((await tiles.allInnerTexts()).sort()).toEqual(['T1', 'T2'])
  const colors = await tiles.evaluateAll(elements =>
    elements.map(tile => tile.getAttribute('data-context-color')),
  )
  expect(new Set(colors).size).toBe(2)
  await goTo(page, 'l/core/v1/pods')
  await page.getByRole('button', { name: /^Contexts: team/ }).press('Enter')
  for (const { server } of [serverA, serverB])
    await expect(page.getByRole('option', { name: `team · ${new URL(server).host}` })).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await expect(grid).toBeHidden()
  serverA.close()
  serverB.close()
})

test('switches among 300 contexts by keyboard', async ({ page, open }) => {
  const file = join(await mkdtemp(join(tmpdir(), 'contexts-')), 'config')
  const { server, close } = await startMinimalServer()
  const names = Array.from({ length: 300 }, (_, index) => `gke_project${index}_us-east1_shop-${index}`)
  await writeFile(file, kubeconfig(names.map(name => ({ name, server }))))
  await open({ kubeconfig: file })
  await page.getByRole('row', { name: /^shop-0 / }).dblclick()
  await page
    .getByRole('banner')
    .getByRole('button', { name: /^shop-0/ })
    .press('Enter')
  await expect(page.getByRole('option').first()).toContainText('shop-0')
  await page.keyboard.type('project29')
  await expect(page.getByRole('option')).toHaveCount(11)
  await expectAccessible(page)
  for (const key of ['ArrowDown', 'End', 'Enter']) await page.keyboard.press(key)
  await expect(page).toHaveTitle('shop-299 — Gatehouse')
  close()
})
