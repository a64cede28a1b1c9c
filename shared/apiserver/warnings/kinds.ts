import { type Field, rootField } from '#shared/apiserver/validation/field.ts'
import { kindInfo } from '#shared/kinds/index.ts'
import { dnsLabelErrors, fieldsOf, isEqual, type JsonObject, stringOf } from '#shared/kube/index.ts'
import { storageWarnings } from './quantities.ts'
import { specWarnings } from './spec.ts'

/** A write that has passed validation. */
export interface PodWarningInput {
  /** `group/Kind`, such as `apps/Deployment` or `/Pod`. */
  readonly kind: string
  readonly object: JsonObject
  /** Null for a create. */
  readonly old: JsonObject | null
  /** The API server's minor version. */
  readonly minor: number
}

/**
 * The kinds whose Pod template the API server warns about, and whether it also checks the object name.
 * Source: kubernetes, WarningsOnCreate and WarningsOnUpdate of each kind in pkg/registry.
 */
const warnsAboutName: Readonly<Record<string, boolean>> = {
  'apps/Deployment': true,
  'apps/ReplicaSet': true,
  'apps/StatefulSet': false,
  'apps/DaemonSet': false,
  'batch/Job': true,
  'batch/CronJob': true,
  '/ReplicationController': true,
  '/PodTemplate': false,
}

/** Returns no warnings unless the kind is Pod or has a Pod template. */
export function podWarnings(input: PodWarningInput): readonly string[] {
  const { kind, object, old, minor } = input
  if (kind === '/Pod' && old === null)
    return [
      ...nameWarnings(object, "this is used in the Pod's hostname"),
      ...specWarnings(rootField(object, null, minor)),
    ]
  const [group = '', kindName = ''] = kind.split('/')
  const path = kindInfo({ group, kind: kindName }).podTemplate
  if (path === undefined || !Object.hasOwn(warnsAboutName, kind)) return []
  return [
    ...(old === null && warnsAboutName[kind]
      ? nameWarnings(object, 'this is used in Pod names and hostnames')
      : []),
    ...(old === null || isNewGeneration(input) ? templateWarnings(input, path) : []),
    ...(old !== null && kind === 'batch/CronJob' ? scheduleWarnings(object) : []),
  ]
}

function nameWarnings({ metadata }: JsonObject, usage: string): readonly string[] {
  const errors = dnsLabelErrors(stringOf(fieldsOf(metadata).name))
  return errors.length === 0
    ? []
    : [
        `metadata.name: ${usage}, which can result in surprising behavior; a DNS label is recommended: [${errors.join(' ')}]`,
      ]
}

function* templateWarnings({ kind, object, old, minor }: PodWarningInput, path: readonly string[]) {
  // On a ReplicationController update, the API server checks the old template.
  const source = kind === '/ReplicationController' && old !== null ? old : object
  const template = rootField(source, null, minor).get(path.join('.'))
  if (kind.startsWith('batch/')) yield* jobWarnings(template.parent)
  yield* specWarnings(template)
  // The API server omits `.spec` from a claim's path on creates, and capitalizes it on updates.
  for (const claim of template.parent.get('volumeClaimTemplates').items)
    yield* storageWarnings(claim.get('spec').withPath(old === null ? claim.path : `${claim.path}.Spec`))
}

/** The generation increases when the spec changes, and for a Deployment also when its annotations change. */
function isNewGeneration({ kind, object, old }: PodWarningInput): boolean {
  const annotationsOf = (value: JsonObject | null): unknown =>
    fieldsOf(fieldsOf(value).metadata).annotations ?? {}
  const field = kind === '/PodTemplate' ? 'template' : 'spec'
  if (!isEqual(object[field] ?? null, old?.[field] ?? null)) return true
  return kind === 'apps/Deployment' && !isEqual(annotationsOf(object), annotationsOf(old))
}

const completionsSoftLimit = 100_000
const parallelismSoftLimit = 10_000

function* jobWarnings(spec: Field): Generator<string> {
  const isLarge =
    spec.get('completions').number > completionsSoftLimit &&
    spec.get('parallelism').number > parallelismSoftLimit
  if (isLarge && spec.get('completionMode').is('Indexed'))
    yield `${spec.path}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail`
}

function scheduleWarnings({ spec }: JsonObject): readonly string[] {
  return stringOf(fieldsOf(spec).schedule).includes('TZ')
    ? [
        'cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details',
      ]
    : []
}
