/** Compares a failing workload with its last revision that worked. */

import { formatNameList } from '#shared/admission/model/format.ts'
import {
  changeCauseAnnotation,
  readRevisions,
  readWrites,
  type WorkloadRevision,
} from '#shared/changes/index.ts'
import { type Change, compare, listChanges, withoutValue, withValue } from '#shared/diff/index.ts'
import { kindInfo, kindOf, namespaceOf, podTemplatePath, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  type Fields,
  formatPath,
  isScalar,
  itemsOf,
  type KubeObject,
  numberAt,
  printLabelSelector,
  textAt,
} from '#shared/kube/index.ts'
import { pluralize, truncate } from '#shared/text/index.ts'
import { type FixContext, labelOf, type Proposal, toUpdate } from './proposal.ts'

export interface Regression {
  readonly workload: KubeObject
  readonly current: WorkloadRevision
  readonly previous: WorkloadRevision
  /** When the template first had its current content. A restart does not count. */
  readonly time: number
  /** Paths are relative to the Pod template. */
  readonly changes: readonly Change[]
  /** Whether `previous` still has ready Pods. Kubernetes keeps no other record that a revision worked. */
  readonly hasWorked: boolean
  /** Whether the problem began with the rollout. */
  readonly isSuspect: boolean
}

const restartPath = ['metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt']
const securityFieldPattern =
  /\b(securityContext|host(Network|PID|IPC|Path|Users)|automountServiceAccountToken)\b/
const maxDelayMs = 3_600_000
const clockSkewMs = 5000
const maxListedChanges = 5
/** These fields can contain credentials, so only their names are shown. */
const privateFields: readonly unknown[] = [
  'value',
  'args',
  'command',
  'annotations',
  'options',
  'volumeAttributes',
  'path',
]
/** The causes that a Pod template can have, and that the forecast does not always reproduce. */
const templateCodes = new Set([
  'image',
  'crash',
  'memory',
  'probe',
  'start',
  'pod',
  'create',
  'scheduling',
  'endpoints',
  'status',
])

export function findRegressions({ model, workloads, problem }: FixContext): readonly Regression[] {
  return workloads.flatMap((workload): Regression | [] => {
    const { revisionKind } = kindInfo(kindOf(workload))
    if (revisionKind === undefined) return []
    const labelSelector = printLabelSelector(selectorAt(workload, 'spec', 'selector') ?? [])
    const items = itemsOf(
      model.sources.readKind(revisionKind.group, revisionKind.kind, {
        namespace: namespaceOf(workload),
        labelSelector,
      }),
    )
    const revisions = readRevisions(workload, items)
    const current = revisions.find(({ isCurrent }) => isCurrent)
    if (current === undefined) return []
    const isReady = ({ name }: WorkloadRevision): boolean =>
      (numberAt(
        items.find(item => item.metadata.name === name),
        'status',
        'readyReplicas',
      ) ?? 0) > 0 ||
      (textAt(workload, 'status', 'currentRevision') === name &&
        (numberAt(workload, 'status', 'readyReplicas') ?? 0) > 0)
    const older = revisions.filter(
      item => item.revision < current.revision && diffTemplates(item.template, current.template).length > 0,
    )
    const previous = older.find(isReady) ?? older[0]
    if (previous === undefined) return []
    const hasWorked = isReady(previous)
    const first = revisions.findLast(({ revision }) => revision > (older[0]?.revision ?? 0)) ?? current
    // After a rollback, the newer revision is the one that was abandoned.
    const isRolledBack = previous.at > first.at
    if (isRolledBack && !hasWorked) return []
    const time = isRolledBack ? (readWrites(workload).at(-1)?.time ?? 0) : first.at
    const delayMs = problem.since - time
    const isSuspect = hasWorked || (delayMs > -clockSkewMs && delayMs < maxDelayMs)
    return {
      workload,
      current,
      previous,
      time,
      hasWorked,
      isSuspect,
      changes: diffTemplates(previous.template, current.template),
    }
  })
}

function diffTemplates(before: Fields, after: Fields): readonly Change[] {
  const normalize = (template: Fields): unknown =>
    withoutValue(withoutValue(template, restartPath), ['metadata', 'creationTimestamp'])
  return listChanges(compare(normalize(before), normalize(after)))
}

export function formatTemplateField({ path }: Change): string {
  return formatPath(path.slice(1))
}

export function describeRegression({ workload, previous, changes, hasWorked }: Regression): string {
  const omitted = changes.length - maxListedChanges
  const list = [
    ...changes.slice(0, maxListedChanges).map(describeChange),
    ...(omitted > 0 ? [pluralize(omitted, 'more field')] : []),
  ].join('; ')
  return hasWorked
    ? `${labelOf(workload)} differs from revision ${previous.revision}, which has ready Pods: ${list}.`
    : `${labelOf(workload)} differs from revision ${previous.revision}: ${list}.`
}

function describeChange(change: Change): string {
  const isPrivate = change.path.some(element => privateFields.includes(element))
  return change.kind === 'changed' && !isPrivate && isScalar(change.before) && isScalar(change.after)
    ? `${formatTemplateField(change)} ${truncate(String(change.before), 120)} → ${truncate(String(change.after), 120)}`
    : `${formatTemplateField(change)} ${change.kind}`
}

export function proposeRollback(
  { workload, current, previous, changes, isSuspect }: Regression,
  { problem }: FixContext,
): readonly Proposal[] {
  const changesImage = changes.some(({ path }) => path.includes('image'))
  // An old image may not work with today's data, which the forecast cannot see.
  if (at(workload, 'spec', 'paused') === true || (changesImage && !isSuspect)) return []
  const { revision, template, images, changeCause } = previous
  const [image = '', otherImage] = images.filter(item => !current.images.includes(item))
  const tag = otherImage === undefined ? /:([\w.-]{1,16})$/.exec(image)?.[1] : undefined
  const isNewTag = tag !== undefined && !current.images.some(item => item.endsWith(`:${tag}`))
  const mayHelp =
    problem.code === 'image'
      ? changes.some(({ path }) => /image|serviceAccount|ontainers(\[[^\]]*\])?$/.test(formatPath(path)))
      : templateCodes.has(problem.code)
  const others = changes
    .filter(({ path }) => path[0] === 'spec' && !path.includes('image'))
    .map(formatTemplateField)
  let after = withValue(workload, podTemplatePath(kindOf(workload)), template)
  // Like kubectl, also restores the revision's change-cause annotation.
  if (workload.kind === 'Deployment' && changeCause !== current.changeCause)
    after = withValue(after, ['metadata', 'annotations', changeCauseAnnotation], changeCause || undefined)
  return [
    {
      label: isNewTag ? `Roll back to ${tag}` : 'Roll back',
      title: `Roll back ${labelOf(workload)} to revision ${revision}`,
      change: toUpdate(workload, after),
      revision,
      ...(changesImage && others.length > 0 && { caveat: `This also reverts ${formatNameList(others, 3)}.` }),
      // If admission rejects the new settings, the old ones were the stricter.
      weakens: !['podSecurity', 'policy'].includes(problem.code) && changes.some(changesSecurity),
      isGuess: !isSuspect || !(mayHelp || namesCause(changes, problem.responsibleObject.name)),
    },
  ]
}

function namesCause(changes: readonly Change[], name: string): boolean {
  return changes.some(
    change => 'after' in change && JSON.stringify(change.after).includes(JSON.stringify(name)),
  )
}

/** Undoing such a change can give the Pods back a privilege. */
function changesSecurity(change: Change): boolean {
  const restored = 'before' in change ? JSON.stringify(change.before) : ''
  return securityFieldPattern.test(formatPath(change.path)) || /"(hostPath"|privileged":true)/.test(restored)
}
