import type { BrowserContext, Page } from '@playwright/test'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { type App, startApp } from '../app.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { focusMainView, openPods } from '../navigation.ts'
import { collectPageErrors } from '../pageErrors.ts'

const podManifests = `
apiVersion: v1
kind: Pod
metadata: {name: shop-0, namespace: default}
spec:
  containers:
    - {name: shop, image: shop, command: [sh, -c, "sleep 100000"]}
    - {name: proxy, image: proxy, command: [sh, -c, "sleep 100000"]}
---
apiVersion: v1
kind: Pod
metadata: {name: solo, namespace: default}
spec:
  containers:
    - {name: main, image: solo, command: [sh, -c, "sleep 100000"]}
`

let cluster: Cluster

test.beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(podManifests)
  await cluster.kubectl(['wait', '--for=condition=Ready', 'pod', '--all', '--timeout=60s'])
})
test.afterAll(() => cluster?.stop())

const terminalScreen = (page: Page) => page.getByRole('tabpanel').locator('.xterm-rows')
const dock = (page: Page) => page.getByRole('region', { name: 'Dock' })
const dockTabs = (page: Page) => dock(page).getByRole('tab')

/** Filters the Pods list to one pod and selects it. */
async function goToPod(page: Page, name: string): Promise<void> {
  const rows = page.getByRole('grid', { name: 'Pods' }).getByRole('row')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await page.keyboard.press('/')
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type(name)
  await expect(rows).toHaveCount(2)
  await expect(rows.last()).toContainText(name)
  await page.keyboard.press('Enter')
  await page.keyboard.press('g')
  await expect(page.getByRole('complementary', { name: 'Row details' })).toContainText(name)
}

async function openCluster(page: Page): Promise<void> {
  await page.getByRole('row', { name: /127\.0\.0\.1/ }).dblclick()
  await openPods(page)
}

async function typeLine(page: Page, text: string): Promise<void> {
  await page.keyboard.type(text)
  await page.keyboard.press('Enter')
}

test('resizes, exits, reopens and switches between shells with the keyboard', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await openCluster(page)
  await goToPod(page, 'solo')
  await page.keyboard.press('s')
  await expect(terminalScreen(page)).toContainText('#')
  const sizeLabel = dock(page).getByText(/^\d+ × \d+$/)
  const [columns, rows] = ((await sizeLabel.textContent()) ?? '').split(' × ')
  await typeLine(page, 'stty size')
  await expect(terminalScreen(page)).toContainText(`${rows} ${columns}`)
  await expectAccessible(page)

  await page.keyboard.press('ControlOrMeta+Shift+M')
  await expect(sizeLabel).not.toHaveText(`${columns} × ${rows}`)
  const maximizedRows = ((await sizeLabel.textContent()) ?? '').split(' × ')[1]
  await typeLine(page, 'clear; stty size')
  await expect(terminalScreen(page)).toContainText(`${maximizedRows} ${columns}`)
  await page.keyboard.press('ControlOrMeta+Shift+M')

  await typeLine(page, 'exit 3')
  await expect(dock(page).getByText('Exited with code 3.')).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(dock(page).getByText('Exited with code 3.')).toBeHidden()
  await typeLine(page, 'clear; echo $((6*7)) again')
  await expect(terminalScreen(page)).toContainText('42 again')

  await focusMainView(page)
  await goToPod(page, 'shop-0')
  await page.keyboard.press('s')
  const containerDialog = page.getByRole('dialog', { name: 'Open a shell in shop-0' })
  await expect(containerDialog).toContainText('Container')
  await page.keyboard.press('Enter')
  await expect(dockTabs(page)).toHaveCount(2)
  await expect(terminalScreen(page)).toContainText('#')
  await typeLine(page, 'echo second $((40+2))')
  await expect(terminalScreen(page)).toContainText('second 42')
  await page.keyboard.press('ControlOrMeta+Shift+ArrowLeft')
  await expect(terminalScreen(page)).toContainText('42 again')
  await expect(page.getByRole('contentinfo')).toContainText('2 terminals')

  // Terminals run in the main process, so they survive a page reload.
  await page.reload()
  await expect(dockTabs(page)).toHaveCount(2)
  await page.keyboard.press('ControlOrMeta+Shift+ArrowDown')
  await page.keyboard.press('ControlOrMeta+Shift+ArrowLeft')
  await expect(terminalScreen(page)).toContainText('42 again')
  await typeLine(page, 'clear; echo still $((40+2))')
  await expect(terminalScreen(page)).toContainText('still 42')

  await dockTabs(page).first().focus()
  await page.keyboard.press('Delete')
  await page
    .getByRole('dialog', { name: 'Close this running terminal?' })
    .getByText('Close terminal')
    .press('Enter')
  await expect(dockTabs(page)).toHaveCount(1)
})

test.describe('terminal output', () => {
  let context: BrowserContext
  let page: Page
  let app: App
  let pageErrors: readonly string[]

  test.beforeAll(async ({ browser }) => {
    app = await startApp({ kubeconfig: cluster.kubeconfig })
    context = await browser.newContext({ viewport: { width: 1200, height: 800 } })
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    page = await context.newPage()
    pageErrors = await collectPageErrors(page)
    await page.goto(app.url)
    await openCluster(page)
    await goToPod(page, 'solo')
    await page.keyboard.press('s')
    await expect(terminalScreen(page)).toContainText('#')
    await typeLine(page, "exec bash --norc; PS1='# '")
  })
  test.beforeEach(async () => {
    await page.keyboard.type("PS1='# '; clear")
    await page.keyboard.press('Enter')
    // Otherwise a test can match the output of the previous one.
    await expect(terminalScreen(page)).toHaveText(/^\s*[#$]\s*$/)
    await page.evaluate(() => navigator.clipboard.writeText('original clipboard'))
  })
  test.afterAll(async () => {
    await context?.close()
    await app?.stop()
    expect(pageErrors).toEqual([])
  })

  const queries: readonly (readonly [string, string])[] = [
    ['title queries', '\\e]2;rm -rf\\a\\e[21t\\e[20t'],
    ['color queries', '\\e]10;?\\a\\e]11;?\\a\\e]4;1;?\\a'],
    ['setting and mode queries', '\\eP$qm\\e\\\\\\e[?2026$p\\e[4$p'],
    ['window size queries', '\\e[14t\\e[18t\\e[19t'],
    ['clipboard reads and writes', '\\e]52;c;ZXZpbA==\\a\\e]52;c;?\\a'],
    ['version queries', '\\e[>c\\e[=c\\e[>q\\e[5n'],
  ]
  // The cursor position query does get a reply, since line editors need it. It serves as a sentinel: a reply
  // to any earlier query would arrive first.
  for (const [label, text] of queries)
    test(`ignores ${label}`, async () => {
      await typeLine(page, `printf '${text}\\e[6n'; read -s -d R a; echo "reply \${a}." | cat -v`)
      await expect(terminalScreen(page)).toContainText(/reply \^\[\[\d+;\d+\./)
      await expect(page).toHaveTitle(/Gatehouse/)
      await expect(dockTabs(page).first()).toContainText('solo')
      expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('original clipboard')
    })

  // xterm overlays the text and detects links on mouse move, so hover first and force the click.
  async function clickLink(text: string, modifiers: readonly 'Control'[]): Promise<void> {
    const span = terminalScreen(page).locator('span', { hasText: new RegExp(`^${text}$`) })
    await span.hover({ force: true })
    await span.click({ force: true, modifiers: [...modifiers] })
  }

  test("shows a hyperlink's target only on Ctrl+click", async () => {
    await typeLine(
      page,
      `printf '\\e]8;;https://evil.example/x\\e\\\\bank\\e]8;;\\e\\\\ \\e]8;;javascript:alert(1)\\e\\\\script\\e]8;;\\e\\\\\\n'`,
    )
    await clickLink('bank', [])
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await clickLink('bank', ['Control'])
    await expect(page.getByRole('dialog')).toContainText('https://evil.example/x')
    await page.keyboard.press('Escape')
    await clickLink('script', ['Control'])
    await typeLine(page, 'echo done')
    await expect(terminalScreen(page)).toContainText(/done\s*#/)
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  test('strips bidi overrides and zero-width characters', async () => {
    await typeLine(
      page,
      `clear; printf 'x\\342\\200\\256gnp.exe pay\\342\\200\\213load a\\0b \\e[38;2;255;90;0morange\\e[0m\\n'`,
    )
    await expect(terminalScreen(page)).toContainText('xgnp.exe payload ab orange')
    const text = await terminalScreen(page).textContent()
    expect(text).not.toMatch(/[\u200b\u202a-\u202e]/)
    const coloredSpan = terminalScreen(page).locator('span', { hasText: /^orange$/ })
    expect(await coloredSpan.evaluate(element => getComputedStyle(element).color)).toMatch(
      /^rgb\(\d+, \d+, 0\)$/,
    )
  })

  test('stays responsive after a 10 MB line and an output flood', { tag: '@soak' }, async () => {
    await typeLine(page, `clear; head -c 10000000 /dev/zero | tr '\\0' x; echo; echo "long $((40+2))"`)
    await expect(terminalScreen(page)).toContainText('long 42')
    await typeLine(page, 'yes')
    await expect(terminalScreen(page)).toContainText('y')
    await page.keyboard.press('Control+c')
    await typeLine(page, 'clear; echo "recovered $((40+2))"')
    await expect(terminalScreen(page)).toContainText('recovered 42')
  })

  test('confirms a multiline paste and reveals its hidden characters', async () => {
    await page.evaluate(() =>
      navigator.clipboard.writeText('echo pasted-$((1+1))\necho \u001b]0;x\u0007two\n'),
    )
    await page.keyboard.press('Control+Shift+V')
    const confirmation = page.getByRole('dialog', { name: 'Paste 2 lines?' })
    await expect(confirmation).toContainText('⟨U+001B⟩')
    await expectAccessible(page)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('textbox', { name: 'Terminal in solo' })).toBeFocused()
    await typeLine(page, 'echo none')
    await expect(terminalScreen(page)).toContainText(/none\s*#/)
    await expect(terminalScreen(page)).not.toContainText('pasted')
    await page.keyboard.press('Control+Shift+V')
    await confirmation.getByRole('button', { name: 'Paste', exact: true }).press('Enter')
    await expect(page.getByRole('textbox', { name: 'Terminal in solo' })).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(terminalScreen(page)).toContainText('pasted-2')
  })

  test('searches the output', async () => {
    await typeLine(page, 'printf "needle\\nhay\\nneedle\\n"; clear; printf "needle\\nhay\\nneedle\\n"')
    await page.keyboard.press('ControlOrMeta+f')
    await page.keyboard.type('needle')
    await expect(dock(page).getByText(/^\d of \d$|matches/)).toBeVisible()
    await page.keyboard.press('Escape')
    await typeLine(page, 'echo back')
    await expect(terminalScreen(page)).toContainText(/back\s*#/)
  })
})

test('previews and creates a debug container, and blocks shells in a read-only context', async ({
  page,
  open,
}) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await openCluster(page)
  await goToPod(page, 'shop-0')
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('debug container in')
  await expect(page.getByRole('option', { name: /^Debug container in shop-0/ })).toBeVisible()
  await page.keyboard.press('Enter')
  const dialog = page.getByRole('dialog', { name: 'Debug Pod shop-0' })
  await dialog.getByRole('textbox', { name: 'Command' }).fill('sh')
  await dialog.getByRole('button', { name: 'Preview' }).press('Enter')
  await expect(dialog).toContainText('ephemeralContainers')
  await expectAccessible(page)
  await dialog.getByRole('button', { name: /^Create in / }).press('Enter')
  await expect(dialog).toBeHidden()
  await expect(dockTabs(page)).toHaveCount(1)
  await expect(page.getByRole('textbox', { name: 'Terminal in shop-0' })).toBeFocused()
  await typeLine(page, 'echo debugged $((40+2))')
  await expect(terminalScreen(page)).toContainText('debugged 42')

  await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
  await page.goto(page.url().replace(/#.*/, '#/'))
  await page.getByRole('row', { name: /127\.0\.0\.1/ }).click()
  await page.keyboard.press('m')
  await page.getByRole('menuitem', { name: 'Make read-only' }).press('Enter')
  await expect(dock(page).getByText('read-only').first()).toBeVisible()
  await page.goBack()
  await expect(page.getByRole('complementary', { name: 'Row details' })).toContainText('shop-0')
  await page.getByRole('grid', { name: 'Pods' }).focus()
  await page.keyboard.press('s')
  await expect(page.getByRole('dialog')).toContainText('read-only')
  await page.keyboard.press('Escape')
  await page.getByRole('grid', { name: 'Pods' }).getByText('shop-0').dblclick()
  await expect(page.locator('[data-view-active]').getByRole('button', { name: /^Shell/ })).toBeDisabled()
})
