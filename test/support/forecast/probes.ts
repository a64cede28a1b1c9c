/** Requests that succeed in a healthy copy. None of them changes the cluster. */
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { collectionPath, pathOf, rejectionOf } from '../platform/api.ts'
import { object } from '../platform/objects.ts'
import { referenceTo, type Symptom } from './case.ts'
import { aggregatedGroup, database } from './fixture.ts'
import { podsOf, unfinishedRollouts } from './status.ts'
import { evict, findManifest, listObjects, type Tenant } from './tenant.ts'

export async function probe(
  type: Symptom['type'],
  target: KubeObject,
  response: Promise<unknown>,
): Promise<readonly Symptom[]> {
  const evidence = await rejectionOf(response)
  return evidence === undefined ? [] : [{ type, object: referenceTo(target), evidence }]
}

/** A webhook or policy that fails is harmed too. One that denies a request works as intended. */
export function withFailedAdmission(tenant: Tenant, symptom: Symptom): readonly Symptom[] {
  const errors = {
    ValidatingWebhookConfiguration: /failed calling webhook/,
    ValidatingAdmissionPolicy: /replica-limit.*(failed to configure|resulted in error|compilation)/,
    ValidatingAdmissionPolicyBinding: /replica-limit.*failed to configure binding/,
  }
  const kinds = Object.entries(errors).filter(
    ([, pattern]) => symptom.type === 'write' && pattern.test(symptom.evidence),
  )
  return [
    symptom,
    ...kinds.map(([kind]) => ({ ...symptom, object: referenceTo(findManifest(tenant, kind)) })),
  ]
}

/** The HPA controller resolves the group and kind, and ignores the version. */
export function scaleTargetOf(hpa: KubeObject): KubeObject {
  const field = (name: string): string => textAt(hpa, 'spec', 'scaleTargetRef', name)
  return object(
    field('apiVersion').replace(/[^/]*$/, 'v1'),
    field('kind'),
    `${hpa.metadata.namespace}/${field('name')}`,
  )
}

export async function probeRequests(tenant: Tenant): Promise<readonly Symptom[]> {
  const { api, appNamespace } = tenant
  const create = (manifest: KubeObject): Promise<unknown> =>
    api.send('POST', `${collectionPath(manifest)}?dryRun=All&fieldValidation=Strict`, manifest)
  const crd = findManifest(tenant, 'CustomResourceDefinition')
  const pod = object('v1', 'Pod', `${appNamespace}/probe`, {
    spec: { containers: [{ name: 'app', image: 'app' }] },
  })
  const results = await Promise.all([
    probe('api', findManifest(tenant, 'APIService'), api.send('GET', `/apis/${aggregatedGroup(tenant)}/v1`)),
    ...(['v1', 'v1beta1'] as const).map(version =>
      probe('api', crd, create(database(tenant, version, 'probe'))),
    ),
    // A restriction may deny this Pod on purpose, so only a failed call counts.
    probe('write', findManifest(tenant, 'ValidatingWebhookConfiguration'), create(pod)).then(symptoms =>
      symptoms.filter(({ evidence }) => evidence.includes('failed calling webhook')),
    ),
    ...listObjects(tenant, 'Ingress').map(item =>
      probe('write', item, api.send('PATCH', `${pathOf(item)}?dryRun=All`, [])),
    ),
    ...listObjects(tenant, 'HorizontalPodAutoscaler').map(item =>
      probe('scale', item, api.send('GET', `${pathOf(scaleTargetOf(item))}/scale`)),
    ),
  ])
  return results.flat().filter(({ evidence }) => !/NamespaceTerminating|"kind":"namespaces"/.test(evidence))
}

/** A PodDisruptionBudget that blocks the eviction of a healthy workload blocks every drain. */
export async function probeEviction(tenant: Tenant): Promise<readonly Symptom[]> {
  const [pod] = podsOf(tenant, findManifest(tenant, 'Deployment', 'web'))
  if (!pod || unfinishedRollouts(tenant).length > 0) return []
  return await probe(
    'eviction',
    findManifest(tenant, 'PodDisruptionBudget'),
    evict(tenant.api, pod, { dryRun: true }),
  )
}
