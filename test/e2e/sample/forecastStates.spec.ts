import { writeFile } from 'node:fs/promises'
import type { Break, Impact } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { openCaveats } from '../caveats.ts'
import { expect, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'
import { dialogForecast, reviewManifest, sendButton, sendReview } from '../review.ts'
import { scriptStream } from '../scriptedStream.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

const manifest = ['first', 'second']
  .map(name => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: shop}\ndata:\n  a: b\n`)
  .join('---\n')
const gap = 'No permission to list Services.'
const harmless: Impact = {
  state: 'done',
  checked: 0,
  total: 0,
  breaks: [],
  resolves: [],
  notes: [],
  notPredicted: ['image pulls'],
  effects: [],
  gaps: [],
  assumptions: [],
}

function linkTo(kind: string, name: string): LinkedObject {
  const resource = { group: '', version: 'v1', resource: `${kind.toLowerCase()}s` }
  return { kind, namespace: 'shop', name, ref: { resource, namespace: 'shop', name } }
}

function makeBreak(name: string, when: Break['when']): Break {
  const service = linkTo('Service', name)
  return {
    id: name,
    code: 'missing',
    state: 'degraded',
    title: `Service ${name} would have no endpoints`,
    detail: 'Its Pods need a key that does not exist.',
    responsibleObject: service,
    since: 0,
    affected: [service],
    affectedCount: 1,
    podCount: 0,
    chain: [service],
    blocksRequests: false,
    namespaces: ['shop'],
    evidence: [],
    suggestedFix: '',
    finding: '',
    when,
    origin: { object: linkTo('ConfigMap', 'second'), path: ['data', 'url'], summary: 'data.url removed' },
    steps: [
      { object: linkTo('Pod', name), status: 'Cannot start' },
      { object: service, status: '2 endpoints → 0' },
    ],
  }
}

test('Apply waits until the forecast finishes, fails or is skipped', async ({ page, open }) => {
  const stream = await scriptStream(page, 'impact.ofPlan')
  await open()
  await reviewManifest(page, manifest)
  const forecast = dialogForecast(page)
  const verdict = forecast.getByRole('status')
  const toggleSecond = async (steps: readonly number[]): Promise<void> => {
    await page.getByRole('checkbox', { name: /second/ }).press('Space')
    await expect.poll(stream.subscriptions).toMatchObject([{ steps }])
    await expect(sendButton(page)).toBeDisabled()
  }

  await test.step('ignores the shortcut until the forecast is skipped', async () => {
    await expect(verdict).toHaveText('Checking what would break…')
    await expect(sendButton(page)).toBeDisabled()
    await page.keyboard.press('ControlOrMeta+Enter')
    await forecast.getByRole('button', { name: 'Skip forecast' }).press('Enter')
    await expect(sendButton(page)).toBeEnabled()
  })

  await test.step('waits again for another selection, but not for a live update', async () => {
    await toggleSecond([0])
    await toggleSecond([0, 1])
    await stream.send(harmless)
    await expect(verdict).toHaveText('Nothing is predicted to break')
    await stream.send({ ...harmless, state: 'running' })
    await expect(verdict).toHaveText('Checking what would break…')
    await expect(sendButton(page)).toBeEnabled()
  })

  await test.step('reports gaps as incomplete', async () => {
    await stream.send({ ...harmless, gaps: [gap], assumptions: ['Webhooks allow the request.'] })
    await expect(verdict).toHaveText('Forecast incomplete')
    const caveats = await openCaveats(forecast)
    await expect(caveats.getByRole('listitem')).toHaveText([
      gap,
      'Never predicted: image pulls.',
      'Webhooks allow the request.',
    ])
    await expectAccessibleInBothThemes(page)
    await page.keyboard.press('Escape')
    await expect(caveats).toBeHidden()
  })

  await test.step('applies after a failure', async () => {
    await toggleSecond([0])
    await stream.fail('The worker stopped.')
    await expect(verdict).toHaveText('Forecast failed')
    await expect(forecast).toContainText('The worker stopped.')
    await sendReview(page)
    await expect(page.getByRole('list', { name: 'Results' }).getByText('done', { exact: true })).toHaveCount(
      1,
    )
  })
})

test('folds many breaks, and returns to the parent of a removed field', async ({ page, open }) => {
  const stream = await scriptStream(page, 'impact.ofPlan')
  await open()
  await page.setViewportSize({ width: 1024, height: 700 })
  await reviewManifest(page, manifest)
  const forecast = dialogForecast(page)
  await expect(forecast).toBeVisible()
  const effect = { severity: 'warning', count: 1, causes: [], omittedCauses: 0 } as const
  const breaks = Array.from({ length: 41 }, (_, index) =>
    makeBreak(`web-${index}`, index < 40 ? 'now' : 'later'),
  )
  await stream.send({
    ...harmless,
    breaks,
    resolves: [makeBreak('cart', 'now')],
    notes: [{ code: 'restart', object: linkTo('Pod', 'web'), title: 'web needs a restart', detail: '' }],
    effects: [
      { ...effect, id: 'allowed', headline: 'Would stop denying 1 Pod', section: 'weakens' },
      { ...effect, id: 'warned', headline: 'Would warn about 1 Pod' },
    ],
  })
  await expect(forecast.getByRole('status')).toHaveText('Causes 40 problems now and 1 later')
  const rows = (name: string) => forecast.getByRole('list', { name }).getByRole('listitem')
  await expect(rows('From cause to effect')).toContainText(['Your change · line 10', 'Cannot start', '→ 0'])
  await expect(rows('Later')).toContainText(['web-40', 'needs a restart'])
  await expect(rows('Weakens')).toContainText(['stop denying'])
  await expect(rows('Resolves')).toContainText(['cart'])
  await expect(forecast.getByText('Would warn about 1 Pod')).toBeHidden()
  await expect(rows('More problems')).toHaveCount(3)
  await expectAccessibleInBothThemes(page)
  await forecast.getByRole('button', { name: 'Show 36 more' }).click()
  await expect(rows('More problems')).toHaveCount(39)
  await expect(page.getByRole('button', { name: 'Apply anyway' })).toBeInViewport()

  await page.getByRole('button', { name: 'Back to line 10' }).press('Enter')
  const editor = page.getByRole('textbox', { name: 'Manifest' })
  await expect(editor).toBeFocused()
  await page.keyboard.insertText('#')
  await expect(editor.locator('.cm-line').nth(9)).toHaveText('#data:')
})

test('Overview hides At risk only after a full check finds nothing', async ({ page, open }) => {
  const stream = await scriptStream(page, 'forecast.risks')
  // The sample cluster has findings, which At risk lists too.
  const snapshot = test.info().outputPath('namespace.yaml')
  await writeFile(snapshot, 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}')
  await open({ args: ['--snapshot', snapshot] })
  const card = page.getByRole('region', { name: 'At risk' })
  await expect(page.getByRole('region', { name: 'Problems' })).toContainText('No problems')
  await expect(card).toContainText('checking…')
  const none = { complete: true, risks: [], gaps: [], notPredicted: [] }
  await stream.send({ ...none, gaps: [gap] })
  await expect(card).toContainText('Unknown')
  await stream.send(none)
  await expect(card).toBeHidden()
  await stream.fail('The worker stopped.')
  await expect(card).toContainText('Could not check for risks: The worker stopped.')
})

test('an outage forecast with gaps does not promise recovery', async ({ page, open }) => {
  const stream = await scriptStream(page, 'forecast.outage')
  await open()
  await goTo(page, 'l/core/v1/nodes')
  await page.getByRole('row', { name: /mill-a1/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'What if this goes down?' }).click()
  await expect.poll(stream.subscriptions).toMatchObject([{ target: { type: 'node', name: 'mill-a1' } }])
  await stream.send({
    complete: true,
    recovery: 'recovers',
    gaps: [gap],
    podCount: 2,
    during: [],
    lasting: [],
    notes: [],
    notPredicted: [],
  })
  await expect(dialogForecast(page).getByRole('status')).toHaveText(
    'May recover, but the forecast is incomplete',
  )
  await page.keyboard.press('Escape')
  await expect.poll(stream.subscriptions).toEqual([])
})
