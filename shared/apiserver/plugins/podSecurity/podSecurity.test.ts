import { describe, expect, it } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import {
  createClusterState,
  createRequest,
  loading,
  unreadable,
} from '#test/support/admission/pluginCluster.ts'
import { findViolations, formatViolations } from './evaluate.ts'
import { type Level, readPolicy } from './levels.ts'
import { toCheckedPod } from './pod.ts'
import { podSecurity } from './podSecurity.ts'

const container = (securityContext: JsonObject = {}, overrides: JsonObject = {}): JsonObject => ({
  name: 'c',
  image: 'x',
  securityContext,
  ...overrides,
})
const serverMinor = 36
const describeViolations = (
  spec: JsonObject,
  level: Level,
  version: number | 'latest' = 'latest',
  metadata: JsonObject = {},
) => formatViolations(findViolations({ level, version }, toCheckedPod(metadata, spec), serverMinor))
const singleContainerSpec = (securityContext: JsonObject, overrides: JsonObject = {}) => ({
  containers: [container(securityContext, overrides)],
})

describe('baseline', () => {
  it.each<[string, JsonObject, string]>([
    ['an empty securityContext', singleContainerSpec({}), ''],
    [
      'privileged',
      singleContainerSpec({ privileged: true }),
      'privileged (container "c" must not set securityContext.privileged=true)',
    ],
    [
      'host namespaces',
      { hostPID: true, hostNetwork: true },
      'host namespaces (hostNetwork=true, hostPID=true)',
    ],
    ['hostPath', { volumes: [{ name: 'v', hostPath: {} }] }, 'hostPath volumes (volume "v")'],
    [
      'host ports',
      singleContainerSpec({}, { ports: [{ hostPort: 80 }, { hostPort: 443 }, {}] }),
      'hostPort (container "c" uses hostPorts 443, 80)',
    ],
    [
      'probe hosts',
      singleContainerSpec({}, { livenessProbe: { httpGet: { host: 'a' } } }),
      'probe or lifecycle host (container "c" uses probe or lifecycle host "a")',
    ],
    [
      'capabilities',
      singleContainerSpec({ capabilities: { add: ['NET_RAW', 'CHOWN'] } }),
      'non-default capabilities (container "c" must not include "NET_RAW" in securityContext.capabilities.add)',
    ],
    [
      'procMount',
      singleContainerSpec({ procMount: 'Unmasked' }),
      'procMount (container "c" must not set securityContext.procMount to "Unmasked")',
    ],
    [
      'AppArmor',
      {
        ...singleContainerSpec({ appArmorProfile: { type: 'Unconfined' } }),
        securityContext: { appArmorProfile: { type: 'Unconfined' } },
      },
      'forbidden AppArmor profile (pod and container "c" must not set AppArmor profile type to "Unconfined")',
    ],
    [
      'SELinux',
      singleContainerSpec({ seLinuxOptions: { type: 'spc_t', user: 'u' } }),
      'seLinuxOptions (container "c" set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set)',
    ],
    [
      'seccomp',
      singleContainerSpec({ seccompProfile: { type: 'Unconfined' } }),
      'seccompProfile (container "c" must not set securityContext.seccompProfile.type to "Unconfined")',
    ],
    [
      'sysctls',
      { securityContext: { sysctls: [{ name: 'kernel.msgmax' }] } },
      'forbidden sysctls (kernel.msgmax)',
    ],
    [
      'host processes',
      singleContainerSpec({ windowsOptions: { hostProcess: true } }),
      'hostProcess (container "c" must not set securityContext.windowsOptions.hostProcess=true)',
    ],
  ])('reports the expected violations for %s', (_, spec, expected) => {
    expect(describeViolations(spec, 'baseline')).toBe(expected)
    expect(describeViolations(spec, 'privileged')).toBe('')
  })
})

const restrictedContext = {
  allowPrivilegeEscalation: false,
  runAsNonRoot: true,
  seccompProfile: { type: 'RuntimeDefault' },
  capabilities: { drop: ['ALL'] },
}

describe('restricted', () => {
  it('reports missing settings with the API server’s messages and order', () => {
    expect(describeViolations(singleContainerSpec({}), 'restricted')).toBe(
      [
        'allowPrivilegeEscalation != false (container "c" must set securityContext.allowPrivilegeEscalation=false)',
        'unrestricted capabilities (container "c" must set securityContext.capabilities.drop=["ALL"])',
        'runAsNonRoot != true (pod or container "c" must set securityContext.runAsNonRoot=true)',
        'seccompProfile (pod or container "c" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
      ].join(', '),
    )
    expect(describeViolations(singleContainerSpec(restrictedContext), 'restricted')).toBe('')
  })

  it.each<[string, JsonObject, string]>([
    [
      'reports runAsUser=0',
      singleContainerSpec({ ...restrictedContext, runAsUser: 0 }),
      'runAsUser=0 (container "c" must not set runAsUser=0)',
    ],
    [
      'reports a container with runAsNonRoot=false',
      {
        securityContext: { runAsNonRoot: true },
        ...singleContainerSpec({ ...restrictedContext, runAsNonRoot: false }),
      },
      'runAsNonRoot != true (container "c" must not set securityContext.runAsNonRoot=false)',
    ],
    [
      'reports restricted volume types',
      {
        ...singleContainerSpec(restrictedContext),
        volumes: [{ name: 'v', nfs: {} }, { name: 'w' }, { name: 'x', secret: {} }],
      },
      'restricted volume types (volumes "v", "w" use restricted volume types "nfs", "unknown")',
    ],
    [
      'reports a hostPath volume only once',
      { ...singleContainerSpec(restrictedContext), volumes: [{ name: 'v', hostPath: {} }] },
      'restricted volume types (volume "v" uses restricted volume type "hostPath")',
    ],
  ])('%s', (_, spec, expected) => {
    expect(describeViolations(spec, 'restricted')).toBe(expected)
  })

  it('relaxes checks for Windows pods since 1.25', () => {
    const spec = {
      os: { name: 'windows' },
      securityContext: { runAsNonRoot: true },
      ...singleContainerSpec({}),
    }
    expect(describeViolations(spec, 'restricted', 25)).toBe('')
    expect(describeViolations(spec, 'restricted', 24)).not.toBe('')
  })

  it('allows root in a user namespace since 1.35', () => {
    const spec = {
      hostUsers: false,
      ...singleContainerSpec({ ...restrictedContext, runAsNonRoot: false, runAsUser: 0 }),
    }
    expect(describeViolations(spec, 'restricted')).toBe('')
    expect(describeViolations(spec, 'restricted', 34)).not.toBe('')
    const unmasked = {
      hostUsers: false,
      ...singleContainerSpec({ ...restrictedContext, procMount: 'Unmasked' }),
    }
    expect(describeViolations(unmasked, 'baseline')).toBe('')
    expect(describeViolations(unmasked, 'restricted')).not.toBe('')
  })

  it('caps the policy version at the server version', () => {
    const spec = singleContainerSpec({}, { livenessProbe: { httpGet: { host: 'a' } } })
    expect(describeViolations(spec, 'baseline', 99)).not.toBe('')
    expect(findViolations({ level: 'baseline', version: 'latest' }, toCheckedPod({}, spec), 33)).toEqual([])
  })
})

describe('readPolicy', () => {
  const prefixLabels = (entries: Record<string, string>) =>
    Object.fromEntries(
      Object.entries(entries).map(([key, value]) => [`pod-security.kubernetes.io/${key}`, value]),
    )
  it.each([
    ['defaults to privileged without labels', {}, 'privileged', 'privileged', 'privileged'],
    ['warn defaults to the enforce level', { enforce: 'baseline' }, 'baseline', 'privileged', 'baseline'],
    [
      'an explicit warn level wins',
      { enforce: 'restricted', warn: 'baseline' },
      'restricted',
      'privileged',
      'baseline',
    ],
    ['an invalid enforce level means restricted', { enforce: 'x' }, 'restricted', 'privileged', 'privileged'],
    [
      'invalid audit and warn levels mean privileged',
      { audit: 'x', warn: 'y' },
      'privileged',
      'privileged',
      'privileged',
    ],
  ])('%s', (_, labels, enforce, audit, warn) => {
    const policy = readPolicy(prefixLabels(labels))
    expect([policy.enforce.level, policy.audit.level, policy.warn.level]).toEqual([enforce, audit, warn])
  })

  it.each([
    ['v1.25', 25],
    ['latest', 'latest'],
    ['v1.025', 'latest'],
    ['v2.0', 'latest'],
  ])('parses the version label %s as %s', (text, version) => {
    expect(readPolicy(prefixLabels({ enforce: 'baseline', 'enforce-version': text })).enforce.version).toBe(
      version,
    )
  })
})

const namespace = (labels: Record<string, string>) => ({ metadata: { name: 'shop', labels } })
const clusterEnforcing = (level: string) =>
  createClusterState(['Namespace', [namespace({ 'pod-security.kubernetes.io/enforce': level })]])
const run = (request: TraceRequest, cluster = clusterEnforcing('baseline')) =>
  podSecurity.run(request, request.object, cluster)
const podRequest = (spec: JsonObject, overrides: Partial<TraceRequest> = {}) =>
  createRequest({ metadata: { name: 'p' }, spec }, overrides)
const privilegedSpec = singleContainerSpec({ privileged: true })
const violation = 'privileged (container "c" must not set securityContext.privileged=true)'

describe('PodSecurity', () => {
  it('denies a pod that violates the enforced level', () => {
    const result = run(podRequest(privilegedSpec))
    expect(result.denied).toEqual({
      code: 403,
      reason: 'Forbidden',
      message: `pods "p" is forbidden: violates PodSecurity "baseline:latest": ${violation}`,
    })
    expect(result.steps).toMatchObject([
      { outcome: 'denied', name: 'shop', field: 'metadata.labels["pod-security.kubernetes.io/enforce"]' },
    ])
    expect(result.warnings).toBeUndefined()
    expect(result.auditAnnotations).toEqual({
      'pod-security.kubernetes.io/enforce-policy': 'baseline:latest',
    })
  })

  it('allows a violating template with a warning and an audit annotation', () => {
    const labels = {
      'pod-security.kubernetes.io/enforce': 'baseline',
      'pod-security.kubernetes.io/audit': 'baseline',
    }
    const request = createRequest(
      { spec: { template: { spec: privilegedSpec } } },
      { resource: { group: 'apps', version: 'v1', resource: 'deployments' } },
    )
    const result = run(request, createClusterState(['Namespace', [namespace(labels)]]))
    expect(result.denied).toBeUndefined()
    expect(result.warnings).toEqual([`would violate PodSecurity "baseline:latest": ${violation}`])
    expect(result.steps.map(step => step.outcome)).toEqual(['audited', 'warned'])
    expect(result.auditAnnotations?.['pod-security.kubernetes.io/audit-violations']).toBe(
      result.warnings?.[0],
    )
  })

  it.each([
    ['batch', 'cronjobs', { spec: { jobTemplate: { spec: { template: { spec: privilegedSpec } } } } }, true],
    ['', 'podtemplates', { template: { spec: privilegedSpec } }, true],
    ['', 'replicationcontrollers', { spec: {} }, false],
    ['example.com', 'deployments', { spec: { template: { spec: privilegedSpec } } }, false],
  ])(
    'warns only for built-in workloads with a violating template (group %j, resource %s)',
    (group, resource, object, hasWarning) => {
      const result = run(
        createRequest(object as JsonObject, { resource: { group, version: 'v1', resource } }),
      )
      expect((result.warnings?.length ?? 0) > 0).toBe(hasWarning)
    },
  )

  it.each<[string, Partial<TraceRequest>, boolean]>([
    ['skips an update that changes nothing', { oldObject: { spec: privilegedSpec } }, false],
    [
      'checks an update that changes an image',
      { oldObject: { spec: { containers: [{ name: 'c', image: 'y' }] } } },
      true,
    ],
    ['checks an update that adds a container', { oldObject: { spec: { containers: [] } } }, true],
    ['skips a resize', { subresource: 'resize', oldObject: { spec: privilegedSpec } }, false],
    ['skips a status update', { subresource: 'status', oldObject: { spec: {} } }, false],
  ])('%s', (_, overrides, isChecked) => {
    expect(run(podRequest(privilegedSpec, { operation: 'UPDATE', ...overrides })).denied !== undefined).toBe(
      isChecked,
    )
  })

  it('checks an added ephemeral container', () => {
    const spec = { containers: [], ephemeralContainers: [container({ privileged: true })] }
    const overrides = { operation: 'UPDATE' as const, subresource: 'ephemeralcontainers' }
    expect(
      run(podRequest(spec, { ...overrides, oldObject: { spec: { containers: [] } } })).denied,
    ).toBeDefined()
    expect(run(podRequest(spec, { ...overrides, oldObject: { spec } })).denied).toBeUndefined()
  })

  it('enforces restricted if the label is invalid', () => {
    const result = run(podRequest({ containers: [container()] }), clusterEnforcing('x'))
    expect(result.denied?.message).toMatch(/violates PodSecurity "restricted:latest"/)
    expect(result.auditAnnotations?.['pod-security.kubernetes.io/error']).toBe(
      'Failed to parse policy: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "x": must be one of privileged, baseline, restricted',
    )
  })

  it('reports an unknown outcome if the namespace or the pod is unavailable', () => {
    expect(
      run(podRequest(privilegedSpec), createClusterState(['Namespace', unreadable('namespaces')])).gaps,
    ).toHaveLength(1)
    expect(run(podRequest(privilegedSpec), createClusterState(['Namespace', loading])).steps).toMatchObject([
      { outcome: 'unknown' },
    ])
    expect(run(podRequest({}, { isObjectKnown: false })).steps).toMatchObject([{ outcome: 'unknown' }])
    expect(run(podRequest({}, { isObjectKnown: false }), clusterEnforcing('privileged')).steps).toMatchObject(
      [{ outcome: 'passed' }],
    )
  })
})

describe('PodSecurity on namespace writes', () => {
  const namespaceRequest = (labels: Record<string, string>, oldLabels?: Record<string, string>) =>
    createRequest(namespace(labels), {
      resource: { group: '', version: 'v1', resource: 'namespaces' },
      kind: { group: '', version: 'v1', kind: 'Namespace' },
      name: 'shop',
      ...(oldLabels === undefined ? {} : { operation: 'UPDATE', oldObject: namespace(oldLabels) }),
    })
  const enforce = (level: string) => ({ 'pod-security.kubernetes.io/enforce': level })
  const invalidLabelMessage =
    'Namespace "shop" is invalid: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "x": must be one of privileged, baseline, restricted'
  it.each([
    ['rejects a create with an invalid label', namespaceRequest(enforce('x')), invalidLabelMessage],
    ['rejects adding an invalid label', namespaceRequest(enforce('x'), {}), invalidLabelMessage],
    [
      'allows an unchanged invalid label',
      namespaceRequest({ ...enforce('x'), a: 'b' }, enforce('x')),
      undefined,
    ],
    ['allows a namespace without labels', namespaceRequest({}), undefined],
  ])('%s', (_, request, message) => {
    expect(run(request).denied?.message).toBe(message)
  })

  it('warns about existing pods that violate a stricter level', () => {
    const createPod = (name: string, spec: JsonObject) => ({ metadata: { name, namespace: 'shop' }, spec })
    const pods = [
      createPod('b', privilegedSpec),
      createPod('a', privilegedSpec),
      createPod('c', { hostPID: true }),
      createPod('d', {}),
    ]
    const cluster = createClusterState(['Pod', pods])
    expect(run(namespaceRequest(enforce('baseline'), {}), cluster).warnings).toEqual([
      'existing pods in namespace "shop" violate the new PodSecurity enforce level "baseline:latest"',
      'a (and 1 other pod): privileged',
      'c: host namespaces',
    ])
    expect(run(namespaceRequest(enforce('baseline'), enforce('restricted')), cluster).steps).toEqual([])
    expect(
      run(namespaceRequest(enforce('baseline'), {}), createClusterState(['Pod', unreadable('pods')])).gaps,
    ).toHaveLength(1)
  })
})
