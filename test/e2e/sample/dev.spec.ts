import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, readdir, readFile, realpath, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { root } from '../../../build/root.ts'
import { isolatedEnv } from '../../support/cli.ts'

/** Runs the task in a copy of the sources, which the test can edit. */
async function startDev() {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'gatehouse-dev-')))
  for (const name of ['build', 'main', 'preload', 'renderer', 'shared', 'package.json', 'tsconfig.base.json'])
    await cp(join(root, name), join(folder, name), { recursive: true })
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction')
  const env = isolatedEnv(join(folder, 'home'))
  const child = spawn(process.execPath, ['build/tasks/dev.ts', '--no-open'], { cwd: folder, env })
  const closed = once(child, 'close')
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', text => {
      output += text
    })
  return {
    output: () => output,
    /** Returns the number of the changed line. */
    async edit(name: string, from: string, to: string) {
      const text = await readFile(join(folder, name), 'utf8')
      expect(text).toContain(from)
      await writeFile(join(folder, name), text.replace(from, to))
      return text.slice(0, text.indexOf(from)).split('\n').length
    },
    async [Symbol.asyncDispose]() {
      child.kill('SIGINT')
      await closed
      await rm(folder, { recursive: true })
    },
  }
}

test('npm run dev applies saved files to the open page', async ({ page }) => {
  await using dev = await startDev()
  await expect.poll(dev.output).toMatch(/^http:.*\n/m)
  await page.goto(/^http:.*/m.exec(dev.output())?.[0] ?? '')
  await expect(page.getByRole('heading', { name: 'Problems' }).first()).toBeVisible()
  const loadedAt = await page.evaluate(() => performance.timeOrigin)

  await test.step('shows a saved component', async () => {
    await dev.edit('renderer/shell/StorageBanner.tsx', 'return null', 'return <p>Saved component</p>')
    await expect(page.getByText('Saved component')).toBeVisible()
    expect(dev.output()).not.toContain('Restarting')
    expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt)
  })

  const file = 'main/platform/files/damagedData.ts'
  const crash = 'JSON.parse("crash")'
  await test.step('names the TypeScript line of a crash', async () => {
    const line = await dev.edit(file, '([])', `([${crash}])`)
    await expect.poll(() => dev.output().replaceAll('\\', '/')).toContain(`${file}:${line}:`)
  })

  await test.step('connects to the repaired engine', async () => {
    await dev.edit(file, crash, '"Saved engine"')
    await expect(page.getByText('Saved engine')).toBeVisible()
    await expect(page.getByRole('heading', { name: 'Problems' }).first()).toBeVisible()
  })
})

test('the environment cannot turn on development mode in a production bundle', async () => {
  const folder = join(root, 'dist/main')
  for (const name of (await readdir(folder)).filter(name => name.endsWith('.js')))
    expect((await readFile(join(folder, name), 'utf8')).includes('GATEHOUSE_DEV_ORIGIN'), name).toBe(false)
})
