import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import {
  boundPolicy,
  createRule,
  gadget,
  gadgetCrd,
  gadgetFields,
  gadgetGroup,
  toManifest,
} from '#test/support/upgradeObjects.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'check-upgrade-'))
afterAll(() => rmSync(home, { recursive: true }))

const withMaximum = (maximum: number) => ({ ...gadgetFields, size: { type: 'integer', maximum } })

async function check(objects: object[], target: object | string, flags = ['--assume-complete']) {
  const snapshot = join(home, 'snapshot.yaml')
  writeFileSync(snapshot, toManifest(...objects))
  const [option, input] =
    typeof target === 'string'
      ? [`--to=${target}`, '']
      : ['--filename=-', toManifest(gadget('ignored', {}), target)]
  const { code, stdout, stderr } = await runCli(
    ['check-upgrade', option, '--snapshot', snapshot, '-o', 'json', ...flags],
    { home, input },
  )
  return { code, stderr, ...JSON.parse(stdout || '{}') }
}

it.each([
  ['needs a cluster', '1.37'],
  ['needs --to', gadgetCrd()],
])('says that --test-webhooks %s', async (message, target) => {
  expect(await check([gadgetCrd()], target, ['--test-webhooks'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  })
})

describe('check-upgrade -f on a snapshot', () => {
  const objects = [gadgetCrd(), gadget('small', { size: 1 }), gadget('large', { size: 8 }, 'v1', 'shop')]

  it.each([
    ['No API changes', 0, gadgetCrd()],
    ['1 change, none breaking', 0, gadgetCrd({ fields: withMaximum(20) })],
    ['1 breaking change, none in use', 0, gadgetCrd({ fields: withMaximum(8) })],
    [
      'Changes default values in 2 of 2 objects',
      0,
      gadgetCrd({ fields: { ...gadgetFields, color: { type: 'string', default: 'red' } } }),
    ],
    ['The API server would reject 1 CRD', 1, gadgetCrd({ fields: { size: {} } })],
  ])('reports "%s" with exit code %i', async (summary, code, crd) => {
    expect(await check(objects, crd)).toMatchObject({ version: 1, summary, code, incomplete: [] })
  })

  it('checks every page of objects, and names the field', async () => {
    const others = Array.from({ length: 600 }, (_, index) => gadget(`g${index}`, { size: 2 }))
    const result = await check([...objects, ...others], gadgetCrd({ fields: withMaximum(5) }))
    expect(result).toMatchObject({
      code: 1,
      summary: 'Breaks 1 of 602 objects',
      objects: [
        {
          object: { apiVersion: `${gadgetGroup}/v1`, kind: 'Gadget', namespace: 'shop', name: 'large' },
          effects: ['cannotRecreate'],
          paths: ['spec.size'],
        },
      ],
    })
    expect(result.changes[0]).toMatchObject({
      path: 'spec.size',
      isBreaking: true,
      before: 'maximum: 10',
      after: 'maximum: 5',
    })
  })

  it('skips other namespaces with -n', async () => {
    const result = await check(objects, gadgetCrd({ fields: withMaximum(5) }), [
      '--assume-complete',
      '-n',
      'default',
    ])
    expect(result).toMatchObject({ code: 0, checked: 1, summary: expect.stringContaining('except default') })
  })

  it.each([
    ['has no objects of the kind', objects.slice(0, 1), []],
    ['has only manifests', objects, []],
    ['has objects without their CRD', objects.slice(1), ['--assume-complete']],
  ])('is unknown if the snapshot %s', async (_name, snapshot, flags) => {
    expect(await check(snapshot, gadgetCrd({ fields: withMaximum(8) }), flags)).toMatchObject({
      code: 3,
      summary: expect.stringContaining('unknown'),
    })
  })

  it('is unknown if a version is removed and the export has no managedFields', async () => {
    const metadata = { name: 'a', namespace: 'default', creationTimestamp: '2025-01-01T00:00:00Z' }
    const result = await check(
      [gadgetCrd(), { ...gadget('a', {}), metadata }],
      gadgetCrd({ versions: ['v1'] }),
    )
    expect(result).toMatchObject({ code: 3, incomplete: [expect.stringContaining('--show-managed-fields')] })
  })

  it('is unknown if an object needs the conversion webhook', async () => {
    const webhook = { conversionReviewVersions: ['v1'], clientConfig: { url: 'https://convert.invalid' } }
    const spec = { conversion: { strategy: 'Webhook', webhook } }
    const [before, after] = [gadgetCrd({ spec }), gadgetCrd({ spec, fields: withMaximum(5) })]
    after.spec.versions[1] = before.spec.versions[1]!
    const result = await check([before, gadget('a', { size: 1 }, 'v1beta1')], after)
    expect(result).toMatchObject({ code: 3, incomplete: [expect.stringContaining('conversion webhook')] })
  })

  it('reports policies that lose their parameters or their exclusion', async () => {
    const paramKind = { apiVersion: `${gadgetGroup}/v1beta1`, kind: 'Gadget' }
    const matchConstraints = {
      resourceRules: [createRule(['*'])],
      excludeResourceRules: [createRule(['v1beta1'])],
    }
    const policies = [
      ...boundPolicy('a', createRule(['v1']), { spec: { paramKind } }),
      ...boundPolicy('b', {}, { spec: { matchConstraints } }),
    ]
    expect(await check([...objects, ...policies], gadgetCrd({ versions: ['v1'] }))).toMatchObject({
      code: 1,
      dependents: [{ code: 'parameter-removed-api' }, { reason: expect.stringContaining('stops excluding') }],
    })
  })

  it('reports the autoscalers and field managers of a removed scale subresource', async () => {
    const scalable = gadgetCrd()
    const scale = { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' }
    for (const version of scalable.spec.versions) Object.assign(version, { subresources: { scale } })
    const autoscaler = (name: string, apiVersion: string) => ({
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name, namespace: 'default' },
      spec: { maxReplicas: 3, scaleTargetRef: { apiVersion, kind: 'Gadget', name: 'a' } },
    })
    const scaled = gadget('a', { size: 1 })
    const entry = {
      manager: 'keda',
      operation: 'Update',
      apiVersion: scaled.apiVersion,
      subresource: 'scale',
    }
    Object.assign(scaled.metadata, { managedFields: [entry] })
    const unrelated = [scalable, autoscaler('other', 'other.example.com/v1')]
    expect(await check(unrelated, gadgetCrd())).toMatchObject({
      code: 0,
      summary: '1 breaking change, no objects affected. Check your clients.',
    })
    expect(
      await check([...unrelated, scaled, autoscaler('a', scaled.apiVersion)], gadgetCrd()),
    ).toMatchObject({
      code: 1,
      dependents: [
        { code: 'autoscaler-removed-scale', object: { name: 'a' } },
        { code: 'field-manager', reason: expect.stringContaining('keda used the removed subresource scale') },
      ],
    })
  })

  it('reports objects whose owner is named in a version that is no longer served', async () => {
    const child = (name: string, version: string) => {
      const owner = { apiVersion: `${gadgetGroup}/${version}`, kind: 'Gadget', name: 'small', uid: '1' }
      return {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name, namespace: 'default', ownerReferences: [owner] },
      }
    }
    const snapshot = [...objects, child('a', 'v1beta1'), child('b', 'v1beta1'), child('c', 'v1')]
    expect(await check(snapshot, gadgetCrd({ unserved: 'v1beta1' }))).toMatchObject({
      code: 1,
      incomplete: [],
      dependents: [
        {
          code: 'owner-removed-api',
          object: { name: 'a' },
          reason: expect.stringContaining('1 other object.'),
        },
      ],
    })
  })

  it('warns about a status value that becomes invalid', async () => {
    const withPhases = (phases: string[]) => {
      const crd = gadgetCrd({ versions: ['v1'] })
      const status = { type: 'object', properties: { phase: { type: 'string', enum: phases } } }
      Object.assign(crd.spec.versions[0]!, { subresources: { status: {} } })
      Object.assign(crd.spec.versions[0]!.schema.openAPIV3Schema.properties, { status })
      return crd
    }
    const snapshot = [withPhases(['Old', 'Ready']), { ...gadget('a', {}), status: { phase: 'Old' } }]
    expect(await check(snapshot, withPhases(['Ready']))).toMatchObject({
      code: 0,
      summary: '1 breaking change, 1 dependent to review',
      objects: [],
      dependents: [{ code: 'invalid-status', reason: expect.stringContaining('status.phase') }],
    })
  })

  it('is unknown if a policy reads a field whose type changes', async () => {
    const policy = boundPolicy('a', createRule(['v1']), { expression: 'object.spec.color != "red"' })
    const retyped = gadgetCrd({ fields: { ...gadgetFields, color: { type: 'integer' } } })
    expect(await check([...objects, ...policy], retyped)).toMatchObject({
      code: 3,
      dependents: [{ code: 'rule-retyped-field', object: { name: 'a' } }],
    })
  })

  it('explains how to remove a stored version, and counts the objects that break', async () => {
    const stored = { ...gadgetCrd(), status: { storedVersions: ['v1'] } }
    expect(await check([stored, gadget('a', {})], gadgetCrd({ versions: ['v1beta1'] }))).toMatchObject({
      summary: 'The API server would reject 1 CRD. Breaks 1 of 1 object',
      rejections: [{ advice: expect.stringContaining('retire the old version') }],
    })
  })

  it.each([
    ['contains no CRDs', gadget('a', {})],
    ['has no metadata.name', { ...gadgetCrd(), metadata: {} }],
    ['must be apiextensions.k8s.io/v1', { ...gadgetCrd(), apiVersion: 'apiextensions.k8s.io/v1beta1' }],
  ])('rejects input that %s', async (message, input) => {
    expect(await check(objects, input)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
  })
})

describe('check-upgrade --to on a snapshot', () => {
  const nodes = [33, 34, 36].map(minor => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: `n${minor}` },
    status: { nodeInfo: { kubeletVersion: `v1.${minor}.2-eks-1` } },
  }))

  it('allows kubelets that are three minor versions behind', async () => {
    expect(await check(nodes, 'v1.37.1')).toMatchObject({
      code: 1,
      blockers: [{ code: 'kubelet-skew', object: { name: 'n33' } }],
      incomplete: [expect.stringContaining('metrics')],
    })
  })

  it('says when the target is newer than the table', async () => {
    expect(await check(nodes, '1.99')).toMatchObject({
      stderr: expect.stringContaining('newer than the removal table'),
      warnings: [{ code: 'skips-minor-version' }],
    })
  })

  it.each(['', 'latest', '2.0', '1.37x', '1.20'])('rejects the target %j', async target => {
    expect(await check(nodes, target)).toMatchObject({ code: 2 })
  })
})
