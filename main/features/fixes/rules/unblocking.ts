/** Releases something that waits: a stopped workload, a StatefulSet's rollout, a drain or a deletion. */

import { withValue } from '#shared/diff/index.ts'
import { mainOwner, namespaceOf, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  fieldsOf,
  isPodReady,
  itemsOf,
  type KubeObject,
  printLabelSelector,
  stringsOf,
  textAt,
  timeAt,
} from '#shared/kube/index.ts'
import { type FixContext, labelOf, type Proposal, proposeEdit, toUpdate } from './proposal.ts'

/** A controller gets this long to finish its cleanup. */
const finalizerGraceMs = 5 * 60_000
/** Kubernetes removes these finalizers itself, once that is safe. */
const builtInFinalizerPattern = /^(orphan|foregroundDeletion)$|(^|\.)(kubernetes|k8s)\.io(\/|$)/

export function proposeUnblocking(context: FixContext): readonly Proposal[] {
  const { problem, responsible, workloads, now } = context
  return [
    ...(['scaledToZero', 'finalizer'].includes(problem.code) ? workloads.flatMap(proposeScaleUp) : []),
    ...workloads.flatMap(workload => proposePodDeletion(context, workload)),
    ...(responsible?.kind === 'PodDisruptionBudget' && problem.code !== 'finalizer'
      ? proposeBudget(responsible)
      : []),
    ...(responsible && problem.code === 'finalizer' ? proposeFinalizerRemoval(responsible, now) : []),
  ]
}

function proposeScaleUp(workload: KubeObject): readonly Proposal[] {
  if (at(workload, 'spec', 'replicas') !== 0) return []
  const change = toUpdate(workload, withValue(workload, ['spec', 'replicas'], 1))
  return [{ label: 'Scale up', title: `Scale ${labelOf(workload)} to 1 replica`, change }]
}

/** With OrderedReady, a StatefulSet does not replace a failing Pod after its template is corrected. */
export function proposePodDeletion(
  { model, problem }: FixContext,
  workload: KubeObject,
): readonly Proposal[] {
  const revision = textAt(workload, 'status', 'updateRevision')
  const isHeld =
    at(workload, 'spec', 'updateStrategy', 'type') === 'OnDelete' ||
    at(workload, 'spec', 'updateStrategy', 'rollingUpdate', 'partition')
  if (workload.kind !== 'StatefulSet' || revision === '' || isHeld || problem.code === 'node') return []
  const labelSelector = printLabelSelector(selectorAt(workload, 'spec', 'selector') ?? [])
  const unready = itemsOf(
    model.sources.readKind('', 'Pod', { namespace: namespaceOf(workload), labelSelector }),
  ).filter(pod => mainOwner(pod)?.uid === workload.metadata.uid && !isPodReady(pod))
  const [pod] = unready
  // If a Pod of the new revision fails too, the template is not corrected yet.
  const isCurrent = (item: KubeObject): boolean =>
    item.metadata.labels?.['controller-revision-hash'] === revision
  if (pod === undefined || pod.metadata.deletionTimestamp || unready.some(isCurrent)) return []
  const title = `Delete ${labelOf(pod)}, so that it gets the current template`
  return [{ label: 'Replace Pod', title, change: { before: pod, after: null }, needsRetry: true }]
}

function proposeBudget(pdb: KubeObject): readonly Proposal[] {
  const { minAvailable: _minAvailable, ...spec } = fieldsOf(pdb.spec)
  const change = toUpdate(pdb, { ...pdb, spec: { ...spec, maxUnavailable: 1 } })
  return [
    proposeEdit(pdb, 'Edit', `Edit ${labelOf(pdb)}`),
    {
      label: 'Allow evictions',
      title: `Replace the limit of ${labelOf(pdb)} with maxUnavailable 1`,
      change,
      weakens: true,
    },
  ]
}

function proposeFinalizerRemoval(object: KubeObject, now: number): readonly Proposal[] {
  const deletedAt = timeAt(object, 'metadata', 'deletionTimestamp')
  if (deletedAt === 0 || now - deletedAt < finalizerGraceMs) return []
  const finalizers = stringsOf(object.metadata.finalizers)
  return finalizers
    .filter(name => !builtInFinalizerPattern.test(name))
    .map(name => ({
      label: 'Remove finalizer',
      title: `Remove finalizer ${name} from ${labelOf(object)}`,
      change: toUpdate(
        object,
        withValue(
          object,
          ['metadata', 'finalizers'],
          finalizers.filter(other => other !== name),
        ),
      ),
      weakens: true,
      caveat:
        'The cleanup is skipped, so external resources can be left behind. The deletion cannot be undone.',
    }))
}
