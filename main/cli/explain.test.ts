import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const folder = mkdtempSync(join(tmpdir(), 'explain-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const explain = (...args: readonly string[]) => runCli(['explain', ...args], { home: folder })

it("prints a field's type, list keys and child fields", async () => {
  const { code, stdout } = await explain('deploy.spec.template.spec.containers')
  expect(code).toBe(0)
  expect(stdout).toMatch(/^Deployment in apps\/v1, field spec\.template\.spec\.containers$/m)
  expect(stdout).toMatch(/type list of Container/)
  expect(stdout).toMatch(/list keys name/)
  expect(stdout).toMatch(/^ {2}name \(string, required\)$/m)
}, 60_000)

it('lists nested fields with --recursive', async () => {
  const { code, stdout } = await explain('deployments.apps.spec.strategy', '--recursive')
  expect(code).toBe(0)
  expect(stdout).toMatch(
    /^ {2}rollingUpdate \(RollingUpdateDeployment\)\n {4}maxSurge \(integer or string\)$/m,
  )
}, 60_000)

it.each([
  [['deployments.spec.missing'], /Field spec\.missing not found\. Fields of spec: /],
  [['unknowns'], /no resource type "unknowns"/],
])(
  'exits with 3 and prints the reason for %j',
  async (args, message) => {
    const { code, stdout, stderr } = await explain(...args)
    expect([code, stdout]).toEqual([3, ''])
    expect(stderr).toMatch(message)
  },
  60_000,
)

it.each([
  [['deployments', '--api-version', 'apps/v9'], /does not serve Deployment in apps\/v9/],
  [['deployments..spec'], /segment is empty/],
])(
  'exits with 2 for the invalid arguments %j',
  async (args, message) => {
    const { code, stderr } = await explain(...args)
    expect(code).toBe(2)
    expect(stderr).toMatch(message)
  },
  60_000,
)
