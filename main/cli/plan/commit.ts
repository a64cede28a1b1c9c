/** Turns the difference between two renderings into the writes that their deployers would make. */

import { createSchemaLookup, type SchemaLookup } from '#main/features/writes/plan/schemas.ts'
import { getMergeSchema } from '#main/features/writes/work/jobs.ts'
import {
  type ChangedObject,
  getApplyMode,
  labelOf,
  type RenderedObject,
  type Rendering,
  type RenderingChanges,
} from '#main/offline/repository/index.ts'
import { predictApply } from '#shared/apiserver/apply/predict.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { at, type KubeObject, toManifestRef, withoutManagedFields } from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import { indexObjects } from '../ci/positions.ts'
import type { SourceAccess } from '../repository/access.ts'
import { fromObjects, toInputObject } from '../repository/checkInput.ts'
import { fromOmission, type NotChecked } from '../repository/coverage.ts'
import { readCurrent } from '../repository/planInput.ts'
import type { OpenedSource } from '../session.ts'
import {
  type ChangeOptions,
  forecastChanges,
  type PlanResult,
  type Rejection,
  type Remark,
} from './forecast.ts'

export interface Commit {
  readonly before: Rendering
  readonly after: Rendering
  readonly changes: RenderingChanges
  /** Changed files that no cluster's build reads. */
  readonly unreadFiles: readonly string[]
  /** Undefined without a cluster or snapshot. */
  readonly access: SourceAccess | undefined
}

/** @param assumed the objects that are only assumed to exist, whose contents are unknown */
export async function forecastCommit(
  source: OpenedSource,
  commit: Commit,
  assumed: readonly KubeObject[],
  options: ChangeOptions,
): Promise<PlanResult> {
  const { after, changes, access } = commit
  const getSchema = createSchemaLookup(source.api)
  const merged = await mapConcurrent(changes.changed, 8, item => mergeWithCurrent(source, item, getSchema))
  const references = await checkReferences(source, commit)
  const omissions = changes.omissions.map(fromOmission)
  const input = fromObjects(merged.map(toInputObject), {
    cluster: after.cluster,
    isRendered: true,
    checkedCount: changes.deleted.length,
    unchangedCount: changes.unchangedCount,
    notChecked: [
      ...omissions.filter(({ code }) => code !== 'buildFailed'),
      ...references.notChecked,
      ...(access?.notChecked ?? []),
      ...commit.unreadFiles
        .filter(
          file => !omissions.some(({ code, position }) => code === 'buildFailed' && position?.file === file),
        )
        .map(describeUnreadFile),
      ...(access === undefined ? findUnknownNamespaces(commit) : []),
      ...changes.existingOmissions
        .map(fromOmission)
        .map(item => ({ ...item, reason: `Unchanged. ${item.reason}`, isNote: true })),
    ],
    skipped: after.skipped,
    assumptions: [
      ...(assumed.length > 0
        ? [
            'The base is deployed and running, and the objects that it uses exist. The cluster has no other policies.',
          ]
        : []),
      ...after.assumptions,
    ],
  })
  const result = await forecastChanges(
    source,
    { input, method: 'overwrite', deleted: changes.deleted.map(({ object }) => object) },
    options,
  )
  const failures = omissions.flatMap(({ code, object, reason, position }) =>
    code === 'buildFailed' ? { object, message: reason, position } : [],
  )
  const assumedLabels = new Set(assumed.map(object => labelOf({ object })))
  const referenceLabels = new Set(changes.missingReferences.map(({ to }) => formatResultObject(to)))
  const { certain = [], uncertain = [] } = Object.groupBy(result.impact.breaks, ({ responsibleObject }) => {
    const label = formatResultObject(responsibleObject)
    if (referenceLabels.has(label) && responsibleObject.group?.endsWith('.fluxcd.io')) return 'reported'
    return assumedLabels.has(label) ? 'uncertain' : 'certain'
  })
  return {
    ...result,
    impact: { ...result.impact, breaks: certain },
    incomplete: [
      ...result.incomplete,
      ...uncertain.map(
        ({ responsibleObject }) =>
          `The change depends on the contents of ${formatResultObject(responsibleObject)}, which is not in the repository.`,
      ),
    ],
    // A commit is what the deployer applies, so nothing reverts it.
    plan: {
      ...result.plan,
      consequences: result.plan.consequences.filter(({ revert }) => revert === undefined),
    },
    rejections: [...failures, ...references.rejections, ...result.rejections],
    remarks: listRemarks(changes),
    locate: indexObjects(after.objects.map(toInputObject)),
  }
}

/**
 * The object after the deployer has applied it. The base shows which fields the commit removes, which managedFields
 * do not with a client-side apply or in a snapshot.
 */
async function mergeWithCurrent(
  source: OpenedSource,
  item: ChangedObject,
  getSchema: SchemaLookup,
): Promise<RenderedObject> {
  const current =
    item.unknown?.scope === 'object' || getApplyMode(item) === 'recreate'
      ? 'absent'
      : await readCurrent(source, item.object)
  if (typeof current === 'string') return item
  const request = {
    schema: getMergeSchema(await getSchema(item.object)),
    manager: 'base',
    now: '',
    force: true,
  }
  const applied = { ...(item.base ?? item).object, apiVersion: item.object.apiVersion }
  const { managedFields = [] } = predictApply({ ...request, live: null, applied }).object.metadata
  const live = { ...current, metadata: { ...current.metadata, managedFields } }
  const {
    metadata: { resourceVersion: _version, ...metadata },
    ...object
  } = withoutManagedFields(predictApply({ ...request, live, applied: item.object }).object)
  return { ...item, object: { ...object, metadata } }
}

async function checkReferences(
  source: OpenedSource,
  { changes, access }: Commit,
): Promise<{ readonly rejections: readonly Rejection[]; readonly notChecked: readonly NotChecked[] }> {
  const toLabels = (items: readonly RenderedObject[]): ReadonlySet<string> =>
    new Set(items.map(({ object }) => labelOf({ object })))
  const deleted = toLabels(changes.deleted)
  const isOffline = source.entry.origin === 'snapshot'
  const rejections: Rejection[] = []
  const notChecked: NotChecked[] = []
  for (const { from, field, to, isUsedByBase } of changes.missingReferences) {
    const label = formatResultObject(to)
    const found = deleted.has(label) ? 'absent' : ((await access?.get(to)) ?? 'unknown')
    if (typeof found !== 'string' || (found === 'unknown' && isUsedByBase)) continue
    const object = toManifestRef(from.object)
    const position = from.locate(field)
    // These kinds are often created outside Git, and a build that failed may be what defines the object.
    const mayExist =
      !isOffline ||
      ['Secret', 'ServiceAccount', 'AppProject'].includes(to.kind) ||
      changes.omissions.some(({ code }) => code === 'buildFailed')
    if (found === 'unknown' && mayExist)
      notChecked.push({
        code: 'unknownValue',
        object,
        position,
        reason: `The ${object.kind} needs ${label}, which the repository does not define.`,
      })
    else
      rejections.push({
        object,
        field,
        position,
        message: `The ${object.kind} needs ${label}, which ${deleted.has(label) ? 'this change deletes' : 'does not exist'}.`,
      })
  }
  return { rejections, notChecked }
}

/** Without a cluster, a namespace that the base does not use may be a mistake, or may exist. */
function findUnknownNamespaces({ before, after, changes }: Commit): readonly NotChecked[] {
  const known = new Set([
    ...['', 'default', 'kube-system', 'flux-system'],
    ...before.objects.map(({ object }) => object.metadata.namespace),
    ...after.objects.flatMap(({ object }) => (object.kind === 'Namespace' ? object.metadata.name : [])),
  ])
  const lastUsers = new Map(changes.changed.map(item => [item.object.metadata.namespace ?? '', item]))
  return [...lastUsers]
    .filter(([name]) => !known.has(name))
    .map(([name, { object, locate }]) => ({
      code: 'unknownValue',
      object: toManifestRef(object),
      position: locate('metadata.namespace'),
      reason: `The ${object.kind} needs Namespace ${name}, which the repository does not define.`,
    }))
}

function describeUnreadFile(file: string): NotChecked {
  return {
    code: 'unknownEffect',
    object: { apiVersion: '', kind: 'File', namespace: '', name: file },
    position: { file, line: 1 },
    reason: 'The file changed, but no kustomization or delivery that Gatehouse could follow reads it.',
  }
}

function listRemarks({ changed, deleted, orphaned }: RenderingChanges): readonly Remark[] {
  const toRemark = (object: KubeObject, code: string, reason: string): Remark => ({
    object: toManifestRef(object),
    code,
    reason,
  })
  const deliveries = new Map([...deleted, ...changed].map(({ deployer }) => [deployer.id, deployer.delivery]))
  return [
    ...deleted.map(item =>
      toRemark(
        item.object,
        'pruned',
        `${labelOf(item)} will be deleted by ${item.deployer.delivery ? item.deployer.id : 'Helm'}.`,
      ),
    ),
    ...orphaned.map(item =>
      toRemark(
        item.object,
        'orphaned',
        `${labelOf(item)} is removed from the repository, but no known delivery prunes it. To forecast its deletion, add --delete.`,
      ),
    ),
    ...[...deliveries].flatMap(([id, object]) =>
      object !== null && at(object, 'spec', 'suspend') === true
        ? toRemark(object, 'suspended', `${id} is suspended, so its changes take effect when it is resumed.`)
        : [],
    ),
  ]
}
