import { describe, expect, it } from 'vitest'
import type { JsonObject } from '#shared/kube/index.ts'
import { isBuiltIn, withDefaults } from './decode.ts'
import { defaultingRules } from './rules/index.ts'
import { defaultsVersion, getStruct, parentDependentFields } from './table.ts'

const createGvk = (group: string, version: string, name: string) => ({ group, version, kind: name })
const pod = createGvk('', 'v1', 'Pod')
const deployment = createGvk('apps', 'v1', 'Deployment')
// Round-trips through JSON because decoded objects have a null prototype.
const decode = (gvk: ReturnType<typeof createGvk>, object: object) =>
  JSON.parse(JSON.stringify(withDefaults(gvk, object as JsonObject).object))

describe('withDefaults', () => {
  it('applies defaults and includes empty non-pointer structs, as Go does', () => {
    const spec = { selector: {}, template: { spec: { containers: [{ name: 'a', image: 'nginx' }] } } }
    expect(decode(deployment, { metadata: { name: 'web' }, spec })).toEqual({
      kind: 'Deployment',
      apiVersion: 'apps/v1',
      metadata: { name: 'web' },
      spec: {
        replicas: 1,
        selector: {},
        template: {
          metadata: {},
          spec: {
            containers: [
              {
                name: 'a',
                image: 'nginx',
                resources: {},
                terminationMessagePath: '/dev/termination-log',
                terminationMessagePolicy: 'File',
                imagePullPolicy: 'Always',
              },
            ],
            restartPolicy: 'Always',
            terminationGracePeriodSeconds: 30,
            dnsPolicy: 'ClusterFirst',
            securityContext: {},
            schedulerName: 'default-scheduler',
          },
        },
        strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: '25%', maxSurge: '25%' } },
        revisionHistoryLimit: 10,
        progressDeadlineSeconds: 600,
      },
      status: {},
    })
  })

  it('drops unknown fields, nulls and empty values, but keeps explicit zeros', () => {
    const { spec, metadata } = decode(deployment, {
      metadata: { labels: {}, creationTimestamp: null, generateName: '' },
      spec: { replicas: 0, paused: false, unknownField: 1, strategy: { type: 'Recreate' } },
    })
    expect(metadata).toEqual({})
    expect(spec).toMatchObject({ replicas: 0, strategy: { type: 'Recreate' }, selector: null })
    expect(spec).not.toHaveProperty('paused')
    expect(spec).not.toHaveProperty('unknownField')
    expect(spec.strategy).toEqual({ type: 'Recreate' })
  })

  it('canonicalizes quantities, times and bytes', () => {
    const resources = { limits: { cpu: '1000m', memory: '1.5Gi' }, requests: { cpu: 0.5 } }
    const { spec } = decode(pod, { spec: { containers: [{ name: 'a', resources }] } })
    expect(spec.containers[0].resources).toEqual({
      limits: { cpu: '1', memory: '1536Mi' },
      requests: { cpu: '500m', memory: '1536Mi' },
    })
    const secret = decode(createGvk('', 'v1', 'Secret'), {
      metadata: { deletionTimestamp: '2026-01-02T03:04:05+01:00' },
      data: { a: 'YR==' },
      stringData: { b: 'ä' },
    })
    expect(secret).toMatchObject({
      metadata: { deletionTimestamp: '2026-01-02T02:04:05Z' },
      data: { a: 'YQ==', b: 'w6Q=' },
      type: 'Opaque',
    })
    expect(secret).not.toHaveProperty('stringData')
  })

  it('is idempotent', () => {
    const decoded = decode(createGvk('', 'v1', 'Service'), {
      spec: { type: 'LoadBalancer', ports: [{ port: 80 }, { port: 443, targetPort: 'https' }] },
    })
    expect(decoded.spec).toEqual({
      ports: [
        { protocol: 'TCP', port: 80, targetPort: 80 },
        { protocol: 'TCP', port: 443, targetPort: 'https' },
      ],
      type: 'LoadBalancer',
      sessionAffinity: 'None',
      externalTrafficPolicy: 'Cluster',
      allocateLoadBalancerNodePorts: true,
      internalTrafficPolicy: 'Cluster',
    })
    expect(decode(createGvk('', 'v1', 'Service'), decoded)).toEqual(decoded)
  })

  it('does not mutate its input', () => {
    const object = {
      metadata: { annotations: { a: 'b' } },
      spec: { template: { spec: { containers: [{}] } } },
    }
    const before = JSON.stringify(object)
    withDefaults(createGvk('apps', 'v1', 'DaemonSet'), object)
    expect(JSON.stringify(object)).toBe(before)
  })
})

describe('invalid or unusual input', () => {
  it.each([
    [
      { spec: { replicas: 'two' } },
      'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32',
    ],
    [{ spec: [] }, /array into Go struct field Deployment\.spec of type v1\.DeploymentSpec$/],
    [{ spec: { replicas: 2 ** 31 } }, /number 2147483648 into .* of type int32$/],
    [
      { metadata: { labels: { a: 1 } } },
      /number into Go struct field ObjectMeta\.metadata\.labels of type string$/,
    ],
  ])("returns %j unchanged with the API server's error", (object, message) => {
    const { object: result, problem } = withDefaults(deployment, object as JsonObject)
    expect(result).toBe(object)
    if (typeof message === 'string') expect(problem).toBe(message)
    else expect(problem).toMatch(message)
  })

  it('does not throw on deeply nested input', () => {
    let schema: object = {}
    for (let depth = 0; depth < 50_000; depth++) schema = { not: schema }
    const versions = [{ name: 'v1', schema: { openAPIV3Schema: schema } }]
    const crd = { spec: { names: {}, versions } } as unknown as JsonObject
    const { problem } = withDefaults(createGvk('apiextensions.k8s.io', 'v1', 'CustomResourceDefinition'), crd)
    expect(problem).toMatch(/exceeded max depth$/)
  })

  it('accepts 64-bit integers', () => {
    const seconds = 2n ** 60n
    const object = { spec: { activeDeadlineSeconds: seconds, priority: 5n } }
    expect(withDefaults(pod, object).object.spec).toMatchObject({
      activeDeadlineSeconds: seconds,
      priority: 5,
    })
  })

  it('does not pollute prototypes', () => {
    const labels = JSON.parse('{"__proto__": "x", "constructor": "y"}')
    const { metadata } = withDefaults(pod, { metadata: { labels } }).object as {
      metadata: { labels: object }
    }
    expect(Object.entries(metadata.labels)).toEqual(Object.entries(labels))
    expect({}).not.toHaveProperty('polluted')
    expect(Object.getPrototypeOf(metadata.labels)).toBeNull()
  })
})

it('returns a custom resource unchanged', () => {
  const object = { spec: { any: '1000m' } }
  expect(withDefaults(createGvk('example.com', 'v1', 'Widget'), object)).toEqual({ object, assumptions: [] })
  expect(isBuiltIn(createGvk('example.com', 'v1', 'Widget'))).toBe(false)
  // API versions removed before this release are not built in.
  expect(defaultsVersion).toMatch(/^v1\.36\.\d+$/)
  expect(isBuiltIn(createGvk('extensions', 'v1beta1', 'Deployment'))).toBe(false)
})

it('reports assumptions for unset fields whose defaults depend on the clock or a feature gate', () => {
  const getAssumptions = (rollingUpdate: object) =>
    withDefaults(createGvk('apps', 'v1', 'StatefulSet'), {
      spec: { updateStrategy: { rollingUpdate } },
    } as JsonObject).assumptions
  expect(getAssumptions({})).toEqual([
    expect.stringMatching(/maxUnavailable .* feature gate MaxUnavailableStatefulSet/),
  ])
  expect(getAssumptions({ maxUnavailable: 1 })).toEqual([])
  const taint = { spec: { taint: { key: 'a', effect: 'NoExecute' } } }
  expect(
    withDefaults(createGvk('resource.k8s.io', 'v1alpha3', 'DeviceTaintRule'), taint).assumptions,
  ).toEqual([expect.stringMatching(/timeAdded .* time of the request/)])
})

describe('defaulting rules', () => {
  it('refer only to existing structs and fields', () => {
    for (const [name, { overrides = [] }] of defaultingRules) {
      const fields = getStruct(name).fields.map(field => field.name)
      expect(fields).toEqual(expect.arrayContaining([...overrides]))
    }
  })

  it('cover every default that depends on the parent struct', () => {
    // A new entry here needs a rule on the kind or the enclosing struct.
    expect(parentDependentFields).toEqual({
      'HPAScalingRules@autoscaling/v2': 'policies stabilizationWindowSeconds',
      JobSpec:
        'backoffLimit completionMode completions manualSelector parallelism podReplacementPolicy suspend',
      PersistentVolumeSpec: 'persistentVolumeReclaimPolicy volumeMode',
      PodSpec: 'enableServiceLinks',
    })
  })
})
