import { describe, expect, it } from 'vitest'
import { targetFixture } from '#test/support/operations.ts'
import { wordsOf } from './deletion/finalizers.ts'
import { knownFinalizer } from './deletion/knownFinalizers.ts'
import { effectivePropagation } from './deletion/options.ts'
import { kindsIn } from './deletion/preview.ts'
import { jobNameFor } from './jobs.ts'
import { keysOf, valueOfKey } from './keys.ts'
import { checkKeys, checkPairs } from './metadata.ts'
import { changedTaints, tolerates } from './nodes.ts'
import { askedBy, replaceIfUnchanged } from './patches.ts'
import { restartConsequences } from './rollouts.ts'
import { sideEffects } from './scale.ts'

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
  ] as const)('%s', (_name, path, after, steps) => {
    expect(replaceIfUnchanged(object, path, after)).toEqual(steps)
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
    expect(askedBy('json', steps)).toEqual({
      intent: { spec: { a: 2 }, metadata: { annotations: { 'x/y': 'z' } } },
      dropped: ['metadata.finalizers'],
    })
  })

  it('treats nulls and delete directives in a merge patch as removals', () => {
    const env = [
      { name: 'A', value: 'x', valueFrom: null },
      { name: 'B', $patch: 'delete' },
    ]
    const patch = { metadata: { labels: { 'a/b': null } }, spec: { containers: [{ name: 'main', env }] } }
    expect(askedBy('strategic', patch)).toEqual({
      dropped: [
        'metadata.labels["a/b"]',
        'spec.containers[name=main].env[name=A].valueFrom',
        'spec.containers[name=main].env[name=B]',
      ],
    })
  })
})

describe('taints', () => {
  const before = [
    { key: 'a', value: '1', effect: 'NoSchedule', timeAdded: 't' },
    { key: 'a', effect: 'NoExecute' },
    { key: 'b', effect: 'NoSchedule' },
  ]
  it.each([
    [
      'updates a taint with the same key and effect in place',
      [{ key: 'a', value: '2', effect: 'NoSchedule' }],
      [],
      [{ key: 'a', value: '2', effect: 'NoSchedule' }, before[1], before[2]],
    ],
    ['leaves an identical taint unchanged', [{ key: 'a', value: '1', effect: 'NoSchedule' }], [], before],
    [
      'appends a new taint',
      [{ key: 'c', value: '', effect: 'NoExecute' }],
      [],
      [...before, { key: 'c', effect: 'NoExecute' }],
    ],
    ['removes all taints with a key', [], [{ key: 'a', effect: '' }], [before[2]]],
    ['removes a taint by key and effect', [], [{ key: 'a', effect: 'NoExecute' }], [before[0], before[2]]],
  ] as const)('%s', (_rule, set, remove, after) => {
    expect(changedTaints(before, { set: [...set], remove: [...remove] })).toEqual(after)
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
  ])('%j tolerates the taint indefinitely: %s', (toleration, stays) => {
    expect(tolerates({ spec: { tolerations: [toleration] } }, taint)).toBe(stays)
  })
})

describe('key and value validation', () => {
  it.each([
    ['labels', { ok: 'yes', 'example.com/also': '' }, null],
    ['labels', { 'a b': '' }, /Key "a b": name part must consist/],
    ['labels', { a: 'x'.repeat(64) }, /no more than 63 bytes/],
    ['labels', { 'UPPER.com/a': '' }, /prefix part/],
    ['annotations', { 'UPPER.com/a': 'anything: goes\n' }, null],
    ['annotations', { 'a/b/c': '' }, /a valid label key/],
  ] as const)('%s %j', (type, changes, fault) => {
    const check = (): void => checkPairs(type, changes)
    if (fault === null) expect(check).not.toThrow()
    else expect(check).toThrow(fault)
  })

  it.each(['', 'a/b', '..', '..data', 'ä', 'x'.repeat(254)])('key %j', key => {
    expect(() => checkKeys([key])).toThrow(/Invalid keys/)
  })
})

describe('keys', () => {
  const bytes = Uint8Array.from([0xfe, 0xff, 0x00])
  const config = targetFixture('ConfigMap', {
    data: { text: '\ufeffa\r\n' },
    binaryData: {
      binary: Buffer.from(bytes).toString('base64'),
      odd: Buffer.from('text').toString('base64'),
    },
  })

  it('lists the size and format of keys in data and binaryData', () => {
    expect(keysOf(config)).toEqual([
      { key: 'binary', bytes: 3, form: 'binary', isSecret: false },
      { key: 'odd', bytes: 4, form: 'text', isSecret: false },
      { key: 'text', bytes: 6, form: 'text', isSecret: false },
    ])
    expect(valueOfKey(config, 'binary')).toEqual(bytes)
    expect([...valueOfKey(config, 'text')]).toEqual([0xef, 0xbb, 0xbf, 0x61, 0x0d, 0x0a])
  })

  it.each(['constructor', '__proto__', 'no'])('throws for the missing key %s', key => {
    expect(() => valueOfKey(config, key)).toThrow(/not found in ConfigMap/)
  })

  it('rejects kinds other than ConfigMap and Secret', () => {
    expect(() => keysOf(targetFixture('Pod'))).toThrow(/Only ConfigMaps and Secrets/)
  })
})

describe('deletion', () => {
  const of = (group: string, kind: string, finalizers: readonly string[] = []) => {
    const target = targetFixture(kind, {}, { finalizers })
    return { ...target, ref: { ...target.ref, resource: { ...target.ref.resource, group } } }
  }
  it.each([
    ['a Deployment', of('apps', 'Deployment'), null, 'Background'],
    ['a Job', of('batch', 'Job'), null, 'Orphan'],
    ['a ReplicationController', of('', 'ReplicationController'), null, 'Orphan'],
    ['a Job with an explicit policy', of('batch', 'Job'), 'Foreground', 'Foreground'],
    ['an object with the orphan finalizer', of('apps', 'Deployment', ['orphan']), null, 'Orphan'],
    [
      'an object with the foregroundDeletion finalizer',
      of('batch', 'Job', ['foregroundDeletion']),
      null,
      'Foreground',
    ],
  ] as const)("uses the API server's propagation policy for %s", (_name, target, wished, propagation) => {
    expect(effectivePropagation(target, wished)).toBe(propagation)
  })

  it('formats counts by kind, largest first', () => {
    const pods = Array.from({ length: 3 }, () => ({ kind: 'Pod' }))
    expect(kindsIn([{ kind: 'ReplicaSet' }, ...pods])).toBe('3 Pods and 1 ReplicaSet')
    expect(kindsIn([{ kind: 'Ingress' }, { kind: 'Ingress' }])).toBe('2 Ingresses')
  })
})

describe('finalizers', () => {
  it.each([
    ['kubernetes.io/pvc-protection', /PVC protection controller/],
    ['external-attacher/ebs-csi-aws-com', /external attacher of CSI driver ebs\.csi\.aws\.com/],
  ])('recognizes %s', (name, owner) => {
    expect(knownFinalizer(name)?.owner).toMatch(owner)
  })

  it.each(['constructor', 'example.com/own'])('does not recognize %s', name => {
    expect(knownFinalizer(name)).toBeNull()
  })

  it('extracts owner keywords from a finalizer name', () => {
    expect(wordsOf('finalizers.widgets.acme.com/cleanup')).toEqual(['widgets', 'acme', 'cleanup'])
  })
})

it.each(['nightly', 'a'.repeat(52), `${'b'.repeat(47)}.c-d`])('generates a valid Job name for %s', name => {
  const made = jobNameFor(name, Date.UTC(2026, 0, 1))
  expect(made.length).toBeLessThanOrEqual(63)
  expect(made).toMatch(/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/)
  expect(made).not.toMatch(/[-.]{2}/)
})

it.each([
  [{}, /^Pods will be replaced/],
  [{ paused: true }, /not be replaced while the rollout is paused/],
  [{ updateStrategy: { type: 'OnDelete' } }, /replaced only when you delete/],
  [
    { updateStrategy: { rollingUpdate: { partition: 2 } } },
    /below spec.updateStrategy.rollingUpdate.partition/,
  ],
])('reports one consequence for a template change with %j', (spec, text) => {
  expect(restartConsequences([targetFixture('Deployment', { spec })])).toMatchObject([
    { text: expect.stringMatching(text) },
  ])
})

it.each([
  ['Delete', 2, ['danger']],
  ['Delete', 4, []],
  ['Retain', 0, []],
])(
  'warns about data loss only if PVCs are deleted: whenScaled %s, from 3 to %i',
  (whenScaled, replicas, said) => {
    const spec = {
      replicas: 3,
      volumeClaimTemplates: [{}],
      persistentVolumeClaimRetentionPolicy: { whenScaled },
    }
    expect(
      sideEffects([targetFixture('StatefulSet', { spec })], replicas).map(({ severity }) => severity),
    ).toEqual(said)
  },
)
