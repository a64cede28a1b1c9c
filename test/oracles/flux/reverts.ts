/** Edits deployed objects, and compares `predictRevert` with what kustomize-controller then does. */
import { mapConcurrent } from '#shared/async/index.ts'
import { unknownSchema } from '#shared/diff/index.ts'
import { predictRevert } from '#shared/gitops/index.ts'
import { at, type KubeObject } from '#shared/kube/index.ts'
import type { FluxCluster } from './fluxCluster.ts'
import { kustomization, marked, marker, settings } from './manifests.ts'
import { Tally } from './rendering.ts'

interface Situation {
  /** An option in the manifest. */
  readonly option?: string
  readonly spec?: object
  /** A patch of the object, by the same field manager, before the edit. */
  readonly earlier?: object
  /** A patch of the Kustomization's spec that stops it, and one that lets it continue. */
  readonly pause?: readonly [when: string, stop: object, start: object]
}

export interface RecordedEdit {
  readonly name: string
  readonly fieldManager: string
  readonly before: KubeObject
  readonly after: KubeObject | null
  readonly delivery: KubeObject
  /** When the edit was undone, or `stays`. */
  readonly outcome: string
}

const paths = ['/data/key', '/data/added']
const situations: Readonly<Record<string, Situation>> = {
  plain: {},
  edited: { earlier: { data: { key: 'earlier' } } },
  merge: { option: 'ssa=Merge' },
  once: { option: 'ssa=IfNotPresent' },
  'live-merge': { earlier: { metadata: marker('ssa=Merge') } },
  'live-once': { earlier: { metadata: marker('ssa=IfNotPresent') } },
  'live-ignore': { earlier: { metadata: marker('ssa=Ignore', 'labels') } },
  'live-disabled': { earlier: { metadata: marker('reconcile=disabled') } },
  ignored: { spec: { ignore: [{ paths, target: { kind: 'ConfigMap', name: 'ign.*' } }] } },
  'ignored-parent': { spec: { ignore: [{ paths: ['/data'] }] } },
  'ignored-other': { spec: { ignore: [{ paths, target: { name: 'ign' } }] } },
  suspended: { pause: ['resumed', { suspend: true }, { suspend: false }] },
  failing: { pause: ['recovered', { components: ['missing'] }, { components: null }] },
}
const patches = {
  change: { data: { key: 'b' } },
  add: { data: { added: 'b' } },
  remove: { data: { key: null } },
  label: { metadata: { labels: { added: 'b' } } },
  delete: null,
}
const edits = Object.entries(patches).flatMap(([name, patch]) =>
  ['gatehouse', 'kubectl-edit'].map(fieldManager => ({
    name: `${name}-${fieldManager}`,
    fieldManager,
    patch,
  })),
)

async function recordSituation(
  flux: FluxCluster,
  name: string,
  { option, spec, earlier, pause }: Situation,
): Promise<readonly RecordedEdit[]> {
  const namespace = `revert-${name}`
  const owner = kustomization(namespace, 'app', spec)
  const cases = edits.map(edit => ({
    ...edit,
    object: settings(namespace, `${name}-${edit.name}`, { key: 'a', other: 'a' }),
  }))
  const revision = await flux.publish(namespace, {
    'apps/app/all.yaml': cases.map(({ object }) => (option ? marked(object, option) : object)),
  })
  await flux.apply(owner)
  await flux.settle(namespace, revision)
  if (pause) await flux.patch(owner, { spec: pause[1] })
  await flux.reconcile(namespace, 'app')
  const delivery = (await flux.find(owner)) as KubeObject
  const results = await mapConcurrent(cases, 4, async ({ object, fieldManager, patch }) => {
    const before = await flux.patch(object, earlier ?? {}, fieldManager)
    if (patch === null) await flux.delete(object)
    const after = patch && (await flux.patch(object, patch, fieldManager))
    return { name: object.metadata.name, fieldManager, before, after, delivery, outcome: 'stays' }
  })
  const observe = async (when: string): Promise<void> => {
    // The second run shows what the first one's cleanup of field managers leaves to remove.
    for (let run = 0; run < 2; run++) await flux.reconcile(namespace, 'app')
    for (const result of results)
      if (result.outcome === 'stays' && isUndone(result, await flux.find(result.before)))
        result.outcome = when
  }
  await observe('interval')
  if (pause) {
    await flux.patch(owner, { spec: pause[2] })
    await observe(pause[0])
  }
  return results
}

function isUndone({ before, after }: RecordedEdit, current: KubeObject | null): boolean {
  if (after === null) return current !== null
  return [
    ['data', 'key'],
    ['data', 'added'],
    ['metadata', 'labels', 'added'],
  ].some(path => at(after, ...path) !== at(before, ...path) && at(after, ...path) !== at(current, ...path))
}

export async function recordReverts(flux: FluxCluster): Promise<readonly RecordedEdit[]> {
  return (await mapConcurrent(Object.entries(situations), 4, entry => recordSituation(flux, ...entry))).flat()
}

export function compareReverts(recorded: readonly RecordedEdit[]): Tally {
  const tally = new Tally()
  for (const { name, delivery, outcome, ...change } of recorded) {
    const revert = predictRevert(
      { ...change, schema: unknownSchema },
      {
        tool: 'Flux',
        kind: 'Kustomization',
        namespace: delivery.metadata.namespace ?? '',
        name: delivery.metadata.name,
        object: delivery,
      },
    )
    tally.compare(outcome, name, revert?.outcome === 'reverted' ? revert.when : revert?.outcome, outcome)
  }
  return tally
}
