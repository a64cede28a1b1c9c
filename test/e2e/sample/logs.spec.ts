import { mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { findInvisibleCharacters } from '../hostile/inert.ts'
import { goTo, openPods } from '../navigation.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

const logGrid = (page: Page): Locator => page.getByRole('grid', { name: /^Log of/ })
const lines = (page: Page): Locator => logGrid(page).getByRole('row')
const statusBar = (page: Page): Locator => page.getByRole('group', { name: 'Log status' })
const field = (page: Page, name: string): Locator => page.getByRole('textbox', { name })

/** Reads the number of buffered lines from the status bar. */
async function getLineCount(page: Page): Promise<number> {
  const [, count = '0'] = /([\d,]+) lines?(?!s?\/s)/.exec((await statusBar(page).textContent()) ?? '') ?? []
  return Number(count.replaceAll(',', ''))
}

async function openLogs(page: Page, query: string): Promise<void> {
  await goTo(page, `logs?${query}`)
  await expect(lines(page).nth(5)).toBeVisible()
}

test('opens logs from a list by keyboard, then follows, searches, filters, pauses and saves them', async ({
  page,
  open,
}) => {
  // `open({})` starts a new backend. The sample cluster replaces its web Pods 25 s after it starts, and a
  // shared backend can already be 15 s old.
  const { dataFolder } = await open({})
  await openPods(page)
  const pods = page.getByRole('grid', { name: 'Pods' })
  await expect(pods.getByRole('row').nth(5)).toBeVisible()
  await page.keyboard.press('/')
  await page.keyboard.type('web-')
  await expect(pods.getByRole('row')).toHaveCount(4)
  await page.keyboard.press('Enter')
  await page.keyboard.press('g')
  await page.keyboard.press('l')
  await expect(lines(page).nth(2)).toBeVisible()
  await expect(logGrid(page)).toBeFocused()
  const initialCount = await getLineCount(page)
  await expect.poll(() => getLineCount(page)).toBeGreaterThan(initialCount)

  await page.keyboard.press('/')
  await page.keyboard.type('"GET /')
  await expect(page.getByText(/^[\d,]+ matches$/)).toBeVisible()
  await page.keyboard.press('Enter')
  const activeRow = page.locator('[role=row][aria-selected=true]')
  await expect(activeRow).toHaveCount(1)
  await expect(activeRow.locator('mark')).toHaveText('"GET /')
  const matchId = await logGrid(page).getAttribute('aria-activedescendant')
  await page.keyboard.press('N')
  await expect(logGrid(page)).not.toHaveAttribute('aria-activedescendant', matchId ?? '')
  await page.keyboard.press('n')
  await expect(logGrid(page)).toHaveAttribute('aria-activedescendant', matchId ?? '')
  await expect(page.getByText('Not following')).toBeVisible()

  await page.keyboard.press('&')
  await page.keyboard.type(String.raw`\s(404|499)\s`)
  await page.getByRole('button', { name: 'Regex filter' }).click()
  await expect
    .poll(async () => (await lines(page).allInnerTexts()).filter(text => !/ (404|499) /.test(text)))
    .toEqual([])
  await expect(statusBar(page)).toContainText(/\d+ of [\d,]+ lines/)

  await logGrid(page).focus()
  await page.keyboard.press('G')
  await expect(page.getByText('Not following')).toBeHidden()
  await page.keyboard.press('Space')
  await expect(page.getByRole('button', { name: /^Paused [\d,]+ new lines?/ })).toBeVisible()
  await page.keyboard.press('Space')
  await expect(page.getByText('Paused')).toBeHidden()

  await page
    .getByRole('toolbar', { name: 'Log display' })
    .getByRole('button', { name: 'More', exact: true })
    .click()
  await page.getByRole('menuitem', { name: 'Save…' }).click()
  const path = join(dataFolder, 'saved.log')
  await field(page, 'File').fill(path)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog', { name: 'Saved' })).toContainText(path)
  const savedLines = (await readFile(path, 'utf8')).split('\n').filter(line => / "GET /.test(line))
  expect(savedLines.length).toBeGreaterThan(5)
  expect(savedLines.filter(line => !/ (404|499) /.test(line))).toEqual([])
  await page.keyboard.press('Escape')
})

test('applies log filters and display options', async ({ page, open }) => {
  await open()

  await test.step('explains a filter without matches and an invalid regular expression', async () => {
    await openLogs(page, 'kind=apps/v1/deployments&ns=shop&name=cart')
    await field(page, 'Filter lines').fill('no such line')
    await expect(page.getByRole('heading', { name: 'No matching lines' })).toBeVisible()
    await page.getByRole('button', { name: /^Show all [\d,]+ lines$/ }).click()
    await expect(lines(page).nth(5)).toBeVisible()
    await page.getByRole('button', { name: 'Regex filter' }).click()
    await field(page, 'Filter lines').fill('(a')
    await expect(page.getByRole('alert')).toContainText('Invalid regular expression')
    await expect(lines(page).nth(5)).toBeVisible()
  })

  await test.step('lines of every level and the line details are accessible in both themes', async () => {
    await openLogs(
      page,
      'kind=apps/v1/deployments&ns=shop&name=cart&tail=100&find=re&level=error&level=warn&level=debug',
    )
    await expect(lines(page).getByLabel('info', { exact: true })).toHaveCount(0)
    await lines(page).nth(3).click()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('region', { name: 'Line details' })).toContainText('hostname')
    await expectAccessibleInBothThemes(page)
    // Leave the logs view, so that the next step starts with a new one. `journal` is the History route.
    await goTo(page, 'journal')
    await expect(logGrid(page)).toHaveCount(0)
  })

  await test.step('levels, columns, line details and timestamps work by mouse and keyboard at 1024 × 700', async () => {
    await page.setViewportSize({ width: 1024, height: 700 })
    await openLogs(page, 'kind=apps/v1/deployments&ns=shop&name=cart&tail=100')
    const errorLevelButton = page.getByRole('button', { name: /^error \d/ })
    await errorLevelButton.click()
    const shownLevels = () =>
      lines(page)
        .locator('[aria-label]')
        .evaluateAll(elements => elements.map(element => element.ariaLabel))
    await expect.poll(async () => [...new Set(await shownLevels())]).toEqual(['error'])
    await errorLevelButton.click()

    await page.getByRole('button', { name: 'View', exact: true }).click()
    await page.getByRole('checkbox', { name: 'level', exact: true }).check()
    await page.getByRole('checkbox', { name: 'msg', exact: true }).check()
    await expectAccessible(page)
    await page.keyboard.press('Escape')
    await expect(logGrid(page).getByRole('columnheader')).toHaveText([
      'time',
      'source',
      'level',
      'level',
      'msg',
    ])
    const cell = logGrid(page).getByRole('gridcell', { name: 'request completed' }).first()
    // A new line can move the log under the pointer, which opens the menu of another line.
    await expect(async () => {
      if (await page.getByRole('menu').isVisible()) await page.keyboard.press('Escape')
      await cell.click({ button: 'right', timeout: 3000 })
      await page.getByRole('menuitem', { name: 'Exclude msg = request completed' }).click({ timeout: 3000 })
    }).toPass()
    await expect(logGrid(page).getByRole('gridcell', { name: 'request completed' })).toHaveCount(0)
    await page.getByRole('button', { name: 'Remove condition msg is not request completed' }).click()
    await cell.click()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('region', { name: 'Line details' })).toContainText('responseTime')
    await page.keyboard.press('Escape')
    await expect(logGrid(page)).toBeFocused()
    await page.keyboard.press('T')
    await page.keyboard.press('T')
    await expect(page).toHaveURL(/time=full/)
    await expect(lines(page).nth(3)).toContainText(/\d{4}-\d\d-\d\dT/)
  })
})

const hostileLog = [
  '2026-01-01T00:00:00Z title \u001b]0;owned\u0007 clipboard \u001b]52;c;ZXZpbA==\u0007 end',
  '2026-01-01T00:00:01Z link \u001b]8;;https://evil.example\u0007text\u001b]8;;\u0007 end',
  '2026-01-01T00:00:02Z reversed \u202egnp.exe\u202c width pay\u200bpal end',
  '2026-01-01T00:00:03Z <img src=x onerror=alert(1)> javascript:alert(1) end',
].join('\n')

test('renders snapshot logs as plain text and reports missing logs', async ({ page, open }) => {
  const folder = await mkdtemp(join(tmpdir(), 'logs-'))
  const pod = (name: string) =>
    `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: shop}\nspec: {containers: [{name: c, image: x}]}\nstatus: {phase: Running}\n`
  await writeFile(join(folder, 'pods.yaml'), `${pod('with-logs')}---\n${pod('without-logs')}`)
  const logs = join(folder, 'namespaces', 'shop', 'pods', 'with-logs', 'c', 'c', 'logs')
  await mkdir(logs, { recursive: true })
  await writeFile(join(logs, 'current.log'), `${hostileLog}\n`)
  await open({ args: ['--snapshot', folder] })
  await expect(page.getByRole('navigation', { name: 'Cluster' })).toBeVisible()
  const openPodLogs = (name: string) =>
    page.evaluate(pod => {
      const [, , context] = location.hash.split('/')
      location.hash = `#/c/${context}/logs?kind=/v1/pods&ns=shop&name=${pod}`
    }, name)
  await openPodLogs('with-logs')
  await expect(logGrid(page).getByText('title clipboard end')).toBeVisible()
  await expect(
    logGrid(page).getByText('reversed ⟨U+202E⟩gnp.exe⟨U+202C⟩ width pay⟨U+200B⟩pal end'),
  ).toBeVisible()
  await expect(logGrid(page).getByText('<img src=x onerror=alert(1)> javascript:alert(1) end')).toBeVisible()
  expect(await logGrid(page).locator('a, img, script').count()).toBe(0)
  expect(await findInvisibleCharacters(page)).toEqual([])
  await openPodLogs('without-logs')
  await expect(page.getByRole('heading', { name: 'No logs in this snapshot' })).toBeVisible()
})
