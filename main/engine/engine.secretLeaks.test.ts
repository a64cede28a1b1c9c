import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { formatTrace, tracesToJson } from '#main/cli/traceOutput.ts'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import type { AuditView, StreamSource, TraceQuery, TraceView } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { createEngine, type Engine } from './engine.ts'

/** Admission responses must never expose Secret values, even partially, decoded or transformed. */
let folder: string
let engine: Engine
const secretValues: string[] = []
const context: ContextId = sampleEntry.id
const signal = new AbortController().signal
const secretsResource = { group: '', version: 'v1', resource: 'secrets' }
const secretRef: ObjectRef = { resource: secretsResource, namespace: 'shop', name: 'web-tls' } as ObjectRef

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'secret-leaks-'))
  engine = await createEngine({ host: 'serve', version: '0', env: { HOME: folder } })
  await engine.contexts.open(context)
  const api = engine.contexts.get(context)
  const { data } = (await api.get(secretRef)) as unknown as {
    readonly data: Readonly<Record<string, string>>
  }
  // Strip the PEM header and footer, which would cause false positives.
  for (const value of Object.values(data))
    secretValues.push(
      value,
      Buffer.from(value, 'base64')
        .toString()
        .replaceAll(/-----.*?-----/g, ''),
    )
  expect(secretValues.length).toBe(4)
})
afterAll(async () => {
  await engine.close()
  rmSync(folder, { recursive: true, force: true })
})

/** Returns the 8-character fragments of the secrets found in `value`, in original, upper or lower case. */
function findLeaks(value: unknown): readonly string[] {
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  const fragments = new Set<string>()
  for (const secret of secretValues)
    for (const variant of [secret, secret.toUpperCase(), secret.toLowerCase()])
      for (let index = 0; index + 8 <= variant.length; index++) fragments.add(variant.slice(index, index + 8))
  const leaks: string[] = []
  for (let index = 0; index + 8 <= text.length; index++)
    if (fragments.has(text.slice(index, index + 8))) leaks.push(text.slice(index, index + 8))
  return leaks
}

const traceQuery = (overrides: Partial<TraceQuery> = {}): TraceQuery => ({
  ...{ operation: 'UPDATE', resource: secretsResource, subresource: '', namespace: 'shop', name: 'web-tls' },
  ...{ object: { type: 'stored' }, user: null, assumeWebhooks: 'unknown' },
  ...overrides,
})

async function waitForValue<Value>(
  open: (notify: () => void) => StreamSource<never, Value>,
  predicate: (value: Value) => boolean,
  beforeClose: (value: Value) => Promise<void> = async () => undefined,
): Promise<Value> {
  let check: () => void = () => undefined
  const stream = open(() => check())
  try {
    const value = await new Promise<Value>(resolve => {
      check = () => {
        const latest = stream.nextValue()
        if (latest !== undefined && predicate(latest)) resolve(latest)
      }
      check()
    })
    await beforeClose(value)
    return value
  } finally {
    stream.close()
  }
}

test.each(['UPDATE', 'DELETE', 'CREATE'] as const)(
  'does not leak Secret values in a trace of %s',
  async operation => {
    const view = await waitForValue<TraceView>(
      notify =>
        engine.handlers['admission.trace']({ context, query: traceQuery({ operation }) }, notify) as never,
      ({ state }) => state !== 'loading',
    )
    expect(view.state).toBe('traced')
    expect(findLeaks(view)).toEqual([])
  },
)

test.each([
  "object.data['tls.key'] == 'x'",
  "object.data['tls.key']",
  "object.data['tls.crt'].substring(0, 12)",
  "object.data['tls.key'].upperAscii()",
  'object.data',
  'object.data.map(k, object.data[k].lowerAscii())',
  "object.data[object.data['tls.key']]",
  "quantity(object.data['tls.key']).isInteger()",
  "oldObject.data['tls.key'].split('=')",
])('does not leak Secret values when evaluating %s', async text => {
  const input = { type: 'expression', text } as const
  const result = await engine.handlers['admission.evaluate']({ context, input, query: traceQuery() }, signal)
  expect(result).toMatchObject({ state: 'evaluated', expressions: [{ issues: [] }] })
  expect(findLeaks(result)).toEqual([])
})

test('does not leak Secret values in a dry run', async () => {
  const result = await engine.handlers['admission.dryRun']({ context, query: traceQuery() }, signal)
  expect(findLeaks(result)).toEqual([])
})

test('does not leak Secret values in CLI text or JSON output', async () => {
  const api = engine.contexts.get(context)
  const check = await engine.traces.dryRun(api, traceQuery(), signal)
  const { trace, request } = await engine.traces.trace(api, traceQuery(), signal)
  const results = [{ trace, request, check, predicted: trace.verdict }]
  expect(findLeaks(tracesToJson(results))).toEqual([])
  expect(findLeaks(results.map(result => formatTrace(result, true)).join('\n'))).toEqual([])
})

const draft = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: leak-secrets}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [''], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [secrets]}
  validations:
  - expression: "!('tls.key' in object.data) || object.data['tls.key'] == ''"
    messageExpression: "'value: ' + object.data['tls.key'].substring(3, 40) + object.data['tls.crt'].lowerAscii()"
  - expression: "!('tls.key' in object.data) || quantity(object.data['tls.key']).isInteger()"
`

test('does not leak Secret values in an audit or its exports', async () => {
  const view = await waitForValue<AuditView>(
    notify => engine.handlers['admission.audit']({ context, draft, namespaces: ['shop'] }, notify) as never,
    ({ state }) => !['loading', 'running'].includes(state),
    async ({ runId }) => {
      for (const format of ['csv', 'json', 'sarif'] as const) {
        const { text } = await engine.handlers['admission.exportAudit']({ run: runId, format }, signal)
        expect(text).toContain('web-tls')
        expect(findLeaks(text)).toEqual([])
      }
    },
  )
  expect(view.state).toBe('done')
  expect(view.totals.findings).toBeGreaterThan(1)
  expect(findLeaks(view)).toEqual([])
})
