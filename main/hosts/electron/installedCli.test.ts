import { expect, it } from 'vitest'
import { forwardToCli, getCliSetupCommand } from './installedCli.ts'

it.each([
  [
    'darwin',
    "/Users/o'neil/My Apps",
    {},
    "ln -s '/Users/o'\\''neil/My Apps/cli/bin/gatehouse' /usr/local/bin",
  ],
  ['linux', '/tmp/.mount_1', { APPIMAGE: '/opt/my g.AppImage' }, "ln -s '/opt/my g.AppImage' /usr/local/bin"],
  ['win32', "C:\\Users\\O'Neil\\resources", {}, "$dir = 'C:\\Users\\O''Neil\\resources\\cli\\bin';"],
] as const)('quotes the CLI path on %s', (platform, resourcesPath, env, expected) => {
  expect(getCliSetupCommand({ platform, resourcesPath, env })).toContain(expected)
})

it.each([
  ['linux', ['--no-sandbox', './get', 'gatehouse://c/get']],
  ['darwin', ['get']],
  ['win32', ['get']],
] as const)('on %s, does not forward %j to the CLI', (platform, args) => {
  expect(forwardToCli(args, { platform, resourcesPath: '/missing', env: {} })).toBeNull()
})

it('appends to the Windows PATH without expanding variables or adding duplicates', () => {
  const command = getCliSetupCommand({ platform: 'win32', resourcesPath: 'C:\\app', env: {} })
  expect(command).toMatch(
    /DoNotExpandEnvironmentNames.*-notcontains \$dir\) \{ Set-ItemProperty .* -Type ExpandString \}/,
  )
  expect(command).not.toContain("EnvironmentVariable('Path'")
})
