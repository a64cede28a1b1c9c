import { detailsPane, expectMapPainted, graph, graphItem, screenBoxes } from '../map.ts'
import { goTo, openInSidebar } from '../navigation.ts'
import { expect, expectAccessible, realisticFixture, test } from '../realistic.ts'

test('finds a release, shows its resources and links to it', async ({ page, openOverview }) => {
  const { name, namespace } = realisticFixture.releases.checkout
  await openOverview()
  await openInSidebar(page, 'Map')
  await page.getByRole('button', { name: 'Show all objects' }).click()
  await expectMapPainted(page)
  await page.keyboard.press('/')
  await page.keyboard.type(name)
  await page.keyboard.press('Enter')
  await expect(graphItem(page, /^checkout, .*Helm release/)).toHaveAttribute('aria-expanded', 'true')
  await graphItem(page, /^Deployment checkout,/).click()
  await detailsPane(page).getByRole('button', { name: 'Expand' }).click()
  for (const kind of [/^Deployment/, /^Service\b/, /^Ingress/, /^ReplicaSet/, /ConfigMap/, /Secret/])
    await expect(graphItem(page, kind).first()).toBeInViewport()
  await expectAccessible(page)

  await graphItem(page, /^checkout, .*Helm release/).click()
  await detailsPane(page).getByRole('button', { name: 'Open release' }).click()
  await expect(page).toHaveURL(new RegExp(`helm\\?namespace=${namespace}&name=${name}`))
})

test('shows the map to a user limited to one namespace', async ({ page, openOverview }) => {
  await openOverview('team')
  await openInSidebar(page, 'Map')
  await page.getByRole('button', { name: 'Show all objects' }).click()
  await expectMapPainted(page)
  await expect(
    page.getByRole('button', { name: `Namespace ${realisticFixture.teamNamespace}` }),
  ).toBeVisible()
  await expect(graphItem(page, /^checkout, .*Helm release/)).toBeAttached()
  await expectAccessible(page)
})

const serviceYaml = (name: string, app: string) => `
apiVersion: v1
kind: Service
metadata: {name: ${name}, namespace: default, labels: {app.kubernetes.io/instance: ${app}}}
spec: {ports: [{port: 80}]}
`

test('keeps the viewport and node positions when objects change', async ({ page, openOverview, cluster }) => {
  const kubectl = (...args: readonly string[]) => cluster.kubectl(['-n', 'default', ...args])
  await cluster.apply(
    [serviceYaml('front', 'steady'), serviceYaml('back', 'steady'), serviceYaml('other', 'zzz')].join('---'),
  )
  try {
    await openOverview()
    await goTo(page, 'map?namespace=default')
    await expectMapPainted(page)
    const group = graphItem(page, /^steady,/)
    if ((await group.getAttribute('aria-expanded')) === 'false') await group.click()
    const frontService = graphItem(page, /^Service\b.* front/)
    await expect(frontService).toBeVisible()
    const initialBoxes = await screenBoxes(page)
    for (let step = 0; step < 2; step++) await page.getByRole('button', { name: 'Zoom in' }).click()
    await graph(page).hover()
    const zoomedBoxes = await screenBoxes(page)
    await page.mouse.wheel(40, 30)
    await expect.poll(() => screenBoxes(page)).not.toEqual(zoomedBoxes)
    const before = await screenBoxes(page)
    expect(before).not.toEqual(initialBoxes)

    const label = await frontService.getAttribute('aria-label')
    await kubectl('patch', 'service', 'front', '-p', '{"spec":{"type":"LoadBalancer"}}')
    await expect(frontService).not.toHaveAttribute('aria-label', label ?? '')
    expect(await screenBoxes(page)).toEqual(before)

    await cluster.apply([serviceYaml('added', 'steady'), serviceYaml('first', 'aaa')].join('---'))
    await expect(graphItem(page, /^Service\b.* added/)).toBeAttached()
    await expect(graphItem(page, /^aaa,/)).toBeAttached()
    const after = await screenBoxes(page)
    expect(after).toMatchObject(before)
    expect(new Set(Object.values(after).map(String)).size).toBe(Object.keys(after).length)

    await kubectl('delete', 'service', 'back')
    await expect(graphItem(page, /^Service\b.* back/)).toHaveCount(0)
    expect(after).toMatchObject(await screenBoxes(page))
  } finally {
    await kubectl('delete', 'service', '-l', 'app.kubernetes.io/instance in (steady,aaa,zzz)')
  }
})
