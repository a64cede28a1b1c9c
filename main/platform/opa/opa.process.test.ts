import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { RegoProgram, RegoResult } from '#shared/admission/engines/model.ts'
import { Opa, type OpaOptions } from './opa.ts'
import { findOpa } from './program.ts'

const hasOpa = findOpa('', process.env.PATH ?? '') !== null
const testWithOpa = test.runIf(hasOpa || process.env.CI !== undefined)

async function evaluateRego(
  body: string,
  inputs: readonly unknown[] = [{}],
  options: Partial<OpaOptions & RegoProgram> = {},
): Promise<readonly (RegoResult | undefined)[]> {
  const program = {
    rego: `package example\n${body}`,
    libs: options.libs ?? [],
    version: options.version ?? 'v0',
  }
  const queries = inputs.map((input, index) => ({
    key: String(index),
    batchKey: '',
    program,
    input: JSON.stringify(input),
    inventory: '{"limit":1}',
  }))
  const results = await new Opa({
    configuredPath: () => '',
    env: process.env,
    timeoutMs: 60_000,
    ...options,
  }).evaluate(queries)
  return queries.map(({ key }) => results.get(key))
}

testWithOpa('evaluates each input of a batch, with libraries and the inventory', async () => {
  const body = 'import data.lib.a\nviolation[{"msg": a.text}] { input.n > data.inventory.limit }'
  expect(
    await evaluateRego(body, [{ n: 2 }, { n: 1 }], { libs: ['package lib.a\ntext := "too many"'] }),
  ).toEqual([
    { type: 'violations', messages: ['too many'] },
    { type: 'violations', messages: [] },
  ])
})

testWithOpa('reports a missing temporary folder', async () => {
  const folder = join(tmpdir(), crypto.randomUUID())
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('TMPDIR', folder).stubEnv('TEMP', folder)
  expect(await evaluateRego('violation[{"msg": "m"}] { true }')).toEqual([
    { type: 'unavailable', reason: expect.stringContaining(`${folder} is missing`) },
  ])
})

testWithOpa('runs Rego v1', async () => {
  expect(await evaluateRego('violation contains {"msg": "m"} if true', [{}], { version: 'v1' })).toEqual([
    { type: 'violations', messages: ['m'] },
  ])
})

testWithOpa('limits a run-time error to the input that causes it', async () => {
  const results = await evaluateRego('x = 1\nx = input.n\nviolation[{"msg": "m"}] { x }', [
    { n: 1 },
    { n: 2 },
    { n: 1 },
  ])
  expect(results.map(result => result?.type)).toEqual(['violations', 'error', 'violations'])
})

testWithOpa('reports a template without a violation rule as unavailable', async () => {
  expect(await evaluateRego('deny[{"msg": "m"}] { true }')).toMatchObject([
    { type: 'unavailable', reason: expect.stringContaining('no violation rule') },
  ])
})

testWithOpa('reports a syntax error with its line', async () => {
  expect(await evaluateRego('violation[ {')).toMatchObject([
    { type: 'error', message: expect.stringContaining('template.rego:2:') },
  ])
})

// These calls are never evaluated, so the template must be rejected at compile time.
testWithOpa.each(['http.send({})', 'net.lookup_ip_addr("")', 'opa.runtime()', 'json.match_schema({}, {})'])(
  'rejects %s',
  async call => {
    expect(await evaluateRego(`unused { ${call} }\nviolation[{"msg": "m"}] { true }`)).toEqual([
      {
        type: 'unavailable',
        reason: `The template calls ${call.split('(')[0]}, which Gatehouse does not provide.`,
      },
    ])
  },
)

testWithOpa('stops a template at the timeout', async () => {
  const body = 'violation[{"msg": "m"}] { r := numbers.range(1, 3000); r[_] + r[_] + r[_] < 0 }'
  expect(await evaluateRego(body, [{}], { timeoutMs: 300 })).toEqual([
    { type: 'unavailable', reason: 'opa did not finish within 0.3 s.' },
  ])
})

const hugeStringRule = `a := concat("", ["xxxxxxxxxx" | numbers.range(1, 2000)[_]]); count(replace(a, "x", a)) < 0`
const outOfMemory = [{ type: 'unavailable', reason: expect.stringContaining('memory limit of 100 MB') }]

testWithOpa('stops a template at the memory limit', async () => {
  expect(await evaluateRego(`violation[{"msg": "m"}] { ${hugeStringRule} }`)).toEqual(outOfMemory)
})

testWithOpa('stops a template that builds a huge string in one allocation', async () => {
  const repeated = (text: string) => `concat("", [${text} | numbers.range(1, 1000)[_]])`
  const rule = `a := ${repeated('"x"')}; b := ${repeated('a')}; c := ${repeated('b')}; count(c) < 0`
  expect(await evaluateRego(`violation[{"msg": "m"}] { ${rule} }`)).toEqual(outOfMemory)
})

describe.skipIf(process.platform === 'win32')('opa installed as a version manager’s shim script', () => {
  async function createShim(script: string): Promise<Partial<OpaOptions>> {
    const folder = await mkdtemp(join(tmpdir(), 'gatehouse-shim-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    await writeFile(join(folder, 'opa'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    const env = { ...process.env, ASDF_OPA_VERSION: '1', AWS_SECRET_ACCESS_KEY: 'secret' }
    return { configuredPath: () => join(folder, 'opa'), env }
  }

  testWithOpa('passes PATH and the version manager’s variables, but no credentials', async () => {
    const options = await createShim('[ "$ASDF_OPA_VERSION$AWS_SECRET_ACCESS_KEY" = 1 ] && exec opa "$@"')
    expect(await evaluateRego('violation[{"msg": "m"}] { true }', [{}], options)).toEqual([
      { type: 'violations', messages: ['m'] },
    ])
  })

  testWithOpa('limits the memory of an opa that the shim runs as its child', async () => {
    const options = await createShim('opa "$@"; exit $?')
    expect(await evaluateRego(`violation[{"msg": "m"}] { ${hugeStringRule} }`, [{}], options)).toEqual(
      outOfMemory,
    )
  })

  test('reports the shim’s exit code and error output', async () => {
    expect(
      await evaluateRego('', [{}], await createShim('echo "No version is set" >&2; exit 126')),
    ).toMatchObject([
      { reason: expect.stringContaining('exited with code 126 (No version is set)'), isOpaMissing: true },
    ])
  })
})

test.each([
  ['PATH has only a relative folder', { env: { PATH: '.' } }],
  ['the configured path is relative', { configuredPath: () => 'opa' }],
])('reports opa as missing if %s', async (_title, options) => {
  expect(await evaluateRego('', [{}], options)).toMatchObject([{ type: 'unavailable', isOpaMissing: true }])
})
