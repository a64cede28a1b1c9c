/** The invariants of Try in another cluster: the target keeps its protections, and its other policies their effects. */
import { expect } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { SeededRandom } from '../patchRandom.ts'
import type { RolloutDriver } from './driver.ts'
import { binding, manifest, namespaceWith, nativePolicy, requestRule } from './manifests.ts'

const protections = [
  ['kustomize.toolkit.fluxcd.io/prune', 'disabled'],
  ['argocd.argoproj.io/sync-options', 'Prune=false'],
  ['helm.sh/resource-policy', 'keep'],
  ['example.com/deletion-protection', 'true'],
] as const
const overlaps = ['name', 'selector', 'binding', 'none'] as const
const sizes = [1, 2, 3, 4, 5, 6, 7]

interface CopyCase {
  readonly name: string
  readonly overlap: (typeof overlaps)[number]
  readonly annotations: Readonly<Record<string, string>>
  readonly source: readonly KubeObject[]
  readonly target: readonly KubeObject[]
}

function sizePolicy(name: string, metadata: object = {}): KubeObject {
  const match = {
    resourceRules: [requestRule('serviceaccounts')],
    objectSelector: { matchLabels: { policy: name } },
  }
  const validations = [{ expression: 'int(object.metadata.labels.size) <= int(params.data.max)' }]
  return {
    ...nativePolicy(name, match, validations, { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }),
    metadata: { name, ...metadata },
  }
}

function createCase(seed: number): CopyCase {
  const random = new SeededRandom(seed * 7919)
  const name = `copy-${seed}`
  const overlap = overlaps[seed % overlaps.length] ?? 'none'
  const annotations = Object.fromEntries([random.pick(protections), random.pick(protections)])
  const labels = { limits: name }
  const parameter = (id: string, max: number): KubeObject =>
    manifest('v1', 'ConfigMap', `${name}/${id}`, { data: { max: String(max) } }, { labels })
  const refer = (ref: object): object => ({
    paramRef: { ...ref, namespace: name, parameterNotFoundAction: 'Allow' },
  })
  const otherParameter = overlap === 'name' ? 'limits' : 'other'
  const otherRef = overlap === 'selector' ? { selector: { matchLabels: labels } } : { name: otherParameter }
  const sourceMetadata = {
    labels: { 'applyset.kubernetes.io/part-of': 'source' },
    annotations: { [random.pick(protections)[0]]: 'source' },
  }
  return {
    name,
    overlap,
    annotations,
    source: [
      sizePolicy(name, sourceMetadata),
      binding(name, name, 'Deny', refer({ name: 'limits' })),
      parameter('limits', 1 + random.below(3)),
    ],
    target: [
      namespaceWith(name),
      parameter(otherParameter, 4 + random.below(3)),
      sizePolicy(name, { annotations }),
      sizePolicy(`${name}-other`),
      binding(overlap === 'binding' ? name : `${name}-other`, `${name}-other`, 'Deny', refer(otherRef)),
    ],
  }
}

export async function checkCopyInvariants(driver: RolloutDriver, seedCount: number): Promise<void> {
  const cases = Array.from({ length: seedCount }, (_, index) => createCase(index + 1))
  const probe = (policy: string): Promise<readonly boolean[]> =>
    Promise.all(
      sizes.map(size =>
        driver.isDenied(
          manifest('v1', 'ServiceAccount', 'default/probe', {}, { labels: { policy, size: String(size) } }),
        ),
      ),
    )
  const probeOthers = (): Promise<readonly (readonly boolean[])[]> =>
    Promise.all(cases.map(({ name }) => probe(`${name}-other`)))
  await driver.install(cases.flatMap(({ target }) => target))
  await driver.settle()
  const before = await probeOthers()
  expect(before.filter(results => new Set(results).size < 2)).toEqual([])
  for (const { source, overlap } of cases)
    expect((await driver.copy(source)).includes('is left out'), overlap).toBe(overlap !== 'none')
  await driver.settle()
  expect(await probeOthers()).toEqual(before)
  for (const { name, annotations, overlap } of cases) {
    const stored = await driver.server.read(
      `/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/${name}`,
    )
    expect(stored?.metadata.annotations).toMatchObject(annotations)
    expect(stored?.metadata.labels).toBeUndefined()
    if (overlap === 'none') expect(await probe(name)).toContain(true)
  }
}
