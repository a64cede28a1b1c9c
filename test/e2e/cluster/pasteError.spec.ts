import type { Cluster } from '../../cluster/harness/index.ts'
import { highlightedRule, paletteStatus, pasteError } from '../pasteError.ts'
import { expect, realisticFixture, test } from '../realistic.ts'

// This policy matches Deployments in the namespaces of one tenant, and its binding denies.
const policyIndex = 297
const policyName = realisticFixture.policies[policyIndex] ?? ''

async function getDenialError(cluster: Cluster): Promise<string> {
  const namespace = realisticFixture.namespaces.find(name =>
    name.startsWith(`tenant-${policyName.split('-')[0]}-`),
  )
  const labels = { [`reserved-${policyIndex}`]: 'yes' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'app', image: 'app:1' }] } }
  const input = JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace, labels },
    spec: { selector: { matchLabels: labels }, template },
  })
  const apply = async () =>
    (await cluster.kubectl(['apply', '--dry-run=server', '-f', '-'], { input })).stderr
  await expect.poll(apply).toContain('denied request')
  return apply()
}

test('opens the rule that caused a pasted kubectl error, including from another context', async ({
  page,
  cluster,
  openOverview,
}) => {
  const error = await getDenialError(cluster)
  await openOverview()
  await pasteError(page, error)
  await page.keyboard.press('Enter')
  await expect(highlightedRule(page)).toContainText(`The label reserved-${policyIndex} is reserved`)
  await expect(highlightedRule(page)).toBeInViewport()
  await expect(page.getByRole('heading', { name: policyName })).toBeVisible()
  await expect(page.getByRole('row', { name: policyName })).toBeInViewport()

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox').fill('Sample cluster')
  await page
    .getByRole('option', { name: /^Sample cluster/ })
    .first()
    .click()
  await expect(page).toHaveURL(/#\/c\/sample\/overview$/)
  await pasteError(page, error)
  await expect(paletteStatus(page)).toContainText(`${policyName} was not found in this context.`)
  await expect(page.getByRole('option').first()).toContainText(`Policy ${policyName} in context`)
  await page.keyboard.press('Enter')
  await expect(highlightedRule(page)).toBeInViewport()
})

test('shows the policy name to a user who cannot list policies', async ({ page, cluster, openOverview }) => {
  const error = await getDenialError(cluster)
  await openOverview('team')
  await pasteError(page, error)
  await expect(paletteStatus(page)).toContainText(`Could not look up ValidatingAdmissionPolicy ${policyName}`)
  await expect(page.getByRole('option').first()).toContainText(
    `Denied by ValidatingAdmissionPolicy ${policyName}`,
  )
})
