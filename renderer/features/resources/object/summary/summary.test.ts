import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { decodePrintableText, formatHexPreview, tryDecodeBase64 } from './bytes.ts'
import { getConditions } from './conditions.ts'
import { getContainerFailures } from './containerFailures.ts'
import { getDataEntries, maskedSize } from './data.ts'
import { summarizeObject } from './summaries.ts'
import { formatFileMode } from './summaryFields.ts'

const createObject = (
  apiVersion: string,
  kind: string,
  fields: Record<string, unknown> = {},
): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name: 'x', namespace: 'shop' },
  ...fields,
})
const getFieldLabels = (object: KubeObject) => summarizeObject(object).fields.map(field => field.label)

describe('bytes', () => {
  it.each([
    ['decodes printable punctuation as text', 'e29mVWZhY10+dFs4OThkZnM=', '{ofUfac]>t[898dfs'],
    ['treats invalid UTF-8 as binary', '/v8A', null],
    ['keeps a byte order mark', '77u/YQ==', '\ufeffa'],
    ['decodes empty input as an empty string', '', ''],
  ])('%s', (_name, base64, expected) => {
    expect(decodePrintableText(tryDecodeBase64(base64)!)).toBe(expected)
  })

  it('returns null for invalid base64', () => {
    expect(tryDecodeBase64('***')).toBeNull()
  })

  it('formats a hex dump with offsets and characters, up to a limit', () => {
    expect(formatHexPreview(new Uint8Array([0xfe, 0xff, 0, 65]))).toBe(
      `000000  fe ff 00 41${' '.repeat(36)}  ...A`,
    )
    expect(formatHexPreview(new Uint8Array(40), 16).split('\n')).toHaveLength(2)
  })
})

describe('data', () => {
  it('lists text and binary keys together, including empty values and dotfiles', () => {
    const entries = getDataEntries(
      createObject('v1', 'ConfigMap', { data: { b: '', '.hidden': 'x' }, binaryData: { a: '/v8A' } }),
    )
    expect(entries?.map(entry => `${entry.key} ${entry.type}`)).toEqual([
      '.hidden text',
      'a binary',
      'b text',
    ])
  })

  it('marks Secret values as masked, and returns null for a custom kind named ConfigMap', () => {
    const entries = getDataEntries(
      createObject('v1', 'Secret', { data: { k: '(12 bytes, fingerprint 3fa9c1)' } }),
    )
    expect(entries).toMatchObject([{ key: 'k', type: 'masked' }])
    expect(maskedSize(entries![0]!.text)).toBe('12 bytes')
    expect(getDataEntries(createObject('example.com/v1', 'ConfigMap', { data: {} }))).toBeNull()
  })
})

describe('conditions', () => {
  it('are ordered failing first, then newest first', () => {
    const conditions = [
      { type: 'Ready', status: 'False', lastTransitionTime: '2026-01-01T00:00:00Z' },
      { type: 'MemoryPressure', status: 'False', lastTransitionTime: '2026-01-03T00:00:00Z' },
      { type: 'KernelDeadlock', status: 'True', lastTransitionTime: '2026-01-02T00:00:00Z' },
      { type: 'Custom', status: 'Maybe' },
      null,
      'x',
    ]
    expect(
      getConditions(createObject('v1', 'Node', { status: { conditions } })).map(
        ({ type, tone }) => `${type} ${tone}`,
      ),
    ).toEqual(['KernelDeadlock bad', 'Ready bad', 'MemoryPressure good', 'Custom unknown'])
  })
})

describe('summaries', () => {
  it('flatten spec and status for unknown kinds', () => {
    expect(
      getFieldLabels(
        createObject('example.com/v1', 'Thing', { spec: { a: 1, b: { c: 'x' } }, status: { phase: 'Ok' } }),
      ),
    ).toEqual(['a', 'b.c', 'status.phase'])
  })

  it('show file modes in octal', () => {
    expect(formatFileMode(420)).toBe('420 (0644)')
    expect(formatFileMode(256)).toBe('256 (0400)')
  })

  it('stay short for objects with thousands of fields', () => {
    const spec = Object.fromEntries(Array.from({ length: 5500 }, (_, index) => [`k${index}`, index]))
    expect(getFieldLabels(createObject('example.com/v1', 'Thing', { spec })).length).toBeLessThan(50)
  })

  it.each([
    'v1/Pod',
    'v1/Service',
    'v1/Node',
    'v1/Namespace',
    'apps/v1/Deployment',
    'batch/v1/Job',
    'batch/v1/CronJob',
    'networking.k8s.io/v1/Ingress',
    'rbac.authorization.k8s.io/v1/ClusterRole',
    'rbac.authorization.k8s.io/v1/RoleBinding',
    'admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration',
    'admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy',
    'apiextensions.k8s.io/v1/CustomResourceDefinition',
    'example.com/v1/Thing',
  ])('tolerate a malformed %s', name => {
    const slash = name.lastIndexOf('/')
    const malformed = [
      {},
      { spec: null, status: 3 },
      {
        spec: { ports: [null, 3, {}], containers: {}, template: [] },
        webhooks: [null],
        rules: 'x',
        subjects: [[]],
      },
    ]
    for (const fields of malformed)
      expect(summarizeObject(createObject(name.slice(0, slash), name.slice(slash + 1), fields))).toBeDefined()
  })
})

describe('container failures', () => {
  it('include the container, its state and its last exit', () => {
    const containerStatuses = [
      {
        name: 'app',
        restartCount: 14,
        state: { waiting: { reason: 'CrashLoopBackOff', message: 'back-off 5m' } },
        lastState: { terminated: { exitCode: 1, reason: 'Error', finishedAt: '2026-01-01T00:00:00Z' } },
      },
      { name: 'healthy', state: { running: {} } },
      { name: 'starting', state: { waiting: { reason: 'ContainerCreating' } } },
      { name: 'done', state: { terminated: { exitCode: 0 } } },
    ]
    expect(getContainerFailures(createObject('v1', 'Pod', { status: { containerStatuses } }))).toMatchObject([
      { container: 'app', state: 'CrashLoopBackOff', restarts: 14, lastExit: { code: 1, reason: 'Error' } },
    ])
  })
})

it('omits the Suspended field of a CronJob, which already has a Suspended badge', () => {
  expect(getFieldLabels(createObject('batch/v1', 'CronJob', { spec: { suspend: true } }))).not.toContain(
    'Suspended',
  )
})
