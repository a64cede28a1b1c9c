/** Checks on a real API server that each policy template is valid and warns only about violating objects. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { policyTemplates, renderPolicyTemplate } from '#shared/policy/authoring/templates.ts'
import { checkExpressions, getExpressionGroups } from '#shared/policy/playground/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { sharedCluster } from './sharedCluster.ts'
import { startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let app: WriteHarness

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriteHarness(cluster.kubeconfig)
  const text = policyTemplates.map(renderPolicyTemplate).join('---\n')
  expect(await app.write(text, { method: { type: 'create' } })).toMatchObject({
    phase: 'done',
    counts: { failed: 0 },
  })
})
afterAll(async () => {
  await app?.stop()
})

const labels = { team: 'a', 'app.kubernetes.io/name': 'web' }
const metadata = { name: 'web', namespace: 'default', labels }
const container = {
  name: 'web',
  image: 'registry.example.com/web:1',
  resources: { requests: { cpu: '1m', memory: '1Mi' }, limits: { memory: '1Mi' } },
}
const podSpec = (overrides: object, spec: object = {}) => ({
  containers: [{ ...container, ...overrides }],
  ...spec,
})
const pod = (overrides: object = {}, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata,
  spec: podSpec(overrides, spec),
})
const deployment = (overrides: object = {}, replicas = 2) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata,
  spec: {
    replicas,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: podSpec(overrides) },
  },
})
const service = (type?: string) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata,
  spec: { type, ports: [{ port: 80 }] },
})
const ingress = (tls?: object) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata,
  spec: { rules: [{ host: 'a.example.com' }], tls },
})
const ports = [{ containerPort: 80 }]
const withInitContainer = (overrides: object) => ({
  initContainers: [{ ...container, name: 'init', ...overrides }],
})
const privileged = { securityContext: { privileged: true } }

/** For each template, one compliant object followed by objects that violate the policy. */
const cases: Readonly<Record<string, readonly [object, ...object[]]>> = {
  'require-labels': [deployment(), { ...deployment(), metadata: { name: 'web' } }],
  'min-replicas': [deployment(), deployment({}, 1)],
  'disallow-latest-tag': [
    deployment(),
    deployment({ image: 'web:latest' }),
    deployment({ image: 'registry:5000/web' }),
  ],
  'allowed-registries': [
    pod(),
    pod({ image: 'registry.example.com.example.org/web:1' }),
    pod({}, withInitContainer({ image: 'web:1' })),
  ],
  'require-resources': [deployment(), deployment({ resources: {} })],
  'require-readiness-probe': [
    deployment({ ports, readinessProbe: { tcpSocket: { port: 80 } } }),
    deployment({ ports }),
  ],
  'disallow-privileged': [pod(), pod(privileged), pod({}, withInitContainer(privileged))],
  'disallow-host-access': [
    pod(),
    pod({}, { hostPID: true }),
    pod({}, { volumes: [{ name: 'a', hostPath: { path: '/a' } }] }),
  ],
  'internal-services-only': [service(), service('NodePort')],
  'require-ingress-tls': [
    ingress([{ hosts: ['a.example.com'] }]),
    ingress(),
    ingress([{ hosts: ['b.example.com'] }]),
  ],
}

async function dryRunWarnings(object: object): Promise<string> {
  const { code, stderr } = await cluster.kubectl(
    ['create', '--dry-run=server', '--validate=false', '-f', '-'],
    {
      input: JSON.stringify(object),
    },
  )
  expect(code, stderr).toBe(0)
  return stderr
}

it.each(policyTemplates)(
  '$name type-checks and warns only about violating objects',
  async ({ name, group, resources }) => {
    const resource = {
      group: 'admissionregistration.k8s.io',
      version: 'v1',
      resource: 'validatingadmissionpolicies',
    }
    const getPolicy = () => app.get({ resource, namespace: '', name })
    await expect
      .poll(async () => (await getPolicy()).status, { timeout: 30_000 })
      .toEqual({ observedGeneration: 1, typeChecking: {} })

    const api = app.engine.contexts.get(app.context)
    const matchedResources = api.discovery
      .get()
      .resources.filter(info => info.group === group && resources.includes(info.resource))
    const kinds = await Promise.all(
      matchedResources.map(async ({ kind }) => ({ kind, schema: await api.schema(group, 'v1', kind) })),
    )
    const typeCheckOptions = { minor: 36, kinds, params: await api.schema('', 'v1', 'ConfigMap') }
    expect(
      getExpressionGroups(await getPolicy()).map(expressions =>
        checkExpressions(expressions, typeCheckOptions),
      ),
    ).toEqual([[]])

    const [validObject = {}, ...invalidObjects] = cases[name] ?? []
    expect(invalidObjects).not.toEqual([])
    for (const object of invalidObjects) {
      await expect
        .poll(() => dryRunWarnings(object), { timeout: 30_000 })
        .toContain(`ValidatingAdmissionPolicy '${name}'`)
      expect(await dryRunWarnings(object)).not.toContain('resulted in error')
    }
    expect(await dryRunWarnings(validObject)).not.toContain('ValidatingAdmissionPolicy')
  },
)
