import type { Page } from '@playwright/test'
import { reportBudget } from '../../support/budget.ts'
import { expect, test } from '../fixtures.ts'
import { type HostileCluster, startHostileCluster } from '../hostile/cluster.ts'
import { expectSafeRendering } from '../hostile/inert.ts'
import { allAttacks, attacks } from '../hostile/strings.ts'
import { goTo } from '../navigation.ts'
import { paletteStatus } from '../pasteError.ts'
import { pipeline, showWebhookTable } from '../pipeline.ts'
import { expandGroups, steps, tracePath, view } from '../trace.ts'

/** Budget for the longest main-thread task on an idle machine. */
const maxTaskMs = 2000

/** Selectors that match once each tab has loaded. */
const loadedSelectors: Readonly<Record<string, string>> = {
  Summary: 'section:has(> * > h2:text-is("Events")) :is(table, p, [role=status])',
  YAML: '.cm-line',
  Map: '[data-map-complete=true]',
  History: '[aria-label=Differences], h2',
  Events: 'td, p:has-text("No events"), :text("Could not list events"), :text("has no UID")',
}

let cluster: HostileCluster
test.beforeAll(async () => {
  cluster = await startHostileCluster()
})
test.afterAll(() => cluster.stop())

/** Opens the hostile context and returns its route prefix. */
async function openHostileContext(page: Page, open: (options: object) => Promise<unknown>): Promise<string> {
  await open({ kubeconfig: cluster.kubeconfig })
  const contexts = page.getByRole('grid', { name: 'Contexts' })
  await expect(contexts.getByRole('row', { name: /hostile/ })).toBeVisible()
  await expectSafeRendering(page, 'contexts')
  await contexts.getByRole('row', { name: /hostile/ }).click()
  await page.keyboard.press('Enter')
  await expect(page.getByText(/connected · v1/).first()).toBeVisible()
  const hash = await page.evaluate(() => location.hash)
  return /^#\/c\/[^/]+/.exec(hash)?.[0] ?? ''
}

async function navigate(page: Page, route: string): Promise<void> {
  await page.evaluate(hash => {
    location.hash = hash
  }, route)
  await page.evaluate(
    () => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
}

const encodeName = (name: string): string => encodeURIComponent(name.toWellFormed())

test.beforeEach(async ({ page }) => {
  page.on('dialog', dialog => {
    throw new Error(`a dialog opened: ${dialog.message()}`)
  })
  await page.addInitScript(() => {
    const state = window as { longestMs?: number }
    state.longestMs = 0
    new PerformanceObserver(list => {
      for (const { duration } of list.getEntries()) state.longestMs = Math.max(state.longestMs ?? 0, duration)
    }).observe({ type: 'longtask', buffered: true })
  })
})

/** Reports the longest task since the previous report. */
async function reportLongestTask(page: Page, id: string): Promise<void> {
  const longestMs = await page.evaluate(() => {
    const state = window as { longestMs?: number }
    const { longestMs = 0 } = state
    state.longestMs = 0
    return longestMs
  })
  reportBudget(`page.longest-task.${id}`, longestMs, 'ms', maxTaskMs)
}

/** Opens a tab of the current object, and waits for the parts of it that load separately. */
async function openTab(page: Page, name: string): Promise<void> {
  await page.getByRole('tab', { name, exact: true }).click()
  const panel = page.getByRole('tabpanel', { name })
  await expect(panel).toBeVisible()
  await expect(panel.locator(loadedSelectors[name] ?? '*').first()).toBeAttached()
  await expect(panel.locator('p', { hasText: /^Loading/ })).toHaveCount(0)
}

test('renders hostile names in lists and navigation as plain text', async ({ page, open }) => {
  const routePrefix = await openHostileContext(page, open)

  await test.step('lists show hostile names, statuses and messages as text', async () => {
    for (const [path, title] of [
      ['core/v1/pods', 'Pods'],
      ['core/v1/configmaps', 'ConfigMaps'],
      ['core/v1/events', 'Events'],
      ['core/v1/namespaces', 'Namespaces'],
      ['apps/v1/deployments', 'Deployments'],
      ['core/v1/secrets', 'Secrets'],
      ['admissionregistration.k8s.io/v1/validatingadmissionpolicies', 'ValidatingAdmissionPolicies'],
    ] as const) {
      await navigate(page, `${routePrefix}/l/${path}?filter=${encodeName('<')}`)
      const grid = page.getByRole('grid', { name: title })
      await expect(grid).toBeVisible()
      await navigate(page, `${routePrefix}/l/${path}`)
      await expect(grid.getByRole('row').nth(1)).toBeVisible()
      await page.keyboard.press('g')
      await expectSafeRendering(page, title)
      await page.keyboard.press('G')
      await expectSafeRendering(page, `${title}, end`)
    }
    await reportLongestTask(page, 'lists')
  })

  await test.step('the palette, menus, filters and tabs show hostile names as text', async () => {
    for (const name of [attacks.image, attacks.bidiOverride, attacks.nul])
      await navigate(page, `${routePrefix}/o/core/v1/configmaps/hostile/${encodeName(name)}/summary`)
    await navigate(page, `${routePrefix}/l/core/v1/configmaps`)
    await expect(page.getByRole('grid', { name: 'ConfigMaps' }).getByRole('row').nth(1)).toBeVisible()
    await expectSafeRendering(page, 'tabs')
    await page.getByRole('button', { name: /^Namespaces/ }).click()
    await expect(page.getByRole('dialog')).toBeVisible()
    await expectSafeRendering(page, 'namespaces')
    await page.keyboard.press('Escape')
    await page.keyboard.press('ControlOrMeta+k')
    for (const text of ['invoice', '<img', 'pay', 'hostile', '__proto__']) {
      await page.getByRole('combobox').fill(text)
      await expect(page.getByRole('listbox', { name: 'Results' }).getByRole('option').first()).toBeVisible()
      await expect(paletteStatus(page)).toHaveText(/^(?!Searching)./)
      await expectSafeRendering(page, `palette ${text}`)
    }
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  await test.step('a context named after an Object.prototype property is not found', async () => {
    for (const name of ['constructor', '__proto__', 'toString', 'hasOwnProperty']) {
      for (const suffix of [
        '',
        '/overview',
        '/l/core/v1/pods',
        '/o/core/v1/pods/constructor/__proto__/summary',
      ]) {
        await navigate(page, `#/c/${name}${suffix}`)
        await expect(page.getByRole('heading', { name: 'Context not found' })).toBeVisible()
        await expect(page.getByRole('navigation', { name: 'Contexts' })).toBeVisible()
      }
    }
  })
})

test('renders every tab of a hostile object as plain text', async ({ page, open }) => {
  const routePrefix = await openHostileContext(page, open)
  const podPath = (name: string): string =>
    `core/v1/pods/hostile/${encodeName(`${name}-${allAttacks.indexOf(name)}`)}`
  const configMapPath = (name: string): string => `core/v1/configmaps/hostile/${encodeName(name)}`
  const allTabs = ['Summary', 'YAML', 'Map', 'History', 'Fields', 'Events']
  const objects: readonly (readonly [string, readonly string[]])[] = [
    [`apps/v1/deployments/hostile/${encodeName(attacks.bidiOverride)}`, allTabs],
    [podPath(attacks.terminal), allTabs],
    [configMapPath(attacks.nul), ['Summary', 'YAML']],
    [configMapPath(attacks.prototype), ['Summary', 'Fields']],
    [`core/v1/secrets/hostile/${encodeName(attacks.image)}`, ['Summary']],
    [`core/v1/namespaces/_/${encodeName(attacks.bidiOverride)}`, ['Summary', 'Map']],
    [configMapPath('labels-as-text'), ['Summary', 'Fields']],
    [configMapPath('null-parts'), ['Summary', 'History']],
    [configMapPath('list-data'), ['Summary', 'YAML']],
    [configMapPath('many-labels'), ['Summary']],
  ]
  for (const [objectPath, tabs] of objects) {
    await navigate(page, `${routePrefix}/o/${objectPath}/summary`)
    for (const tab of tabs) {
      await openTab(page, tab)
      await expectSafeRendering(page, `${decodeURIComponent(objectPath).slice(0, 60)}, ${tab}`)
    }
  }
  // An invalid name is never requested, because it could cause path traversal.
  await navigate(page, `${routePrefix}/o/${configMapPath(attacks.path)}/summary`)
  await expect(page.getByText(/is not a valid name/)).toBeVisible()
  await expectSafeRendering(page, 'path traversal in a name')
  await reportLongestTask(page, 'objects')
})

test('stays responsive with 1 MB values, 5,500 keys and 2,000 nesting levels', { tag: '@soak' }, async ({
  page,
  open,
}) => {
  const routePrefix = await openHostileContext(page, open)
  for (const objectPath of [
    'configmaps/hostile/crowded',
    'configmaps/hostile/mega',
    'configmaps/hostile/nested',
    'pods/hostile/mega',
  ]) {
    await navigate(page, `${routePrefix}/o/core/v1/${objectPath}/summary`)
    const name = objectPath.replace(/.*\//, '')
    await expect(page.getByRole('heading', { level: 1, name })).toBeVisible()
    for (const tab of ['Summary', 'YAML', 'Fields']) {
      await openTab(page, tab)
      await expectSafeRendering(page, `${objectPath}, ${tab}`)
    }
  }
  for (const [resource, title] of [
    ['pods', 'Pods'],
    ['events', 'Events'],
  ] as const) {
    await navigate(page, `${routePrefix}/l/core/v1/${resource}?q=mega`)
    await expect(page.getByRole('grid', { name: title }).getByRole('row').nth(1)).toBeVisible()
    await expectSafeRendering(page, `${resource}, mega`)
  }
  await reportLongestTask(page, 'large')
})

test('renders hostile content in the admission views as plain text', async ({ page, open }) => {
  const routePrefix = await openHostileContext(page, open)

  await test.step('lists, details and diagrams show hostile webhooks and policies as text', async () => {
    await navigate(page, `${routePrefix}/webhooks`)
    await expect(pipeline(page)).toContainText('U+202E')
    await expectSafeRendering(page, 'pipeline')
    const rows = (await showWebhookTable(page)).getByRole('row', { name: /U\+202E/ })
    const webhookCount = 6
    await expect(rows).toHaveCount(webhookCount)
    for (let index = 0; index < webhookCount; index++) {
      await rows.nth(index).click()
      await expectSafeRendering(page, `webhook ${index}`)
    }
    await navigate(page, `${routePrefix}/policies`)
    for (const text of ['gnp', 'svg']) {
      await page.getByLabel('Filter policies').fill(text)
      await expect(page.getByRole('region', { name: 'Policy details' })).toContainText(text)
      await expectSafeRendering(page, `policy ${text}`)
    }
    await navigate(page, `${routePrefix}/coverage`)
    await expect(page.getByRole('region', { name: 'Selected cell' })).toBeVisible()
    await expectSafeRendering(page, 'coverage')
    await navigate(page, `${routePrefix}/findings`)
    await expect(page.getByRole('listbox', { name: 'Findings' }).getByRole('option').first()).toBeVisible()
    await expectSafeRendering(page, 'findings')
    await navigate(page, `#/drift?reference=${routePrefix.slice('#/c/'.length)}&context=sample`)
    await page.getByRole('button', { name: 'Open and compare' }).click()
    await page.getByRole('heading', { name: /objects differ$/ }).waitFor()
    await page.getByRole('grid', { name: 'Drift' }).getByRole('gridcell').first().click()
    await page.getByRole('table', { name: 'Objects' }).waitFor()
    await expectSafeRendering(page, 'drift of an application')
    await page.getByRole('table', { name: 'Objects' }).getByRole('link').first().click()
    await expect(page.getByRole('table', { name: 'Differences' })).toBeVisible()
    await expectSafeRendering(page, 'drift')
    await navigate(page, `${routePrefix}/audit`)
    await page.getByRole('button', { name: 'Run audit' }).click()
    await expect(page.getByRole('region', { name: 'Result' }).getByText('Done')).toBeVisible()
    await expectSafeRendering(page, 'audit')
    await reportLongestTask(page, 'admission')
  })

  await test.step('Trace shows hostile names, reasons and YAML as text', async () => {
    await goTo(page, 'pipeline?kind=%2Fv1%2Fpods&ns=shop')
    await expect(steps(page)).toBeVisible()
    await expandGroups(page)
    await expectSafeRendering(page, 'trace of a kind')
    for (const attack of [attacks.image, attacks.bidiOverride, attacks.combiningMarks, attacks.template]) {
      const yaml = `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${JSON.stringify(attack)}\n  annotations: {a: ${JSON.stringify(attack)}}\nspec: {containers: [{name: a, image: ${JSON.stringify(attack)}}]}\n`
      await goTo(page, tracePath(yaml, { as: attack, ns: attack }))
      // A 601-character namespace is rejected. The next request must still be traced.
      if (attack === attacks.combiningMarks)
        await expect(view(page)).toContainText('Could not trace the request')
      else await expect(view(page).getByRole('table', { name: 'Object changes' })).toBeVisible()
      await expect(view(page).locator('[aria-busy=true]')).toHaveCount(0)
      await expectSafeRendering(page, 'trace of an object')
    }
  })
})
