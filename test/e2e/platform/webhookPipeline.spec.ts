import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { callExampleWebhooks, installAdmissionExample } from '../../support/platform/admissionExample.ts'
import { closeDialogs, goTo, openInSidebar } from '../navigation.ts'
import { pipeline, showWebhookTable } from '../pipeline.ts'
import { expect, test } from '../platform.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

test('draws webhooks and policies with a policy library and three faults', async ({
  page,
  platform,
  openOverview,
}) => {
  const removeExample = await installAdmissionExample(platform)
  const folder = await mkdtemp(join(tmpdir(), 'pipeline-'))
  try {
    await callExampleWebhooks(platform)
    await openOverview()
    await page.setViewportSize({ width: 1024, height: 700 })
    const card = (name: RegExp) => pipeline(page).getByRole('button', { name })
    const stage = (name: string) =>
      pipeline(page).getByRole('list', { name, exact: true }).getByRole('listitem')
    const connection = page.getByRole('list', { name: 'Connection' }).getByRole('listitem')
    const choose = async (label: string, option: string) => {
      await page
        .getByRole('main')
        .getByRole('button', { name: new RegExp(label) })
        .click()
      await page.getByRole('option', { name: option, exact: true }).click()
    }

    await test.step('one action shows the failures, with the worst selected and its broken link marked', async () => {
      await openInSidebar(page, 'Webhooks')
      await expect(card(/route-guard.*(blocks requests|Blocking)/)).toHaveAttribute('aria-pressed', 'true')
      for (const failure of [
        card(/route-guard/),
        card(/spend-guard.*bypassed/i),
        pipeline(page).getByRole('link', { name: /service-type.*Parameter missing/ }),
      ])
        await expect(failure).toBeInViewport({ ratio: 1 })
      await expect(connection.filter({ has: page.getByRole('img', { name: 'Broken link' }) })).toContainText(
        'None behind the Service',
      )
      await expect(page.getByRole('note', { name: 'Cause' })).toContainText('app=route-gaurd')
      await expectAccessibleInBothThemes(page)
    })

    await test.step('job 12: two more actions show whether a webhook works, and how slow it is', async () => {
      await card(/secrets-injector.*\d s/).click()
      await page.getByRole('button', { name: 'Test', exact: true }).click()
      await expect(page.getByRole('region', { name: 'Status', exact: true })).toContainText('Test passed')
      await expect(card(/secrets-injector.*Slowest: /)).toBeVisible()
    })

    await test.step('the arrow keys move through the cards', async () => {
      await card(/secrets-injector/).press('ArrowDown')
      await expect(card(/tz-injector/)).toHaveAttribute('aria-pressed', 'true')
      for (const key of ['ArrowRight', 'ArrowRight', 'Home']) await page.keyboard.press(key)
      await expect(card(/route-guard/)).toBeFocused()
    })

    await test.step('exports the picture', async () => {
      await page.getByRole('button', { name: 'Export' }).click()
      await page.getByRole('menuitem', { name: 'SVG' }).click()
      await page.getByRole('textbox', { name: 'Folder' }).fill(folder)
      await page.keyboard.press('Enter')
      await expect(page.getByRole('dialog')).toContainText('Saved as')
      await closeDialogs(page)
      const svg = await readFile(join(folder, 'admission.svg'), 'utf8')
      expect(svg).toMatch(/>route-guard<.*>(Failing: blocks requests|Blocking)</s)
      expect(svg).not.toMatch(/var\(--|href=/)
    })

    await test.step('shows the path of one request', async () => {
      await choose('Operation', 'create')
      await choose('Resource:', 'pods')
      await choose('Namespace:', 'checkout')
      await expect(stage('Mutating webhooks').filter({ hasText: /injector/ })).toHaveText([
        /secrets-injector/,
        /tz-injector/,
      ])
      await expect(stage('Validating policies').getByRole('link')).toHaveText([
        /Pod Security/,
        /image-tag/,
        /privilege-escalation/,
      ])
      await expect(card(/-guard/)).toHaveCount(0)
      await expect((await showWebhookTable(page)).getByRole('row', { name: /injector/ })).toHaveCount(2)
    })

    const grid = page.getByRole('grid', { name: 'Policies' })
    const row = (name: RegExp) => grid.getByRole('row', { name })

    await test.step('Policies shows what is enforced, with the violations of a background audit', async () => {
      await goTo(page, 'policies')
      await expect(row(/^service-type/)).toContainText(/Broken in 1, Deny in 1, Warn in 1.*Parameter missing/)
      await expect(row(/^privilege-escalation/)).toContainText(
        /must not allow.*Deny in 1, Warn in 3.*2 blocked · 3 warned/,
      )
      await expect(row(/^image-tag/)).toContainText(/Deny in 4.*None/)
      await expect(row(/^image-tag/).locator('[data-tone]')).toHaveCount(0)
      const paths = page.getByRole('region', { name: 'Policy graph' }).locator('li li')
      await expect(paths).toHaveText([
        /storefront.*Missing.*Denies all services/,
        /payments.*ClusterIP.*No violations/,
        /catalog.*ClusterIP, LoadBalancer.*1 warned/,
      ])
      await expectAccessibleInBothThemes(page)

      const allowedTypes = [{ op: 'replace', path: '/data/allowedTypes', value: 'NodePort' }]
      await platform.api.send('PATCH', '/api/v1/namespaces/catalog/configmaps/service-types', allowedTypes)
      await expect(paths.filter({ hasText: 'catalog' })).toContainText(/NodePort.*No violations/)
    })

    await test.step('folds unused policies, and formats CEL after its message', async () => {
      await expect(row(/resource-limits/)).toHaveCount(0)
      await page.getByRole('button', { name: '11 policies apply nowhere' }).click()
      await expect(row(/^no-dns-config/)).toContainText('Off')
      await page.getByLabel('Filter policies').fill('privilege-escalation')
      await expect(page.getByRole('region', { name: 'Rules' })).toContainText(
        /must not allow privilege escalation.*object\.kind/,
      )
      expect(await page.getByRole('region', { name: 'Validation 1 of 2' }).textContent()).toContain(
        'all(c,\n  has(',
      )
    })
  } finally {
    await rm(folder, { recursive: true })
    await removeExample()
  }
})
