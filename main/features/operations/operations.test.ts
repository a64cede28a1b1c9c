import { describe, expect, it } from 'vitest'
import { effectivePropagation } from '#main/features/writes/plan/propagation.ts'
import { extractKeywords } from '#shared/kinds/index.ts'
import { isEvictedByTaint } from '#shared/scheduling/index.ts'
import { targetFixture } from '#test/support/operations.ts'
import { findKnownFinalizer } from './deletion/knownFinalizers.ts'
import { formatKindCounts } from './deletion/preview.ts'
import { generateJobName } from './jobs.ts'
import { getDataValue, listDataKeys } from './keys.ts'
import { validateDataKeys, validateMetadataChanges } from './metadata.ts'
import { applyTaintChanges } from './nodes.ts'
import { getPatchIntent, replaceIfUnchanged } from './patches.ts'
import { restartConsequences } from './rollouts.ts'
import { getScaleSideEffects } from './scale.ts'

describe('replaceIfUnchanged', () => {
  const object = { spec: { a: { 'x/y~z': 1 }, none: null } }
  it.each([
    [
      'replaces an existing field',
      ['spec', 'a', 'x/y~z'],
      2,
      [
        { op: 'test', path: '/spec/a/x~1y~0z', value: 1 },
        { op: 'add', path: '/spec/a/x~1y~0z', value: 2 },
      ],
    ],
    [
      'adds a missing field',
      ['spec', 'b'],
      2,
      [
        { op: 'test', path: '/spec/b', value: null },
        { op: 'add', path: '/spec/b', value: 2 },
      ],
    ],
    [
      'removes a field',
      ['spec', 'a'],
      undefined,
      [
        { op: 'test', path: '/spec/a', value: { 'x/y~z': 1 } },
        { op: 'remove', path: '/spec/a' },
      ],
    ],
    ['skips removing a missing field', ['spec', 'b'], undefined, []],
  ] as const)('%s', (_name, path, newValue, expected) => {
    expect(replaceIfUnchanged(object, path, newValue)).toEqual(expected)
  })
})

describe('getPatchIntent', () => {
  it('returns the fields that a JSON patch sets and removes', () => {
    const steps = [
      { op: 'test', path: '/spec/a', value: 1 },
      { op: 'add', path: '/spec/a', value: 2 },
      { op: 'add', path: '/metadata/annotations/x~1y', value: 'z' },
      { op: 'remove', path: '/metadata/finalizers' },
    ] as const
    expect(getPatchIntent('json', steps)).toEqual({
      requestedObject: { spec: { a: 2 }, metadata: { annotations: { 'x/y': 'z' } } },
      droppedFields: ['metadata.finalizers'],
    })
  })

  it('treats nulls and delete directives in a merge patch as removals', () => {
    const env = [
      { name: 'A', value: 'x', valueFrom: null },
      { name: 'B', $patch: 'delete' },
    ]
    const patch = { metadata: { labels: { 'a/b': null } }, spec: { containers: [{ name: 'main', env }] } }
    expect(getPatchIntent('strategic', patch)).toEqual({
      droppedFields: [
        'metadata.labels["a/b"]',
        'spec.containers[name=main].env[name=A].valueFrom',
        'spec.containers[name=main].env[name=B]',
      ],
    })
  })
})

describe('taints', () => {
  const existing = [
    { key: 'a', value: '1', effect: 'NoSchedule', timeAdded: 't' },
    { key: 'a', effect: 'NoExecute' },
    { key: 'b', effect: 'NoSchedule' },
  ]
  it.each([
    [
      'updates a taint with the same key and effect in place',
      [{ key: 'a', value: '2', effect: 'NoSchedule' }],
      [],
      [{ key: 'a', value: '2', effect: 'NoSchedule' }, existing[1], existing[2]],
    ],
    ['leaves an identical taint unchanged', [{ key: 'a', value: '1', effect: 'NoSchedule' }], [], existing],
    [
      'appends a new taint',
      [{ key: 'c', value: '', effect: 'NoExecute' }],
      [],
      [...existing, { key: 'c', effect: 'NoExecute' }],
    ],
    ['removes all taints with a key', [], [{ key: 'a', effect: '' }], [existing[2]]],
    [
      'removes a taint by key and effect',
      [],
      [{ key: 'a', effect: 'NoExecute' }],
      [existing[0], existing[2]],
    ],
  ] as const)('%s', (_name, set, remove, expected) => {
    expect(applyTaintChanges(existing, { set: [...set], remove: [...remove] })).toEqual(expected)
  })

  const taint = { key: 'k', value: 'v', effect: 'NoExecute' } as const
  it.each([
    [{ operator: 'Exists' }, true],
    [{ key: 'k', operator: 'Exists' }, true],
    [{ key: 'k', value: 'v' }, true],
    [{ key: 'k', value: 'v', effect: 'NoSchedule' }, false],
    [{ key: 'k', value: 'other' }, false],
    [{ key: 'other', operator: 'Exists' }, false],
    [{ value: 'v' }, false],
    [{ key: 'k', operator: 'Exists', tolerationSeconds: 300 }, false],
  ])('checks whether %j tolerates the taint indefinitely (expected: %s)', (toleration, expected) => {
    expect(!isEvictedByTaint({ spec: { tolerations: [toleration] } }, taint)).toBe(expected)
  })
})

describe('key and value validation', () => {
  it.each([
    ['labels', { app: 'web', 'example.com/tier': '' }, null],
    ['labels', { 'a b': '' }, /Key "a b": name part must consist/],
    ['labels', { a: 'x'.repeat(64) }, /no more than 63 bytes/],
    ['labels', { 'UPPER.com/a': '' }, /prefix part/],
    ['annotations', { 'UPPER.com/a': 'anything: goes\n' }, null],
    ['annotations', { 'a/b/c': '' }, /a valid label key/],
  ] as const)('validates the %s %j', (type, changes, expectedError) => {
    const check = (): void => validateMetadataChanges(type, changes)
    if (expectedError === null) expect(check).not.toThrow()
    else expect(check).toThrow(expectedError)
  })

  it.each(['', 'a/b', '..', '..data', 'ä', 'x'.repeat(254)])('rejects the data key %j', key => {
    expect(() => validateDataKeys([key])).toThrow(/Invalid keys/)
  })
})

describe('ConfigMap and Secret keys', () => {
  const bytes = Uint8Array.from([0xfe, 0xff, 0x00])
  const configMap = targetFixture('ConfigMap', {
    data: { text: '\ufeffa\r\n' },
    binaryData: {
      binary: Buffer.from(bytes).toString('base64'),
      encoded: Buffer.from('text').toString('base64'),
    },
  })

  it('lists the size and format of keys in data and binaryData', () => {
    expect(listDataKeys(configMap)).toEqual([
      { key: 'binary', bytes: 3, format: 'binary', isSecret: false },
      { key: 'encoded', bytes: 4, format: 'text', isSecret: false },
      { key: 'text', bytes: 6, format: 'text', isSecret: false },
    ])
    expect(getDataValue(configMap, 'binary')).toEqual(bytes)
    expect([...getDataValue(configMap, 'text')]).toEqual([0xef, 0xbb, 0xbf, 0x61, 0x0d, 0x0a])
  })

  it.each(['constructor', '__proto__', 'missing'])('throws for the missing key %s', key => {
    expect(() => getDataValue(configMap, key)).toThrow(/not found in ConfigMap/)
  })

  it('rejects kinds other than ConfigMap and Secret', () => {
    expect(() => listDataKeys(targetFixture('Pod'))).toThrow(/Only ConfigMaps and Secrets/)
  })
})

describe('deletion', () => {
  const createTarget = (group: string, kind: string, finalizers: readonly string[] = []) => {
    const target = targetFixture(kind, {}, { finalizers })
    return { ...target, ref: { ...target.ref, resource: { ...target.ref.resource, group } } }
  }
  it.each([
    ['a Deployment', createTarget('apps', 'Deployment'), null, 'Background'],
    ['a Job', createTarget('batch', 'Job'), null, 'Orphan'],
    ['a ReplicationController', createTarget('', 'ReplicationController'), null, 'Orphan'],
    ['a Job with an explicit policy', createTarget('batch', 'Job'), 'Foreground', 'Foreground'],
    ['an object with the orphan finalizer', createTarget('apps', 'Deployment', ['orphan']), null, 'Orphan'],
    [
      'an object with the foregroundDeletion finalizer',
      createTarget('batch', 'Job', ['foregroundDeletion']),
      null,
      'Foreground',
    ],
  ] as const)("uses the API server's propagation policy for %s", (_name, target, requested, propagation) => {
    expect(effectivePropagation(target, requested)).toBe(propagation)
  })

  it('formats counts by kind, largest first', () => {
    const pods = Array.from({ length: 3 }, () => ({ kind: 'Pod' }))
    expect(formatKindCounts([{ kind: 'ReplicaSet' }, ...pods])).toBe('3 Pods and 1 ReplicaSet')
    expect(formatKindCounts([{ kind: 'Ingress' }, { kind: 'Ingress' }])).toBe('2 Ingresses')
  })
})

describe('finalizers', () => {
  it.each([
    ['kubernetes.io/pvc-protection', /PVC protection controller/],
    ['external-attacher/ebs-csi-aws-com', /external attacher of CSI driver ebs\.csi\.aws\.com/],
  ])('recognizes %s', (name, owner) => {
    expect(findKnownFinalizer(name)?.controller).toMatch(owner)
  })

  it.each(['constructor', 'example.com/custom'])('does not recognize %s', name => {
    expect(findKnownFinalizer(name)).toBeNull()
  })

  it('extracts owner keywords from a finalizer name', () => {
    expect(extractKeywords('finalizers.widgets.acme.com/cleanup')).toEqual(['widgets', 'acme', 'cleanup'])
  })
})

it.each(['nightly', 'a'.repeat(52), `${'b'.repeat(47)}.c-d`])('generates a valid Job name for %s', name => {
  const jobName = generateJobName(name, Date.UTC(2026, 0, 1))
  expect(jobName.length).toBeLessThanOrEqual(63)
  expect(jobName).toMatch(/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/)
  expect(jobName).not.toMatch(/[-.]{2}/)
})

it.each([
  [{}, /^Pods will be replaced/],
  [{ paused: true }, /not be replaced while the rollout is paused/],
  [{ updateStrategy: { type: 'OnDelete' } }, /keep the old values until you delete/],
  [
    { updateStrategy: { rollingUpdate: { partition: 2 } } },
    /below spec.updateStrategy.rollingUpdate.partition/,
  ],
])('describes how a template change affects the Pods of a workload with spec %j', (spec, text) => {
  expect(restartConsequences([targetFixture('Deployment', { spec })])).toMatchObject([
    { text: expect.stringMatching(text) },
  ])
})

it.each([
  ['Delete', 2, ['danger']],
  ['Delete', 4, []],
  ['Retain', 0, []],
])(
  'warns about data loss only if PVCs are deleted (whenScaled=%s, scaling from 3 to %i replicas)',
  (whenScaled, replicas, severities) => {
    const spec = {
      replicas: 3,
      volumeClaimTemplates: [{}],
      persistentVolumeClaimRetentionPolicy: { whenScaled },
    }
    expect(
      getScaleSideEffects([targetFixture('StatefulSet', { spec })], replicas).map(({ severity }) => severity),
    ).toEqual(severities)
  },
)
