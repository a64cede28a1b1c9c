import { at, type KubeObject } from '#shared/kube/index.ts'
import { openByName } from '../navigation.ts'
import { expect, test } from '../team.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

const crashingPod = `
apiVersion: v1
kind: Pod
metadata: {name: storefront-zz, namespace: shop, labels: {app: storefront}}
spec:
  terminationGracePeriodSeconds: 0
  containers: [{name: app, image: "registry.example.com/storefront:1.0", command: [sh, -c, "exit 1"]}]`

test('a developer changes a setting and restarts what reads it, in three actions and the edit', async ({
  page,
  cluster,
  openOverview,
}) => {
  const read = async (kind: string): Promise<KubeObject> =>
    JSON.parse((await cluster.kubectl(['get', kind, 'storefront', '-n', 'shop', '-o', 'json'])).stdout)
  const before = await read('deployment')
  await openOverview()

  await openByName(page, 'storefront', /storefront.*ConfigMap|ConfigMap.*storefront/)

  await page.getByRole('button', { name: 'Edit', exact: true }).click()
  await page.getByRole('textbox', { name: 'Manifest' }).getByText('LOG_LEVEL: info').click()
  await page.keyboard.press('End')
  await page.keyboard.type('rmative')

  await page.getByRole('button', { name: 'Review…' }).click()
  const review = page.getByRole('dialog')
  await expect(review).toContainText(/Takes ownership of data\.LOG_LEVEL from field manager test\./)
  await expect(review.getByRole('checkbox', { name: /Deployment storefront needs a restart/ })).toBeChecked()
  const applyAndRestart = review.getByRole('button', { name: 'Apply and restart', exact: true })
  await expect(applyAndRestart).toBeEnabled()
  await expect(review).not.toContainText(/forbidden/i)
  await expectAccessibleInBothThemes(page)

  await test.step('the review describes only the selected restarts', async () => {
    const restart = review.getByText('Deployment storefront needs a restart')
    await expect(review).toContainText('Pods will be replaced')
    await restart.click()
    await expect(review).not.toContainText('Pods will be replaced')
    await restart.click()
  })

  await applyAndRestart.click()
  await expect(page.getByRole('list', { name: 'Results' }).getByRole('listitem')).toContainText([
    /^done.*ConfigMap shop\/storefront/,
    /^done.*restart Deployment shop\/storefront/,
  ])
  expect((await read('configmap')).data).toEqual({ LOG_LEVEL: 'informative' })
  const after = await read('deployment')
  expect(at(after, 'spec', 'template', 'metadata', 'annotations')).toEqual({
    'kubectl.kubernetes.io/restartedAt': expect.any(String),
  })
  expect(at(after, 'spec', 'template', 'spec')).toEqual(at(before, 'spec', 'template', 'spec'))

  await test.step('the Summary of the Deployment starts with its Pods and images', async () => {
    await page
      .getByRole('list', { name: 'Results' })
      .getByRole('link', { name: /^restart/ })
      .click()
    const summary = page.getByRole('tabpanel', { name: 'Summary' })
    const pods = summary.getByRole('region', { name: 'Pods' })
    await expect(pods.getByRole('row', { name: /^storefront-\S+ .*Running 1\/1 0/ })).toHaveCount(1)
    await expect(summary.getByRole('heading', { name: /^(Pods|Containers|Deployment)$/ })).toHaveText([
      'Pods',
      'Containers',
      'Deployment',
    ])
    await expect(summary.getByText('registry.example.com/storefront:1.0', { exact: true })).toBeInViewport()
    await expect(summary).not.toContainText(/forbidden/i)
    await expectAccessibleInBothThemes(page)
  })

  await test.step('a crashing Pod comes first among many', async () => {
    await cluster.kubectl(['scale', 'deployment/storefront', '-n', 'shop', '--replicas=9'])
    await cluster.apply(crashingPod)
    const pods = page.getByRole('region', { name: 'Pods', exact: true })
    await expect(pods).toContainText('8 of 10')
    await expect(pods.getByRole('row').nth(1)).toContainText(/^storefront-zz.*(CrashLoopBackOff|Error)/)
    await expect(pods.getByRole('row')).toHaveCount(9)
  })
  await cluster.kubectl(['delete', 'pod', 'storefront-zz', '-n', 'shop'])
  await cluster.kubectl(['scale', 'deployment/storefront', '-n', 'shop', '--replicas=1'])
  await cluster.kubectl([
    'patch',
    'configmap',
    'storefront',
    '-n',
    'shop',
    '-p',
    '{"data":{"LOG_LEVEL":"info"}}',
  ])
})
