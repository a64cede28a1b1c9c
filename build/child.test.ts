import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'

const folder = mkdtempSync(join(tmpdir(), 'child-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Runs `script` through a launcher process. */
function launch(script: string) {
  const [scriptPath, launcherPath] = [join(folder, 'inner.mjs'), join(folder, 'outer.mjs')]
  writeFileSync(scriptPath, script)
  writeFileSync(
    launcherPath,
    `import { forwardSignals, run } from ${JSON.stringify(pathToFileURL('build/child.mjs').href)}
forwardSignals()
process.exit(await run(process.execPath, [${JSON.stringify(scriptPath)}], { stdio: 'inherit' }))`,
  )
  const launcher = spawn(process.execPath, [launcherPath], { stdio: ['ignore', 'pipe', 'inherit'] })
  const exitCode = new Promise<number | null>(resolve => launcher.once('close', resolve))
  return { launcher, exitCode }
}

it("propagates the child's exit code", async () => {
  expect(await launch('process.exit(3)').exitCode).toBe(3)
})

it.skipIf(process.platform === 'win32').each([
  ['SIGINT', "process.on('SIGINT', () => process.exit(7))", 7],
  ['SIGTERM', "process.on('SIGTERM', () => process.exit(8))", 8],
  ['SIGINT', '', 130],
  ['SIGTERM', '', 143],
] as const)('forwards %s to a child with the handler %j and exits with %i', async (signal, handler, code) => {
  const { launcher, exitCode } = launch(
    `${handler}\nsetInterval(() => undefined, 1000)\nconsole.log('ready')`,
  )
  await new Promise(resolve => launcher.stdout.once('data', resolve))
  const start = performance.now()
  launcher.kill(signal)
  expect(await exitCode).toBe(code)
  reportBudget('launcher.signal', performance.now() - start, 'ms', 1000)
})
