/** Checks every view for layout problems. Set LAYOUT_SHOTS to a folder to save screenshots in both themes. */
import type { Page } from '@playwright/test'
import { routes } from '#renderer/routing/routes.ts'
import { pathOf } from '../../support/platform/api.ts'
import { admissionApiVersion, object, rule } from '../../support/platform/objects.ts'
import { findLayoutProblems } from '../layoutProblems.ts'
import { goTo, runCommand, sidebar } from '../navigation.ts'
import { expect, test } from '../platform.ts'

const viewportSizes = [
  { width: 1440, height: 900 },
  { width: 1280, height: 620 },
  { width: 1024, height: 700 },
] as const
const longName = 'payments-reconciliation-worker-settings-us-east-1-5f7d8c9b6d'
const terminatingConfigMap = object(
  'v1',
  'ConfigMap',
  `default/${longName}`,
  {},
  { finalizers: ['example.com/cleanup'] },
)
/** Services that select nothing, so that Overview has problems. */
const brokenServices = [longName, 'legacy'].map(name =>
  object('v1', 'Service', `default/${name}`, { spec: { selector: { app: name }, ports: [{ port: 80 }] } }),
)
/** An audit-only policy, so that Violations has rows. */
const auditPolicy = [
  object(admissionApiVersion, 'ValidatingAdmissionPolicy', longName, {
    spec: {
      matchConstraints: { resourceRules: [rule('apps', 'deployments')] },
      validations: [{ expression: 'object.spec.replicas > 1' }],
    },
  }),
  object(admissionApiVersion, 'ValidatingAdmissionPolicyBinding', longName, {
    spec: { policyName: longName, validationActions: ['Audit'] },
  }),
]

/** URL suffixes for each route. Unlisted routes are visited without parameters. */
const routeSuffixes: Readonly<Record<string, readonly string[]>> = {
  // Skipped: `start` and `fleet` redirect, and `pipeline` is an alias of the Trace view (`whatif`).
  start: [],
  fleet: [],
  pipeline: [],
  map: ['?namespace=', '?namespace=boutique'],
  helm: ['', '?namespace=shop&name=checkout'],
  network: ['?from=tenant/Deployment/api&to=boutique/Deployment/frontend'],
  whatif: ['?op=update&kind=apps/v1/deployments&ns=tenant&name=api&object=stored'],
  logs: ['?kind=apps/v1/deployments&ns=boutique&name=frontend'],
  compare: ['?before=apps|v1|deployments|boutique|frontend&after=apps|v1|deployments|tenant|api'],
  list: ['/core/v1/pods'],
  object: [
    '/apps/v1/deployments/boutique/frontend',
    `/core/v1/configmaps/default/${longName}`,
    '/core/v1/namespaces/_/tenant',
    '/admissionregistration.k8s.io/v1/validatingadmissionpolicies/_/replica-limit',
    '/apiextensions.k8s.io/v1/customresourcedefinitions/_/constrainttemplates.templates.gatekeeper.sh',
  ],
}

const activeView = (page: Page) => page.locator('[data-view-active]')
const nextFrame = (page: Page) =>
  page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve))))

/** Waits until the view has stable content and no loading indicator. Returns "<count> elements". */
async function waitForLoad(page: Page): Promise<string> {
  let state = ''
  await expect(async () => {
    const previousState = state
    state = await activeView(page).evaluate((view: HTMLElement) => {
      const panels = [view, ...view.querySelectorAll<HTMLElement>('[role=tabpanel]')]
      // The map shows its Graph and Outline buttons before it draws any nodes.
      const isDrawing = view.textContent.includes('GraphOutline') && !view.querySelector('.react-flow__node')
      const isBusy =
        isDrawing || view.querySelector('[aria-busy=true]') || panels.some(part => part.textContent === '')
      const progress = /(Load|Check|Comput|Compar|Audit|Evaluat|Prepar)ing\b.{0,60}…/i.exec(view.textContent)
      return isBusy ? 'busy' : (progress?.[0] ?? `${view.querySelectorAll('*').length} elements`)
    })
    expect(state).toMatch(/^\d+ elements$/)
    expect(state).toBe(previousState)
  }, page.url()).toPass({ intervals: [60], timeout: 60_000 })
  return state
}

async function checkScreen(page: Page, name: string, retries = 2): Promise<readonly string[]> {
  const loadedState = await waitForLoad(page)
  await expect(activeView(page).getByRole('heading', { name: /not found$/ })).toHaveCount(0)
  const problems: string[] = []
  for (const size of viewportSizes) {
    await page.setViewportSize(size)
    await nextFrame(page)
    const label = `${name} at ${size.width}`
    if ((await findLayoutProblems(page)).length > 0) {
      // Measured layouts take a few frames to follow a resize.
      await waitForLoad(page)
      problems.push(...(await findLayoutProblems(page)).map(problem => `${label}: ${problem}`))
    }
    for (const colorScheme of process.env.LAYOUT_SHOTS ? (['dark', 'light'] as const) : []) {
      await page.emulateMedia({ colorScheme })
      await page.screenshot({
        path: `${process.env.LAYOUT_SHOTS}/${label.replace(/\W+/g, '-')}-${colorScheme}.png`,
      })
    }
  }
  // Loading messages appear only after 200 ms, so content can still arrive during the checks.
  const hasGrown = (await activeView(page).locator('*').count()) > 1.2 * Number.parseInt(loadedState, 10)
  return hasGrown && retries > 0 ? checkScreen(page, name, retries - 1) : problems
}

/** Checks the current screen, and each of its tabs that has not been visited. */
async function checkTabs(page: Page, name: string, visitedTabIds: Set<string>): Promise<readonly string[]> {
  const problems = [...(await checkScreen(page, name))]
  const tabs = activeView(page).locator('[role=tab], nav[aria-label=Settings] a')
  for (;;) {
    const tabStates = await tabs.evaluateAll(elements =>
      elements.map(tab => ({
        id: tab.dataset.key ?? tab.textContent ?? '',
        isOpen: tab.matches('[aria-selected=true], [aria-current]'),
      })),
    )
    for (const { id, isOpen } of tabStates) if (isOpen) visitedTabIds.add(id)
    // Visit nested tabs first, because they disappear when their parent tab is deselected.
    const nextTab = tabStates.findLast(({ id }) => !visitedTabIds.has(id))
    if (nextTab === undefined) return problems
    visitedTabIds.add(nextTab.id)
    await tabs.nth(tabStates.indexOf(nextTab)).dispatchEvent('click')
    problems.push(...(await checkScreen(page, `${name} ${nextTab.id}`)))
  }
}

test.describe('on a cluster with problems', () => {
  test.beforeAll(async ({ platform: { api } }) => {
    for (const manifest of [terminatingConfigMap, ...brokenServices, ...auditPolicy])
      await api.create(manifest)
    await api.send('DELETE', pathOf(terminatingConfigMap))
  })
  test.afterAll(async ({ platform: { api } }) => {
    await api.send('PATCH', pathOf(terminatingConfigMap), [{ op: 'remove', path: '/metadata/finalizers' }])
    for (const manifest of [...brokenServices, ...auditPolicy]) await api.send('DELETE', pathOf(manifest))
  })

  test('every view fits three window sizes', async ({ page, openOverview }) => {
    await openOverview()
    const contextPrefix = new URL(page.url()).hash.replace(/overview$/, '')
    const problems: string[] = []
    for (const [id, route] of Object.entries(routes)) {
      const visitedTabIds = new Set<string>()
      const prefix = route.parse([route.path], new URLSearchParams()) === null ? contextPrefix : '#/'
      for (const [index, suffix] of (routeSuffixes[id] ?? ['']).entries()) {
        const [path = '', query] = (prefix + route.path + suffix).split('?')
        expect(
          route.parse(path.split('/').slice(1), new URLSearchParams(query)),
          `${id} needs parameters`,
        ).not.toBeNull()
        if (id === 'edit') await runCommand(page, 'New object')
        else await page.evaluate(hash => location.assign(hash), prefix + route.path + suffix)
        await expect(page).toHaveURL(url => url.hash.startsWith(path))
        if (id === 'audit') {
          await activeView(page).getByRole('button', { name: 'Run audit' }).click()
          await activeView(page).getByRole('grid').first().waitFor()
        }
        problems.push(...(await checkTabs(page, `${id} ${index + 1}`, visitedTabIds)))
      }
    }
    expect.soft(problems).toEqual([])

    await page.setViewportSize(viewportSizes[2])
    await test.step('Events shows the object and the message', async () => {
      await goTo(page, 'events')
      for (const name of [/^Name\b/, /^Message/])
        await expect(page.getByRole('columnheader', { name })).toBeInViewport({ ratio: 0.95 })
    })
    await test.step('navigates problems by keyboard after opening Overview from the palette', async () => {
      await sidebar(page).getByRole('link', { name: 'Overview' }).click()
      await waitForLoad(page)
      await runCommand(page, 'Overview')
      await expect(page.locator('[data-view-active]:focus-within')).toHaveCount(1)
      for (const [key, row] of [
        ['j', 0],
        ['ArrowDown', 1],
        ['k', 0],
      ] as const) {
        await page.keyboard.press(key)
        await expect(page.locator('[data-view-active] [data-problem] > button').nth(row)).toBeFocused()
      }
    })
    await test.step('the sidebar does not truncate long kind names', async () => {
      await sidebar(page).getByRole('textbox').fill('ValidatingAdmissionPolicy')
      const name = sidebar(page).getByText('ValidatingAdmissionPolicyBindings')
      expect(await name.evaluate(element => element.scrollWidth - element.clientWidth)).toBe(0)
    })
  })
})

test('findLayoutProblems detects each kind of layout problem', async ({ page }) => {
  const wideParagraph = '<p style="width: 3000px">Wide</p>'
  for (const [html, problem] of [
    ['<button>One</button><button style="margin-left: -9px">Two</button>', '"One" overlaps "Two"'],
    [
      '<a href="#" style="display: inline-block; width: 9px">Title</a><button>Close</button>',
      '"Title" overlaps "Close"',
    ],
    [wideParagraph, 'scrolls sideways'],
    [`<div style="overflow: auto">${wideParagraph}</div>`, 'scrolls sideways'],
    [`<div data-view-active style="overflow: hidden">${wideParagraph}</div>`, 'scrolls sideways'],
    ...['\u001b', '\u202e', '\u23ce', '\u240a', '⟨U+0007⟩'].map(
      text => [`Terminating.${text}`, 'stray character'] as const,
    ),
  ] as const) {
    await page.setContent(`<!doctype html>${html}`)
    expect(await findLayoutProblems(page), html).toEqual([expect.stringContaining(problem)])
  }
})
