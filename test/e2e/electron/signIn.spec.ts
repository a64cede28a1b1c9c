import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { startOnMock } from '../../electron/mock.ts'
import { execUser, singleContextConfig } from '../../support/session/kubeconfig.ts'
import { TestServer } from '../../support/session/server.ts'
import { clickMenuItem } from './desktopTests.ts'

test("uses the login shell's variables and opens only links printed by the credential plugin", async () => {
  test.skip(process.platform === 'win32', 'Windows has no login shell')
  const home = await mkdtemp(join(tmpdir(), 'gatehouse-login-'))
  const server = await new TestServer().listen()
  const loginUrl = `http://127.0.0.1:${server.port}`
  const user = execUser(`echo "Open ${loginUrl}/$AWS_PROFILE" >&2; read code`)
  await writeFile(
    join(home, 'corp.yaml'),
    singleContextConfig({ server: `https://127.0.0.1:${server.port}` }, user),
  )
  await writeFile(join(home, '.profile'), 'export KUBECONFIG="$HOME/corp.yaml" AWS_PROFILE=staging')
  const desktop = await startOnMock({ home, env: { SHELL: '/bin/sh' } })
  try {
    await desktop.evaluate(({ shell }) => {
      const opened: string[] = []
      Object.assign(shell, { opened, openExternal: async (url: string) => opened.push(url) })
    }, null)
    const { page } = desktop
    const otherWindow = await desktop.nextWindow(() => clickMenuItem(desktop, 'newWindow'))
    await expect(
      otherWindow.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /^corp/ }),
    ).toBeVisible()
    await page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /^corp/ }).dblclick()
    const link = page.getByRole('dialog').getByRole('link')
    await link.waitFor()
    await page.evaluate(url => void window.open(url), `${loginUrl}/other`)
    await link.click()
    await expect
      .poll(() => desktop.evaluate(({ shell }) => Reflect.get(shell, 'opened'), null))
      .toEqual([`${loginUrl}/staging`])
    await expect(otherWindow.getByRole('dialog')).toHaveCount(0)
  } finally {
    await desktop.quit()
    await server.close()
    await rm(home, { recursive: true, force: true })
  }
})
