/** Ways to break the platform fixture, each with its repair. */
import assert from 'node:assert/strict'
import type { KubeObject } from '#shared/kube/index.ts'
import { upgradeRelease } from '../realistic/index.ts'
import { pathOf, retry } from './api.ts'
import { hosts, type Malfunction } from './backends.ts'
import { type Platform, release } from './index.ts'
import {
  adapter,
  apiService,
  type Backend,
  costCenter,
  databaseCrd,
  deployment,
  frontend,
  gatekeeper,
  gatekeeperWebhook,
  ingress,
  ingressWebhook,
  injector,
  injectorWebhook,
  inNamespace,
  object,
  operator,
  replicaLimit,
  rule,
  validatingConfiguration,
  webhook,
} from './objects.ts'
import { type RequestName, send } from './oracle.ts'

export type Repair = () => Promise<unknown>
type Step = (platform: Platform) => Promise<Repair | undefined>

export interface Fault {
  readonly name: string
  /** Faults that share a component cannot be paired. */
  readonly components: readonly string[]
  /** The object that the problem must name. */
  readonly broken: KubeObject
  /** The request that fails. The oracle confirms this before Gatehouse is checked. */
  readonly blocks?: RequestName | undefined
  /** The request is denied as configured, which is not a malfunction. */
  readonly isIntended?: boolean
  /** The fault is visible only in metrics, not in any object. */
  readonly needsMetrics?: boolean
  /** An object whose failure the same problem must explain. */
  readonly affectedObject?: KubeObject
  readonly steps: readonly Step[]
}

/** Sets fields, given by their paths. `undefined` removes a field. */
const setFields =
  (target: KubeObject, fields: Readonly<Record<string, unknown>>): Step =>
  async ({ api }) => {
    const before = await api.send('GET', pathOf(target))
    const patch = (read: (path: string) => unknown) =>
      api.send(
        'PATCH',
        pathOf(target),
        Object.keys(fields).map(path => ({ op: 'add', path: `/${path}`, value: read(path) ?? null })),
      )
    await patch(path => fields[path])
    return () => patch(path => path.split('/').reduce((value, key) => Object(value)[key], before))
  }

const add =
  (target: KubeObject): Step =>
  async ({ api }) => {
    await api.create(target)
    return () => api.send('DELETE', pathOf(target))
  }

const remove =
  (target: KubeObject): Step =>
  async ({ api }) => {
    const before = await api.send('GET', pathOf(target))
    await api.send('DELETE', pathOf(target))
    return () => api.create({ ...before, metadata: { ...before.metadata, resourceVersion: '' } })
  }

const misbehave =
  (host: string, malfunction: Malfunction): Step =>
  async ({ backends }) => {
    backends.malfunctions.set(host, malfunction)
    return async () => backends.malfunctions.delete(host)
  }

const wrongCa =
  (target: KubeObject, path: string): Step =>
  platform =>
    setFields(target, { [`${path}/caBundle`]: btoa(platform.backends.otherCa) })(platform)

const waitForFailure =
  (request: RequestName): Step =>
  async ({ api }) => {
    await retry(() => assert.rejects(send(api, request)))
  }

/** Deletes `deleted` while an unreachable webhook blocks a request that the deletion needs. */
const blockDeletion =
  (blocker: KubeObject, request: RequestName, deleted: KubeObject, ...content: KubeObject[]): Step =>
  async ({ api }) => {
    for (const item of [deleted, ...content, blocker]) await api.create(item)
    await retry(() => assert.rejects(send(api, request)))
    await api.send('DELETE', pathOf(deleted))
    return async () => {
      await api.send('DELETE', pathOf(blocker))
      // A change makes the controller retry without its backoff.
      const touch = () => [{ op: 'add', path: '/metadata/annotations', value: { retry: String(Date.now()) } }]
      await retry(
        () => assert.rejects(api.send('PATCH', pathOf(deleted), touch()), /"reason":"NotFound"/),
        90_000,
        500,
      )
    }
  }

const failUpgrade: Step = async ({ cluster }) => {
  await assert.rejects(upgradeRelease(cluster, release, 'webapp', { replicas: -1 }), /UPGRADE FAILED/)
  return () => upgradeRelease(cluster, release, 'webapp', { replicas: 1 })
}

const firstContainer = 'spec/template/spec/containers/0'
const clientConfigPath = 'webhooks/0/clientConfig'
const recreate = { 'spec/strategy': { type: 'Recreate' } }
const surge = {
  'spec/strategy': { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } },
}
const badImage = ({ metadata }: KubeObject) => ({
  [`${firstContainer}/image`]: `registry.invalid/${metadata.name}:2`,
})
const crash = { [`${firstContainer}/command`]: ['false'] }
const unschedulable = { 'spec/template/spec/nodeSelector': { disk: 'tape' } }

type Variant = Pick<Fault, 'broken' | 'steps'> & Partial<Fault>

const changed = (broken: KubeObject, fields: Record<string, unknown>): Variant => ({
  broken,
  steps: [setFields(broken, fields)],
})
const deleted = (broken: KubeObject): Variant => ({ broken, steps: [remove(broken)] })
const metricsOnly = (broken: KubeObject, step: Step): Variant => ({
  broken,
  steps: [step],
  needsMetrics: true,
})
const scaledToZero = (backend: Backend): Variant => changed(backend.deployment, { 'spec/replicas': 0 })
const cannotPull = (backend: Backend, strategy: object = recreate): Variant =>
  changed(backend.deployment, { ...strategy, ...badImage(backend.deployment) })

const faultGroup = (
  component: string,
  blocks: RequestName | undefined,
  variants: Record<string, Variant>,
): readonly Fault[] =>
  Object.entries(variants).map(([name, variant]) => ({
    name: `${component}-${name}`,
    components: [component],
    blocks,
    ...variant,
  }))

const deadWebhook = (name: string, namespace: string, matchRule: object): KubeObject =>
  validatingConfiguration(
    name,
    webhook(`${name}.example.com`, { namespace: 'default', name }, matchRule, inNamespace(namespace)),
  )

const backupWebhook = deadWebhook('backup', 'retired', rule('', 'configmaps', ['DELETE']))
const storageWebhook = deadWebhook('storage', 'batch', rule('', 'persistentvolumeclaims', ['UPDATE']))
const retiredNamespace = object('v1', 'Namespace', 'retired')
const claim = object('v1', 'PersistentVolumeClaim', 'batch/cache', {
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
})
const quota = object('v1', 'ResourceQuota', 'limited/no-pods', { spec: { hard: { pods: '0' } } })
const [meshApp, limitedApp] = [deployment('mesh/web'), deployment('limited/report')]

export const faults: readonly Fault[] = [
  ...faultGroup('ingress', 'ingress', {
    'wrong-ca': metricsOnly(ingressWebhook, wrongCa(ingressWebhook, clientConfigPath)),
    'malformed-ca': changed(ingressWebhook, { [`${clientConfigPath}/caBundle`]: btoa('placeholder') }),
    'missing-ca': metricsOnly(
      ingressWebhook,
      setFields(ingressWebhook, { [`${clientConfigPath}/caBundle`]: undefined }),
    ),
    'missing-service': deleted(ingress.service),
    'wrong-port': changed(ingressWebhook, { [`${clientConfigPath}/service/port`]: 444 }),
    'wrong-selector': changed(ingress.service, { 'spec/selector': { app: 'typo' } }),
    'bad-image': cannotPull(ingress),
    'stalled-rollout': { ...cannotPull(ingress, surge), blocks: undefined },
    'scaled-to-zero': scaledToZero(ingress),
    'dead-url': metricsOnly(ingressWebhook, platform =>
      setFields(ingressWebhook, {
        [clientConfigPath]: { url: platform.backends.deadUrl, caBundle: btoa(platform.backends.tls.cert) },
      })(platform),
    ),
  }),
  ...faultGroup('injector', 'meshPod', {
    'http-500': metricsOnly(injectorWebhook, misbehave(hosts.injector, 'http500')),
    'invalid-response': metricsOnly(injectorWebhook, misbehave(hosts.injector, 'invalidResponse')),
    'rotated-certificate': metricsOnly(injectorWebhook, misbehave(hosts.injector, 'untrustedCertificate')),
    'closed-target-port': metricsOnly(
      injector.service,
      setFields(injector.service, { 'spec/ports/0/targetPort': 9999 }),
    ),
    'unknown-target-port': changed(injector.service, { 'spec/ports/0/targetPort': 'typo' }),
    unschedulable: changed(injector.deployment, { ...recreate, ...unschedulable }),
    'stalls-deployment': {
      broken: injector.deployment,
      affectedObject: meshApp,
      steps: [...cannotPull(injector).steps, waitForFailure('meshPod'), add(meshApp)],
    },
  }),
  ...faultGroup('gatekeeper', 'namespace', {
    'scaled-to-zero': scaledToZero(gatekeeper),
    'bad-image': cannotPull(gatekeeper),
    bypassed: {
      ...changed(gatekeeperWebhook, { [`${clientConfigPath}/service/name`]: 'renamed' }),
      blocks: undefined,
    },
    'bypassed-by-ca': {
      ...metricsOnly(gatekeeperWebhook, wrongCa(gatekeeperWebhook, clientConfigPath)),
      blocks: undefined,
    },
  }),
  ...faultGroup('policy', 'deployment', {
    'missing-parameter': deleted(replicaLimit.parameter),
    'unknown-parameter-kind': changed(replicaLimit.policy, {
      'spec/paramKind': { apiVersion: 'example.com/v1', kind: 'Limit' },
    }),
    'broken-expression': changed(replicaLimit.policy, {
      'spec/validations/0/expression': 'object.spec.replcas < 5',
    }),
    'missing-parameter-key': {
      ...changed(replicaLimit.parameter, { data: { renamed: '10' } }),
      broken: replicaLimit.policy,
    },
  }),
  ...faultGroup('mutation', 'secret', { 'missing-parameter': deleted(costCenter.parameter) }),
  ...faultGroup('conversion', 'database', {
    'missing-service': deleted(operator.service),
    'bad-image': cannotPull(operator),
    'wrong-ca': metricsOnly(databaseCrd, wrongCa(databaseCrd, 'spec/conversion/webhook/clientConfig')),
  }),
  ...faultGroup('apiservice', 'metrics', {
    'missing-service': deleted(adapter.service),
    'scaled-to-zero': scaledToZero(adapter),
    'wrong-port': changed(apiService, { 'spec/service/port': 444 }),
  }),
  ...faultGroup('quota', 'limitedPod', {
    exhausted: {
      broken: quota,
      isIntended: true,
      affectedObject: limitedApp,
      steps: [add(quota), waitForFailure('limitedPod'), add(limitedApp)],
    },
  }),
  ...faultGroup('namespace', 'deleteContent', {
    stuck: {
      // Creating and deleting a namespace needs all of these.
      components: ['namespace', 'gatekeeper', 'apiservice', 'conversion'],
      broken: backupWebhook,
      affectedObject: retiredNamespace,
      steps: [
        blockDeletion(
          backupWebhook,
          'deleteContent',
          retiredNamespace,
          object('v1', 'ConfigMap', 'retired/content'),
        ),
      ],
    },
  }),
  ...faultGroup('finalizer', 'updateClaim', {
    blocked: {
      broken: storageWebhook,
      affectedObject: claim,
      steps: [blockDeletion(storageWebhook, 'updateClaim', claim)],
    },
  }),
  ...faultGroup('helm', undefined, {
    'failed-upgrade': {
      broken: object('', 'HelmRelease', `${release.namespace}/${release.name}`),
      steps: [failUpgrade],
    },
  }),
  ...faultGroup('workload', undefined, {
    'bad-image': cannotPull(frontend),
    crash: changed(frontend.deployment, { ...recreate, ...crash }),
    'too-large': changed(frontend.deployment, {
      ...recreate,
      [`${firstContainer}/resources`]: { requests: { cpu: '9000' } },
    }),
    'wrong-selector': changed(frontend.service, { 'spec/selector': { app: 'typo' } }),
    'missing-secret': {
      broken: object('v1', 'Secret', 'boutique/db-password'),
      steps: [add(deployment('boutique/invoices', { envFrom: [{ secretRef: { name: 'db-password' } }] }))],
    },
  }),
]

/** Adds each step's repair to the front of `repairs`, so that a partly injected fault can be undone too. */
export async function inject(platform: Platform, fault: Fault, repairs: Repair[]): Promise<void> {
  for (const step of fault.steps) {
    const repair = await step(platform)
    if (repair) repairs.unshift(repair)
  }
}
