// Smoke test of the app that `npm run package` left in release/: `node test/electron/smoke.ts`.

import { execSync, spawn } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect as baseExpect, chromium } from '@playwright/test'
import { root } from '../../build/root.ts'
import { openPods } from '../e2e/navigation.ts'
import { isolatedEnv } from '../support/cli.ts'
import { displayEnv } from './real.ts'

const expect = baseExpect.configure({ timeout: 40_000 })

/** Starts the app, checks that the sample cluster works under the content security policy, and quits. */
export async function smokeTest(
  program: string,
  args: readonly string[],
  extraEnv: NodeJS.ProcessEnv = {},
): Promise<void> {
  const home = await mkdtemp(join(tmpdir(), 'gatehouse-smoke-'))
  const env = { ...isolatedEnv(home), ...displayEnv(), ...extraEnv }
  // Playwright's Electron driver needs --inspect, which the fuses turn off.
  const child = spawn(program, [...args, '--remote-debugging-port=0'], { env })
  let output = ''
  child.stderr.on('data', chunk => (output += chunk))
  try {
    const endpointPattern = /DevTools listening on (\S+)\s/
    await expect.poll(() => output).toMatch(endpointPattern)
    const browser = await chromium.connectOverCDP(endpointPattern.exec(output)?.[1] ?? '')
    const findPage = () =>
      browser
        .contexts()
        .flatMap(context => context.pages())
        .find(page => page.url().includes('index.html'))
    await expect.poll(() => findPage()?.url()).toBeDefined()
    const page = findPage()
    if (page === undefined) throw new Error('The window closed.')
    // Rows need the preload script, IPC and a worker thread loaded from the archive.
    await openPods(page)
    await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(3)).toBeVisible()
    await page.getByRole('link', { name: 'Webhooks' }).click()
    await expect(page.getByRole('region', { name: 'Admission pipeline' })).toBeVisible()
    expect(await page.pageErrors()).toEqual([])
    await expect(page.addScriptTag({ content: 'void 0' })).rejects.toThrow(
      /Content Security Policy|TrustedScript/,
    )
    if (process.platform === 'win32') await page.close()
    else child.kill('SIGTERM')
    await expect.poll(() => child.exitCode).toBe(0)
  } finally {
    if (child.exitCode !== 0) console.error(output)
    child.kill()
  }
  await rm(home, { recursive: true, force: true, maxRetries: 5 })
}

if (process.argv[1] === import.meta.filename) {
  const arch = process.arch === 'x64' ? '' : `-${process.arch}`
  const layouts: Readonly<Record<string, readonly string[]>> = {
    linux: [`linux${arch}-unpacked`, 'gatehouse', 'resources', '--no-sandbox'],
    darwin: [`mac${arch}/Gatehouse.app/Contents`, 'MacOS/Gatehouse', 'Resources', '--use-mock-keychain'],
    win32: [`win${arch}-unpacked`, 'Gatehouse.exe', 'resources'],
  }
  const [folder = '', program = '', resources = '', ...args] = layouts[process.platform] ?? []
  const appDir = join(root, 'release', folder)
  const help = execSync(`"${join(appDir, resources, 'cli/bin/gatehouse')}" --help`, { encoding: 'utf8' })
  expect(help).toContain('Usage: gatehouse')
  await smokeTest(join(appDir, program), args)
  console.log('The packaged app and its CLI passed the smoke test.')
}
