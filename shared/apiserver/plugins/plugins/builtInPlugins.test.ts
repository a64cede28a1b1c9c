import { describe, expect, it } from 'vitest'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import {
  createClusterState,
  createRequest,
  loading,
  unreadable,
} from '#test/support/admission/pluginCluster.ts'
import type { AdmissionPlugin } from '../admissionPlugin.ts'
import { defaultIngressClass, defaultStorageClass } from './defaultClasses.ts'
import { namespaceLifecycle } from './namespaceLifecycle.ts'
import { priority, priorityClassDefault } from './priority.ts'
import { mergeTolerations, runtimeClass, runtimeClassOverhead } from './runtimeClass.ts'
import { defaultTolerationSeconds, taintNodes } from './tolerations.ts'
import { storageObjectInUse, volumeClaimResize } from './volumes.ts'

const runPlugin = (
  plugin: AdmissionPlugin,
  request: TraceRequest,
  cluster: ClusterState = createClusterState(),
) => plugin.run(request, request.object, cluster)
const forResource = (
  group: string,
  resource: string,
  kind: string,
  overrides: Partial<TraceRequest> = {},
) => ({
  resource: { group, version: 'v1', resource },
  kind: { group, version: 'v1', kind },
  ...overrides,
})
const podRequest = (spec: JsonObject = {}, overrides: Partial<TraceRequest> = {}) =>
  createRequest({ metadata: { name: 'p' }, spec }, overrides)
const specOf = (object: JsonObject | null) => object?.spec as JsonObject

describe('NamespaceLifecycle', () => {
  const terminating = { metadata: { name: 'shop' }, status: { phase: 'Terminating' } }
  const active = { metadata: { name: 'shop' }, status: { phase: 'Active' } }
  const deleteNamespaceRequest = (name: string) =>
    createRequest(
      {},
      forResource('', 'namespaces', 'Namespace', { operation: 'DELETE', namespace: name, name }),
    )
  it.each([
    ['allows a create in an active namespace', podRequest(), [active], undefined],
    ['denies a create in a missing namespace', podRequest(), [], 'namespaces "shop" not found'],
    [
      'denies an update in a missing namespace',
      podRequest({}, { operation: 'UPDATE' }),
      [],
      'namespaces "shop" not found',
    ],
    [
      'denies a create in a terminating namespace',
      podRequest(),
      [terminating],
      'pods "p" is forbidden: unable to create new content in namespace shop because it is being terminated',
    ],
    [
      'allows an update in a terminating namespace',
      podRequest({}, { operation: 'UPDATE' }),
      [terminating],
      undefined,
    ],
    ['allows a delete', podRequest({}, { operation: 'DELETE' }), [], undefined],
    ['allows a cluster-scoped object', podRequest({}, { namespace: '' }), [], undefined],
    [
      'denies deleting kube-system',
      deleteNamespaceRequest('kube-system'),
      [],
      'namespaces "kube-system" is forbidden: this namespace may not be deleted',
    ],
    ['allows deleting other namespaces', deleteNamespaceRequest('shop'), [], undefined],
    [
      'allows an access review',
      podRequest(
        {},
        forResource('authorization.k8s.io', 'localsubjectaccessreviews', 'LocalSubjectAccessReview'),
      ),
      [],
      undefined,
    ],
  ])('%s', (_, request, namespaces, message) => {
    expect(
      runPlugin(namespaceLifecycle, request, createClusterState(['Namespace', namespaces])).denied?.message,
    ).toBe(message)
  })

  it('is unknown if namespaces are unreadable or loading', () => {
    const result = runPlugin(
      namespaceLifecycle,
      podRequest(),
      createClusterState(['Namespace', unreadable('namespaces')]),
    )
    expect(result).toMatchObject({ steps: [{ outcome: 'unknown' }], gaps: [{ resource: 'namespaces' }] })
    const loadingResult = runPlugin(
      namespaceLifecycle,
      podRequest(),
      createClusterState(['Namespace', loading]),
    )
    expect(loadingResult.gaps).toBeUndefined()
    expect(loadingResult.steps).toMatchObject([{ outcome: 'unknown', name: 'shop' }])
  })
})

describe('taints and tolerations', () => {
  it('adds the not-ready taint to a new node', () => {
    const node = createRequest({ spec: {} }, forResource('', 'nodes', 'Node', { namespace: '' }))
    const taints = [{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }]
    expect(specOf(runPlugin(taintNodes, node).object).taints).toEqual(taints)
    const tainted = createRequest({ spec: { taints } }, forResource('', 'nodes', 'Node', { namespace: '' }))
    expect(runPlugin(taintNodes, tainted).object).toBe(tainted.object)
  })

  it.each([
    ['nothing', [], ['not-ready', 'unreachable']],
    ['one taint', [{ key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }], ['unreachable']],
    ['any effect', [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists' }], ['not-ready']],
    ['everything', [{ operator: 'Exists' }], []],
    [
      'another effect',
      [{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }],
      ['not-ready', 'unreachable'],
    ],
  ])('adds only the missing tolerations to a pod that tolerates %s', (_, tolerations, added) => {
    const { object } = runPlugin(defaultTolerationSeconds, podRequest({ tolerations }))
    const allTolerations = specOf(object).tolerations as readonly JsonObject[]
    expect(allTolerations.slice(tolerations.length)).toEqual(
      added.map(key => ({
        key: `node.kubernetes.io/${key}`,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: 300,
      })),
    )
  })

  it('is unknown without a pod object', () => {
    const { steps, object } = runPlugin(defaultTolerationSeconds, podRequest({}, { isObjectKnown: false }))
    expect(steps).toMatchObject([{ outcome: 'unknown' }])
    expect(specOf(object)).toEqual({})
  })
})

describe('Priority', () => {
  const high = { metadata: { name: 'high' }, value: 1000, preemptionPolicy: 'Never' }
  const standard = {
    metadata: { name: 'standard' },
    value: 10,
    globalDefault: true,
    preemptionPolicy: 'PreemptLowerPriority',
  }
  const lower = {
    metadata: { name: 'lower' },
    value: 5,
    globalDefault: true,
    preemptionPolicy: 'PreemptLowerPriority',
  }
  const classes = createClusterState(['PriorityClass', [high, standard, lower]])
  it.each([
    ['its class', { priorityClassName: 'high' }, classes, { priority: 1000, preemptionPolicy: 'Never' }],
    ['the lowest default', {}, classes, { priorityClassName: 'lower', priority: 5 }],
    [
      'the built-in default',
      {},
      createClusterState(['PriorityClass', [high]]),
      { priority: 0, preemptionPolicy: 'PreemptLowerPriority' },
    ],
  ])('sets the priority from %s', (_, spec, cluster, expected) => {
    expect(specOf(runPlugin(priority, podRequest(spec), cluster).object)).toMatchObject(expected)
  })

  it.each([
    ['a missing class', { priorityClassName: 'missing' }, 'no PriorityClass with name missing was found'],
    [
      'a conflicting priority',
      { priorityClassName: 'high', priority: 7 },
      'the integer value of priority (7) must not be provided in pod spec; priority admission controller computed 1000 from the given PriorityClass name',
    ],
    [
      'a conflicting preemption policy',
      { priorityClassName: 'high', preemptionPolicy: 'PreemptLowerPriority' },
      'the string value of PreemptionPolicy (PreemptLowerPriority) must not be provided in pod spec; priority admission controller computed Never from the given PriorityClass name',
    ],
  ])('rejects %s', (_, spec, detail) => {
    expect(runPlugin(priority, podRequest(spec), classes).denied?.message).toBe(
      `pods "p" is forbidden: ${detail}`,
    )
  })

  it('preserves the stored priority on update', () => {
    const oldObject = { spec: { priority: 5, preemptionPolicy: 'Never' } }
    const { object } = runPlugin(priority, podRequest({}, { operation: 'UPDATE', oldObject }), classes)
    expect(specOf(object)).toEqual({ priority: 5, preemptionPolicy: 'Never' })
  })

  it('allows only one default class', () => {
    const request = createRequest(
      { metadata: { name: 'new' }, globalDefault: true },
      {
        ...forResource('scheduling.k8s.io', 'priorityclasses', 'PriorityClass'),
        name: 'new',
      },
    )
    expect(runPlugin(priorityClassDefault, request, classes).denied?.message).toBe(
      'priorityclasses.scheduling.k8s.io "new" is forbidden: PriorityClass lower is already marked as default. Only one default can exist',
    )
    expect(
      runPlugin(priorityClassDefault, { ...request, operation: 'UPDATE', name: 'lower' }, classes).denied,
    ).toBeUndefined()
    expect(runPlugin(priorityClassDefault, request, createClusterState()).denied).toBeUndefined()
  })
})

describe('RuntimeClass', () => {
  const fast = {
    metadata: { name: 'fast' },
    overhead: { podFixed: { cpu: '250m' } },
    scheduling: { nodeSelector: { disk: 'fast' }, tolerations: [{ key: 'fast', operator: 'Exists' }] },
  }
  const cluster = createClusterState(['RuntimeClass', [fast, { metadata: { name: 'plain' } }]])

  it('applies overhead, node selector and tolerations', () => {
    const { object } = runPlugin(
      runtimeClass,
      podRequest({ runtimeClassName: 'fast', nodeSelector: { zone: 'a' } }),
      cluster,
    )
    expect(specOf(object)).toMatchObject({
      overhead: { cpu: '250m' },
      nodeSelector: { zone: 'a', disk: 'fast' },
      tolerations: [{ key: 'fast', operator: 'Exists' }],
    })
  })

  it.each([
    ['a missing class', { runtimeClassName: 'missing' }, 'pod rejected: RuntimeClass "missing" not found'],
    [
      'a conflicting overhead',
      { runtimeClassName: 'fast', overhead: { cpu: '1' } },
      "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead",
    ],
    [
      'a conflicting node selector',
      { runtimeClassName: 'fast', nodeSelector: { disk: 'slow' } },
      'conflict: runtimeClass.scheduling.nodeSelector[disk] = fast; pod.spec.nodeSelector[disk] = slow',
    ],
  ])('rejects %s', (_, spec, detail) => {
    expect(runPlugin(runtimeClass, podRequest(spec), cluster).denied?.message).toBe(
      `pods "p" is forbidden: ${detail}`,
    )
  })

  it.each([
    [
      'allows a pod with the overhead of its class',
      { runtimeClassName: 'fast', overhead: { cpu: '0.25' } },
      true,
    ],
    ['rejects a pod that omits the overhead of its class', { runtimeClassName: 'fast' }, false],
    ['rejects overhead without a class', { overhead: { cpu: '1' } }, false],
    [
      'rejects overhead that the class does not define',
      { runtimeClassName: 'plain', overhead: { cpu: '1' } },
      false,
    ],
    ['allows a pod with no class and no overhead', {}, true],
  ])('%s', (_, spec, allowed) => {
    expect(runPlugin(runtimeClassOverhead, podRequest(spec), cluster).denied === undefined).toBe(allowed)
  })

  it('drops duplicate tolerations and those covered by a broader one', () => {
    const narrow = { key: 'a', operator: 'Equal', value: 'x', effect: 'NoExecute' }
    const wide = { key: 'a', operator: 'Exists' }
    const short = { key: 'b', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 }
    const long = { ...short, tolerationSeconds: 10 }
    expect(mergeTolerations([narrow, wide])).toEqual([wide])
    expect(mergeTolerations([wide, { ...wide }])).toEqual([wide])
    expect(mergeTolerations([short, long])).toEqual([long])
    expect(mergeTolerations([narrow, short])).toEqual([narrow, short])
  })
})

describe('default classes', () => {
  const defaultClass = (
    name: string,
    createdAt: string,
    key = 'storageclass.kubernetes.io/is-default-class',
  ) => ({
    metadata: { name, creationTimestamp: createdAt, annotations: { [key]: 'true' } },
  })
  const pvcRequest = (object: JsonObject) =>
    createRequest(object, forResource('', 'persistentvolumeclaims', 'PersistentVolumeClaim'))
  const older = defaultClass('a', '2025-01-01T00:00:00Z')
  const newer = defaultClass('b', '2026-01-01T00:00:00Z', 'storageclass.beta.kubernetes.io/is-default-class')
  it.each([
    ['picks the newest default StorageClass', { spec: {} }, [older, newer], 'b'],
    ['breaks ties by name', { spec: {} }, [defaultClass('z', 'x'), defaultClass('y', 'x')], 'y'],
    ['sets nothing without a default class', { spec: {} }, [{ metadata: { name: 'a' } }], undefined],
    ['keeps an explicit class', { spec: { storageClassName: 'custom' } }, [older], 'custom'],
    ['keeps an empty class name', { spec: { storageClassName: '' } }, [older], ''],
    [
      'respects the legacy annotation',
      { metadata: { annotations: { 'volume.beta.kubernetes.io/storage-class': 'x' } }, spec: {} },
      [older],
      undefined,
    ],
  ])('%s', (_, object, classes, expected) => {
    const result = runPlugin(
      defaultStorageClass,
      pvcRequest(object),
      createClusterState(['StorageClass', classes]),
    )
    expect(specOf(result.object).storageClassName).toBe(expected)
  })

  it('sets the default IngressClass', () => {
    const annotation = 'ingressclass.kubernetes.io/is-default-class'
    const cluster = createClusterState([
      'IngressClass',
      [defaultClass('nginx', '2026-01-01T00:00:00Z', annotation)],
    ])
    const ingressRequest = (object: JsonObject) =>
      createRequest(object, forResource('networking.k8s.io', 'ingresses', 'Ingress'))
    expect(
      specOf(runPlugin(defaultIngressClass, ingressRequest({ spec: {} }), cluster).object).ingressClassName,
    ).toBe('nginx')
    const annotated = { metadata: { annotations: { 'kubernetes.io/ingress.class': 'x' } }, spec: {} }
    expect(runPlugin(defaultIngressClass, ingressRequest(annotated), cluster).steps).toEqual([])
  })

  it('is unknown if StorageClasses are unreadable', () => {
    const cluster = createClusterState(['StorageClass', unreadable('storageclasses')])
    expect(runPlugin(defaultStorageClass, pvcRequest({ spec: {} }), cluster).gaps).toHaveLength(1)
  })
})

describe('storage', () => {
  it.each([
    ['kubernetes.io/pv-protection', 'persistentvolumes', ''],
    ['kubernetes.io/pvc-protection', 'persistentvolumeclaims', ''],
    ['kubernetes.io/vac-protection', 'volumeattributesclasses', 'storage.k8s.io'],
  ])('adds the finalizer %s to %s only once', (finalizer, resource, group) => {
    const request = (metadata: JsonObject) => createRequest({ metadata }, forResource(group, resource, ''))
    const first = runPlugin(storageObjectInUse, request({ finalizers: ['x'] })).object
    expect(first?.metadata).toEqual({ finalizers: ['x', finalizer] })
    expect(runPlugin(storageObjectInUse, request({ finalizers: [finalizer] })).steps).toEqual([])
  })

  const claim = (storage: string, name: string, overrides: JsonObject = {}) => ({
    spec: { storageClassName: name, resources: { requests: { storage } } },
    ...overrides,
  })
  const bound = { status: { phase: 'Bound' } }
  const cluster = createClusterState([
    'StorageClass',
    [{ metadata: { name: 'expandable' }, allowVolumeExpansion: true }, { metadata: { name: 'fixed' } }],
  ])
  const notResizable =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
  it.each([
    ['the same size', claim('1Gi', 'fixed', bound), claim('1024Mi', 'fixed'), undefined],
    ['smaller', claim('2Gi', 'fixed', bound), claim('1Gi', 'fixed'), undefined],
    ['larger', claim('1Gi', 'expandable', bound), claim('2Gi', 'expandable'), undefined],
    [
      'larger, unbound',
      claim('1Gi', 'expandable'),
      claim('2Gi', 'expandable'),
      'Only bound persistent volume claims can be expanded',
    ],
    ['larger, class without expansion', claim('1Gi', 'fixed', bound), claim('2Gi', 'fixed'), notResizable],
    ['larger, missing class', claim('1Gi', 'missing', bound), claim('2Gi', 'missing'), notResizable],
    ['larger, no class', claim('1Gi', '', bound), claim('2Gi', ''), notResizable],
  ])('validates a PVC resize: %s', (_, oldObject, object, detail) => {
    const request = createRequest(object, {
      ...forResource('', 'persistentvolumeclaims', 'PersistentVolumeClaim'),
      operation: 'UPDATE',
      oldObject,
      name: 'data',
    })
    const message = detail === undefined ? undefined : `persistentvolumeclaims "data" is forbidden: ${detail}`
    expect(runPlugin(volumeClaimResize, request, cluster).denied?.message).toBe(message)
  })
})
