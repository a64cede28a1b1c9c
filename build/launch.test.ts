import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, it, vi } from 'vitest'
import { ensureElectron } from './electron.ts'
import { launch } from './launch.ts'
import { runPackage } from './run-tool.ts'

const root = mkdtempSync(join(tmpdir(), 'launch-'))
const serveExitCode = 42
mkdirSync(join(root, 'dist/main'), { recursive: true })
writeFileSync(
  join(root, 'dist/main/cli.js'),
  `process.exit(process.argv.includes('--no-sandbox') ? 2 : ${serveExitCode})`,
)
const consoleError = vi.spyOn(console, 'error').mockReturnValue()
beforeEach(() => void consoleError.mockClear())
afterAll(() => rmSync(root, { recursive: true }))

it.skipIf(process.platform === 'win32').each([
  [
    'falls back to serve when Electron crashes',
    [],
    "process.kill(process.pid, 'SIGKILL')",
    serveExitCode,
    /SIGKILL.*chmod 4755.*browser/s,
  ],
  [
    'does not pass Electron switches to serve',
    ['--no-sandbox'],
    'process.exit(1)',
    serveExitCode,
    /exit code 1/,
  ],
  [
    'passes --no-sandbox to Electron',
    ['--no-sandbox'],
    "process.exit(process.argv[2] === '--no-sandbox' ? 0 : 1)",
    0,
    /^$/,
  ],
  ['exits with 143 when Electron receives SIGTERM', [], "process.kill(process.pid, 'SIGTERM')", 143, /^$/],
  ['runs serve when given serve options', ['--no-open'], '', serveExitCode, /^$/],
])('npm start %s', async (_name, args, electronScript, code, output) => {
  // Like Electron, Node runs the folder that it is given.
  writeFileSync(join(root, 'index.js'), electronScript)
  const findElectron = async (): Promise<string> => process.execPath
  expect(await launch({ args, root, platform: 'linux', hasDisplay: true, findElectron })).toBe(code)
  expect(consoleError.mock.calls.join('\n')).toMatch(output)
})

it('enables proxy support for the Electron download and prints its error output', async () => {
  writeFileSync(
    join(root, 'install.js'),
    "console.error('proxy', process.env.ELECTRON_GET_USE_PROXY); process.exit(1)",
  )
  expect(await ensureElectron(root)).toBeNull()
  expect(consoleError.mock.calls.join('\n')).toContain('Cannot download Electron: proxy true')
})

it.each(['tsc', 'biome'])('runs %s without a shim or PATH lookup', async tool => {
  const { output } = await runPackage(tool, ['--version'], { quiet: true, env: { PATH: '' } })
  expect(output).toMatch(/^Version:? \d/m)
})
