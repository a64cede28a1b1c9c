import path from 'node:path'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import { configMap, setUpTempFolder } from '#test/support/snapshotReader.ts'
import { parseCrdKind } from './crdKind.ts'
import { parsePathHint } from './pathHint.ts'

const folder = setUpTempFolder()

const createObject = (
  apiVersion: string,
  kind: string,
  name: string,
  overrides: Readonly<Record<string, unknown>> = {},
  namespace?: string,
) => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
  ...overrides,
})
const toYamlStream = (...objects: readonly object[]): string =>
  objects.map(object => stringify(object)).join('---\n')

/** The irregular plural (`oxen`, not `oxes`) shows whether a plural came from the CRD or was inferred. */
const createCrd = (overrides: Readonly<Record<string, unknown>> = {}) =>
  createObject('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'oxen.farm.example', {
    spec: {
      group: 'farm.example',
      scope: 'Namespaced',
      names: { kind: 'Ox', plural: 'oxen', singular: 'ox' },
      versions: [
        { name: 'v1', served: true, storage: true },
        { name: 'v1beta1', served: true, storage: false },
      ],
      ...overrides,
    },
  })

it('fills in server-managed fields deterministically', async () => {
  const file = await folder.write(
    'a.yaml',
    toYamlStream(
      createObject('v1', 'Pod', 'web'),
      createObject('v1', 'Node', 'n1', {}, 'x'),
      createObject('v1', 'Pod', '', { metadata: { generateName: 'job-' } }),
    ),
  )
  const result = await folder.read([file])
  expect(result.objectKeys).toEqual([
    '/pods default/job-unnamed',
    '/pods default/web',
    '/nodes /n1',
    '/namespaces /default',
  ])
  const { metadata } = result.object('web')
  expect(metadata).toEqual({
    name: 'web',
    namespace: 'default',
    resourceVersion: '1',
    uid: expect.stringMatching(/^[0-9a-f]{8}-/),
  })
  expect((await folder.read([file])).object('web').metadata.uid).toBe(metadata.uid)
  // `NotInDump` marks a placeholder for a namespace that the snapshot does not contain.
  expect(result.object('default').status).toEqual({ phase: 'NotInDump' })
})

it.each([
  ['path traversal in the plural', { names: { kind: 'Ox', plural: '../../v1/secrets' } }],
  ['a plural with a slash', { names: { kind: 'Ox', plural: 'oxen/status' } }],
  ['a plural in capitals', { names: { kind: 'Ox', plural: 'Oxen' } }],
  ['a plural longer than 63 characters', { names: { kind: 'Ox', plural: 'o'.repeat(64) } }],
  ['no group', { group: '' }],
  ['a group that is a path', { group: '../farm.example' }],
  ['a group with an empty part', { group: 'farm..example' }],
])('ignores a CRD with %s', (_label, overrides) => {
  expect(parseCrdKind(createCrd(overrides) as KubeObject)).toBeNull()
})

it('ignores CRD versions with invalid names', () => {
  const versions = ['v1', '../v1', 'V1', '', 'v'.repeat(64)].map(name => ({ name, served: true }))
  expect(parseCrdKind(createCrd({ versions }) as KubeObject)?.servedVersions).toEqual(new Set(['v1']))
})

it.each([
  ['name', 1024, (name: string) => createObject('v1', 'ConfigMap', name, {}, 'a')],
  ['namespace', 253, (namespace: string) => createObject('v1', 'ConfigMap', 'x', {}, namespace)],
  ['group', 253, (group: string) => createObject(`${group}/v1`, 'Thing', 'x')],
  ['version', 63, (version: string) => createObject(`a.example/${version}`, 'Thing', 'x')],
] as const)('reports a %s longer than %i characters', async (field, maxLength, buildObject) => {
  const readWithLength = async (length: number) =>
    folder.read([await folder.write('a.json', JSON.stringify(buildObject('v'.repeat(length))))])
  expect((await readWithLength(maxLength)).problems).toEqual([])
  expect((await readWithLength(maxLength + 1)).problems).toEqual([
    expect.stringContaining(`The ${field} of this`),
  ])
})

it('normalizes metadata fields of the wrong type', async () => {
  const malformed = createObject('v1', 'Pod', 'malformed', {
    metadata: {
      name: 'malformed',
      labels: [1],
      annotations: { a: 1, b: null, c: { d: 1 } },
      ownerReferences: 'x',
      managedFields: {},
      creationTimestamp: 5,
      resourceVersion: 'abc',
      generation: 'x',
      uid: null,
      namespace: 7,
    },
  })
  const { object, problems } = await folder.read([await folder.write('a.json', JSON.stringify(malformed))])
  expect(problems).toEqual([])
  expect(object('malformed').metadata).toEqual({
    name: 'malformed',
    namespace: 'default',
    annotations: { a: '1', b: '', c: '{"d":1}' },
    resourceVersion: '1',
    uid: expect.any(String),
  })
})

it('uses the plural and scope from a CRD that appears after its objects', async () => {
  const ox = createObject('farm.example/v1', 'Ox', 'ox-1')
  const { objectKeys, extraKinds } = await folder.read([
    await folder.write('a.yaml', toYamlStream(ox, createCrd())),
  ])
  expect(objectKeys).toContain('farm.example/oxen default/ox-1')
  expect(extraKinds.inferred).toEqual([])
  const clusterScoped = await folder.read([
    await folder.write(
      'b.yaml',
      toYamlStream(createObject('farm.example/v1', 'Ox', 'ox-1', {}, 'a'), createCrd({ scope: 'Cluster' })),
    ),
  ])
  expect(clusterScoped.objectKeys).toContain('farm.example/oxen /ox-1')
})

it('keeps the newest copy of an object that appears in two CRD versions', async () => {
  const old = { ...createObject('farm.example/v1beta1', 'Ox', 'ox-1', {}, 'a'), age: 1 }
  const newer = {
    ...old,
    apiVersion: 'farm.example/v1',
    metadata: { ...old.metadata, creationTimestamp: '2026-01-01T00:00:00Z' },
    age: 2,
  }
  const { objectKeys, object } = await folder.read([
    await folder.write('a.yaml', toYamlStream(newer, old, createCrd())),
  ])
  expect(objectKeys.filter(text => text.includes('oxen a/'))).toHaveLength(1)
  expect(object('ox-1')).toMatchObject({ age: 2 })
})

it('supports v1beta1 CRDs', async () => {
  const { versions: _versions, ...spec } = (createCrd() as unknown as { spec: Record<string, unknown> }).spec
  const old = {
    ...createCrd(),
    apiVersion: 'apiextensions.k8s.io/v1beta1',
    spec: {
      ...spec,
      version: 'v1',
      additionalPrinterColumns: [{ name: 'Age', type: 'integer', JSONPath: '.age' }],
      validation: { openAPIV3Schema: { type: 'object' } },
    },
  }
  const { objectKeys, store } = await folder.read([
    await folder.write('a.yaml', toYamlStream(old, createObject('farm.example/v1', 'Ox', 'ox-1'))),
  ])
  expect(objectKeys).toContain('farm.example/oxen default/ox-1')
  const converted = store.get(
    { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' },
    '',
    'oxen.farm.example',
  )
  expect(converted?.spec).toMatchObject({
    versions: [
      {
        name: 'v1',
        served: true,
        schema: { openAPIV3Schema: { type: 'object' } },
        additionalPrinterColumns: [{ name: 'Age', jsonPath: '.age' }],
      },
    ],
  })
})

it.each([
  [createObject('farm.example/v1', 'Gateway', 'x', {}, 'a'), { resource: 'gateways', namespaced: true }],
  [createObject('farm.example/v1', 'Ox', 'x'), { resource: 'oxes', namespaced: false }],
  [createObject('apps/v1beta1', 'Deployment', 'x'), { resource: 'deployments', namespaced: true }],
  [createObject('extensions/v1beta1', 'Ingress', 'x'), { resource: 'ingresses', namespaced: true }],
  [
    createObject('policy/v1beta1', 'PodSecurityPolicy', 'x'),
    { resource: 'podsecuritypolicies', namespaced: false },
  ],
  [
    createObject('flowcontrol.apiserver.k8s.io/v1beta3', 'FlowSchema', 'x', {}, 'a'),
    { resource: 'flowschemas', namespaced: false },
  ],
  [createObject('events.k8s.io/v1', 'Event', 'x'), { resource: 'events', namespaced: true }],
])('infers the plural and scope of $0.apiVersion $0.kind', async (object, expected) => {
  const { extraKinds, problems, objectCount } = await folder.read([
    await folder.write('a.yaml', stringify(object)),
  ])
  expect(problems).toEqual([])
  expect(extraKinds.inferred).toMatchObject([{ kind: object.kind, ...expected }])
  expect(objectCount).toBe(1)
})

it('hides the built-in version if only an older version has objects', async () => {
  const old = createObject('apps/v1beta1', 'Deployment', 'old')
  const onlyOld = await folder.read([await folder.write('a.yaml', stringify(old))])
  expect([...onlyOld.extraKinds.hidden]).toEqual(['apps/v1/deployments'])
  const both = await folder.read([
    await folder.write('b.yaml', toYamlStream(old, createObject('apps/v1', 'Deployment', 'new'))),
  ])
  expect([...both.extraKinds.hidden]).toEqual([])
})

it('converts v1beta1 webhook configurations to v1 with the v1beta1 defaults', async () => {
  const old = createObject(
    'admissionregistration.k8s.io/v1beta1',
    'ValidatingWebhookConfiguration',
    'hooks',
    {
      webhooks: [{ name: 'a.example', failurePolicy: 'Fail', matchPolicy: null }],
    },
  )
  const { store, objectCount, kindCount } = await folder.read([await folder.write('a.yaml', stringify(old))])
  const v1 = store.get(
    { group: 'admissionregistration.k8s.io', resource: 'validatingwebhookconfigurations' },
    '',
    'hooks',
  )
  expect(v1).toMatchObject({
    apiVersion: 'admissionregistration.k8s.io/v1',
    webhooks: [
      {
        name: 'a.example',
        failurePolicy: 'Fail',
        matchPolicy: 'Exact',
        sideEffects: 'Unknown',
        timeoutSeconds: 30,
        admissionReviewVersions: ['v1beta1'],
      },
    ],
  })
  expect([objectCount, kindCount]).toEqual([1, 1])
})

it('keeps the newer duplicate and reports differing content', async () => {
  const old = configMap('one', { data: { a: '1' } })
  const newer = { ...old, metadata: { ...old.metadata, resourceVersion: '8' }, data: { a: '2' } }
  const result = await folder.read([
    await folder.write('a.yaml', stringify(newer)),
    await folder.write('b.yaml', stringify(old)),
  ])
  expect(result.object('one')).toMatchObject({ data: { a: '2' } })
  expect(result.problems).toEqual([
    `b.yaml:1 ConfigMap a/one appears twice with different content. This copy was skipped because it is older. The copy at ${path.join(folder.path, 'a.yaml')} is used.`,
  ])
  const identicalCopies = await folder.read([
    await folder.write('c.json', JSON.stringify(old)),
    await folder.write('b.yaml', stringify(old)),
  ])
  expect([identicalCopies.problems, identicalCopies.objectCount]).toEqual([[], 1])
})

it('reads objects, plurals and container logs from must-gather output', async () => {
  const root = 'must-gather.local.1/quay-io-sha256-1'
  await folder.write(`${root}/version`, 'openshift/must-gather\n4.19.1\n')
  await folder.write(`${root}/namespaces/shop/shop.yaml`, stringify(createObject('v1', 'Namespace', 'shop')))
  await folder.write(
    `${root}/namespaces/shop/core/pods.yaml`,
    stringify({
      apiVersion: 'v1',
      items: [createObject('v1', 'Pod', 'web', {}, 'shop')],
      kind: 'PodList',
      metadata: {},
    }),
  )
  await folder.write(
    `${root}/namespaces/shop/pods/web/web.yaml`,
    stringify(createObject('v1', 'Pod', 'web', {}, 'shop')),
  )
  await folder.write(`${root}/namespaces/shop/pods/web/c/c/logs/current.log`, '2026 kind: x\n')
  await folder.write(
    `${root}/namespaces/shop/farm.example/oxen/ox-1.yaml`,
    stringify(createObject('farm.example/v1', 'Ox', 'ox-1', {}, 'shop')),
  )
  await folder.write(
    `${root}/cluster-scoped-resources/core/nodes/n1.yaml`,
    stringify(createObject('v1', 'Node', 'n1', { status: { nodeInfo: { kubeletVersion: 'v1.31.9' } } })),
  )
  await folder.write(
    `${root}/cluster-scoped-resources/core/nodes/n2.yaml`,
    stringify(createObject('v1', 'Node', 'n2', { status: { nodeInfo: { kubeletVersion: 'v1.32.1' } } })),
  )
  await folder.write(
    `${root}/cluster-scoped-resources/config.openshift.io/proxies.yaml`,
    stringify({
      apiVersion: 'config.openshift.io/v1',
      kind: 'ProxyList',
      items: [createObject('config.openshift.io/v1', 'Proxy', 'cluster')],
    }),
  )
  await folder.write(
    `${root}/audit_logs/kube-apiserver/x-audit.log`,
    '{"kind":"Event","apiVersion":"audit.k8s.io/v1"}\n',
  )
  const { objectKeys, problems, notes, kubeletVersion, extraKinds } = await folder.read([folder.path])
  expect(problems).toEqual([])
  expect([...objectKeys].sort()).toEqual([
    '/namespaces /shop',
    '/nodes /n1',
    '/nodes /n2',
    '/pods shop/web',
    'config.openshift.io/v1/proxies /cluster',
    'farm.example/v1/oxen shop/ox-1',
  ])
  expect(notes).toEqual([
    '1 container log can be viewed from its Pod.',
    '1 log was skipped.',
    '1 other file contains no objects.',
  ])
  expect(kubeletVersion).toBe('v1.32.1')
  expect(extraKinds.inferred.map(({ resource }) => resource).sort()).toEqual(['oxen', 'proxies'])
})

it('reads kubectl cluster-info dump output as a folder or a single stream', async () => {
  const pods = {
    kind: 'PodList',
    apiVersion: 'v1',
    metadata: {},
    items: [{ metadata: { name: 'web', namespace: 'shop' } }],
  }
  const nodes = {
    kind: 'NodeList',
    apiVersion: 'v1',
    metadata: {},
    items: [{ metadata: { name: 'n1' }, status: { nodeInfo: { kubeletVersion: 'v1.30.2' } } }],
  }
  const log =
    '==== START logs for container c of pod shop/web ====\n{"level":"info"}\nkind: log\n---\n==== END logs for container c of pod shop/web ====\n'
  await folder.write('tree/nodes.json', JSON.stringify(nodes, null, 4))
  await folder.write('tree/shop/pods.json', JSON.stringify(pods, null, 4))
  await folder.write('tree/shop/web/logs.txt', 'kind: log\napiVersion: none\n')
  const streams = [
    await folder.write('json', `${JSON.stringify(nodes, null, 4)}\n${JSON.stringify(pods, null, 4)}\n${log}`),
    await folder.write('yaml', `${stringify(nodes)}---\n${stringify(pods, { sortMapEntries: true })}${log}`),
  ]
  for (const input of [`${folder.path}/tree`, ...streams]) {
    const { objectKeys, problems, notes, kubeletVersion } = await folder.read([input])
    expect({ objectKeys, problems, kubeletVersion }, input).toEqual({
      objectKeys: ['/nodes /n1', '/pods shop/web', '/namespaces /shop'],
      problems: [],
      kubeletVersion: 'v1.30.2',
    })
    expect(notes[0]).toBe('1 container log can be viewed from its Pod.')
  }
})

it.each([
  ['/x/namespaces/shop/apps/deployments.yaml', { group: 'apps', plural: 'deployments' }],
  ['/x/namespaces/shop/core/pods.yaml', { group: '', plural: 'pods' }],
  [
    'm.tar.gz » a/cluster-scoped-resources/k8s.ovn.org/egressips/x.yaml',
    { group: 'k8s.ovn.org', plural: 'egressips' },
  ],
  ['/x/namespaces/shop/shop.yaml', null],
  ['/x/y.yaml', null],
])('parses the path %s as %j', (filePath, hint) => {
  expect(parsePathHint(filePath)).toEqual(hint)
})

it('counts a kind as included if it has objects or an empty typed list', async () => {
  const list = (kind: string) => ({ apiVersion: 'v1', kind, metadata: {}, items: [] })
  const { includedKinds, kindCount, objectKeys } = await folder.read([
    await folder.write('secrets.json', JSON.stringify(list('SecretList'), null, 4)),
    await folder.write('services.yaml', stringify(list('ServiceList'))),
    await folder.write('untyped.yaml', stringify(list('List'))),
    await folder.write('pod.yaml', stringify(createObject('v1', 'Pod', 'a', {}, 'shop'))),
    await folder.write('old.yaml', stringify(createObject('farm.example/v1', 'Ox', 'ox-1', {}, 'shop'))),
  ])
  expect([...includedKinds].sort()).toEqual(['/pods', '/secrets', '/services', 'farm.example/oxes'])
  expect([kindCount, objectKeys.length]).toEqual([2, 3])
})

it('reports copies with the same UID only if their resource versions differ', async () => {
  const configMapAt = (resourceVersion: string, overrides: object) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'one', namespace: 'a', uid: 'u', resourceVersion, ...overrides },
  })
  const minimalFile = await folder.write('short.yaml', stringify(configMapAt('7', {})))
  const fullFile = await folder.write(
    'full.json',
    JSON.stringify(configMapAt('7', { managedFields: [{ manager: 'm' }] })),
  )
  const newerFile = await folder.write('later.yaml', stringify(configMapAt('8', {})))
  expect((await folder.read([minimalFile, fullFile])).problems).toEqual([])
  expect((await folder.read([minimalFile, newerFile])).problems).toHaveLength(1)
})

it.each([
  ['Configmap', 'Change Configmap to ConfigMap'],
  ['ConfigMap.', 'The kind is invalid'],
])('reports the misspelled kind %s', async (kind, message) => {
  const file = await folder.write('a.yaml', `apiVersion: v1\nkind: ${kind}\nmetadata: {name: a}\n`)
  expect((await folder.read([file])).problems).toEqual([expect.stringContaining(message)])
})

it('accepts a hyphen in a custom kind, as the API server does', async () => {
  const file = await folder.write('a.yaml', 'apiVersion: a.io/v1\nkind: My-Thing\nmetadata: {name: a}\n')
  expect(await folder.read([file])).toMatchObject({ problems: [], objectCount: 1 })
})
