import { mkdtemp, rm, symlink } from 'node:fs/promises'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { cliArguments } from '#main/hosts/electron/installedCli.ts'
import { type AsarFile, extract, readAsar } from '../../../build/package/asar.ts'
import { maxArchiveBytes, validateContents } from '../../../build/package/contents.ts'
import { findExecutables, isDummyExecutable, validateFuses } from '../../../build/package/fuses.ts'
import { packWithDummyRuntime } from '../../../build/package/unpacked.ts'
import { root } from '../../../build/root.ts'
import { runCommand } from '../../cluster/harness/command.ts'
import { mockArgs } from '../../electron/mock.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { expect, test } from '../fixtures.ts'
import { openPods } from '../navigation.ts'

let folder: string
let packedFiles: readonly AsarFile[]

test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'gatehouse-packed-'))
  const result = await packWithDummyRuntime(folder, { quiet: true })
  expect(result.code, result.output).toBe(0)
  packedFiles = await readAsar(join(folder, 'linux-unpacked/resources/app.asar'))
})
test.afterAll(() => rm(folder, { recursive: true, force: true }))

test('the package contains only the bundles and their licenses', () => {
  for (const { path, content } of packedFiles) console.log(`${String(content.length).padStart(9)} ${path}`)
  const bytes = packedFiles.reduce((sum, { content }) => sum + content.length, 0)
  console.log(`figure package.files ${packedFiles.length} files`)
  console.log(`figure package.asar-bytes ${bytes} bytes must ${maxArchiveBytes}`)
  // The bundles must not contain these build paths. Very short paths would match by accident.
  const folders = [root, join(root, '..'), homedir()].filter(dir => dir.length > 5)
  expect(validateContents(packedFiles, { folders })).toEqual([])
  const licenses = packedFiles.find(({ path }) => path === 'dist/licences.txt')?.content.toString('utf8')
  for (const name of ['react ', 'undici ', 'ws ', 'yaml ', 'react-aria-components ', 'Kubernetes '])
    expect(licenses).toContain(name)
})

test('electron-builder sets the configured fuses on a dummy executable', async () => {
  const originalBinary = join(folder, 'dummy-electron/electron')
  expect((await validateFuses(originalBinary)).join()).toMatch(
    /RunAsNode.*NodeOptions.*NodeCliInspect.*OnlyLoadAppFromAsar/,
  )
  const executables = await findExecutables(folder)
  expect(executables).toHaveLength(1)
  for (const executable of executables) {
    expect(await validateFuses(executable)).toEqual([])
    expect(await isDummyExecutable(executable)).toBe(true)
  }
})

test('the packaged app runs outside the project and shows the sample cluster', async ({ page, open }) => {
  const extractDir = join(folder, 'extracted')
  await extract(packedFiles, extractDir)
  await open({ cli: join(extractDir, 'dist/main/cli.js') })
  await openPods(page)
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(5)).toBeVisible()
})

test('the installed command runs the CLI for subcommands and the app otherwise', async () => {
  test.skip(process.platform !== 'linux' || process.arch !== 'x64', 'the app is packed for Linux x64')
  const resources = join(folder, 'linux-unpacked/resources')
  const command = join(folder, 'linked command')
  await symlink(join(resources, 'cli/bin/gatehouse'), command)
  const env = { ...isolatedEnv(folder), MOCK_ELECTRON_RESOURCES: resources }
  const { stdout: help } = await runCommand(command, ['--help'], { env })
  const subcommands = help
    .split('Commands:')[1]
    ?.match(/(?<=^ {2})[a-z][a-z-]*/gm)
    ?.sort()
  expect(cliArguments.filter(arg => !arg.startsWith('-'))).toEqual(subcommands)
  expect((await runCommand(command, ['pod.yaml'], { env })).stderr).toContain('packed without Electron')

  // An AppImage starts in the desktop entry point.
  const forwarded = await runCommand(process.execPath, [...mockArgs, '--no-sandbox', 'contexts', '--wrong'], {
    env,
  })
  expect(forwarded).toMatchObject({ code: 2, stderr: expect.stringContaining("'--wrong'") })
})
