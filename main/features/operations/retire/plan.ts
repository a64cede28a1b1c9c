import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { pluralize, truncate } from '#shared/text/index.ts'
import { replaceIfUnchanged } from '../patches.ts'
import { consequenceIfAny, createConsequence, type Planner, patchRequest, warningIf } from '../requests.ts'
import { operationError } from '../targets.ts'
import { createRetireExecutor, maxRewritesPerSecond } from './execute.ts'
import {
  findOwnershipLoss,
  formatDefaultedFields,
  inspectRewrites,
  lossError,
  maxAdmissionChecks,
  type Rewrite,
} from './losses.ts'
import { migrateOwnership } from './ownership.ts'
import { getManagersOf, listAll, type Retirement, readRetirement } from './versions.ts'

/** The review shows the dry run's diff for this many objects. `inspectRewrites` checks the others. */
const maxDryRuns = 20
const maxListedLosses = 5

/** Plans the rewrite of a CRD's objects, then the changes to `storedVersions` and `served`. */
export const planRetireVersion: Planner<'retireVersion'> = async (ctx, targets, operation) => {
  const { version, allowLoss = false } = operation
  const [crd] = targets.items
  if (crd === undefined || targets.items.length + targets.missing.length > 1)
    throw operationError('Invalid', 'Select one CRD to retire a version.')
  const retirement = readRetirement(ctx, crd, version)
  // The API does not report the version in which an object is stored.
  const outdated = (await listAll(ctx, retirement.storage)).filter(
    ({ object }) => retirement.storedVersions.includes(version) || getManagersOf(object, version).length > 0,
  )
  const inspected = await inspectRewrites(ctx, retirement, outdated)
  const rewrites = inspected.toSorted(
    (a, b) => b.losses.length - a.losses.length || b.denial.length - a.denial.length,
  )
  const requests = rewrites.map((rewrite, index) => buildRewrite(retirement, rewrite, index, allowLoss))
  for (const request of buildCrdChanges(retirement))
    requests.push({ ...request, dependsOn: [...requests.keys()] })
  if (requests.length === 0)
    throw operationError(
      'NothingToDo',
      `Nothing to retire: ${version} is not served, stored or used in managedFields.`,
    )
  const defaulted = formatDefaultedFields(retirement, rewrites)
  const accepted = rewrites.filter(({ losses }) => allowLoss && losses.length > 0)
  const acceptedLosses = new Map(accepted.map(rewrite => [rewrite, rewrite.losses]))
  return {
    title: `Retire ${version} of ${crd.ref.name}`,
    requests,
    consequences: [
      ...describeDenials(rewrites),
      ...describeLosses(rewrites, allowLoss),
      ...warningIf(
        defaulted !== '',
        `The API server adds the defaults of ${retirement.storage.version} to objects that lack ${defaulted}.`,
      ),
      ...describeSteps(retirement, rewrites),
    ],
    confirmation:
      acceptedLosses.size > 0
        ? { text: version, reason: 'Lost data and field ownership cannot be restored by an undo.' }
        : null,
    execute: createRetireExecutor(ctx, retirement, rewrites, acceptedLosses),
  }
}

/** The patch has no content, so it cannot overwrite another client's change or recreate an object. */
function buildRewrite(
  retirement: Retirement,
  rewrite: Rewrite,
  index: number,
  allowLoss: boolean,
): PlannedRequest {
  const { kind, ref, views, losses } = rewrite
  const buildPatch = (object: KubeObject): object => {
    const { entries } = migrateOwnership(retirement, object, views)
    if (entries === null) return {}
    // The API server ignores an empty list. One empty entry clears the field.
    const managedFields = entries.length > 0 ? entries : [{}]
    return { metadata: { resourceVersion: object.metadata.resourceVersion, managedFields } }
  }
  return patchRequest(
    rewrite,
    `rewrite ${formatObjectName(kind, ref)}`,
    'merge',
    buildPatch(rewrite.object),
    {
      refreshBody: live => {
        const unreviewed = findOwnershipLoss(retirement, live, views).filter(loss => !losses.includes(loss))
        if (unreviewed.length > 0) throw lossError(unreviewed)
        return JSON.stringify(buildPatch(live))
      },
      dryRun: index < maxDryRuns ? 'query' : 'none',
      isRewrite: true,
      isAlwaysSent: true,
      undo: 'none',
      noUndoReason: 'An object cannot be stored in its previous version again.',
      ...(allowLoss || losses.length === 0 ? { warnings: losses } : { knownError: lossError(losses).body }),
    },
  )
}

function buildCrdChanges({ crd, version, versions, storedVersions }: Retirement): readonly PlannedRequest[] {
  const preconditions = [
    { op: 'test', path: '/metadata/uid', value: crd.object.metadata.uid },
    { op: 'test', path: '/metadata/generation', value: crd.object.metadata.generation },
  ]
  const requests: PlannedRequest[] = []
  if (storedVersions.includes(version)) {
    const remaining = storedVersions.filter(name => name !== version)
    const patch = [
      ...preconditions,
      ...replaceIfUnchanged(crd.object, ['status', 'storedVersions'], remaining),
    ]
    const options = {
      subresource: 'status',
      undo: 'none',
      noUndoReason: `No object is stored as ${version}.`,
    } as const
    requests.push(patchRequest(crd, `remove ${version} from storedVersions`, 'json', patch, options))
  }
  const index = versions.findIndex(entry => entry.version === version && entry.isServed)
  if (index >= 0) {
    const patch = [...preconditions, { op: 'replace', path: `/spec/versions/${index}/served`, value: false }]
    requests.push(patchRequest(crd, `stop serving ${version}`, 'json', patch))
  }
  return requests
}

function describeDenials(rewrites: readonly Rewrite[]): readonly Consequence[] {
  const denied = rewrites.filter(({ denial }) => denial !== '')
  const text = `The dry run failed for ${pluralize(denied.length, 'object')}. The version stays stored and served until every rewrite succeeds. The first error is: ${denied[0]?.denial}`
  return consequenceIfAny(denied, 'danger', text)
}

function describeLosses(rewrites: readonly Rewrite[], allowLoss: boolean): readonly Consequence[] {
  const lossy = rewrites.filter(({ losses }) => losses.length > 0)
  if (lossy.length === 0) return []
  const count = pluralize(lossy.length, 'object')
  const summary = allowLoss
    ? `${count} may lose data or field ownership.`
    : `The version cannot be retired because ${count} may lose data or field ownership. Fix the causes, or enable “Allow data loss”.`
  const groups = [...Map.groupBy(lossy, ({ losses }) => losses.join(' '))]
  const unlisted = groups.slice(maxListedLosses).flatMap(([, group]) => group)
  return [
    createConsequence('danger', summary),
    ...groups.slice(0, maxListedLosses).map(([text, group]) => createConsequence('danger', text, group)),
    ...consequenceIfAny(
      unlisted,
      'danger',
      'These objects have other losses. See the details of their requests.',
    ),
  ]
}

function describeSteps(
  { version, versions, storage, storedVersions }: Retirement,
  rewrites: readonly Rewrite[],
): readonly Consequence[] {
  const managers = [...new Set(rewrites.flatMap(({ object }) => getManagersOf(object, version)))]
  const isServed = versions.some(entry => entry.version === version && entry.isServed)
  const notes = [
    rewrites.length > 0 &&
      `${pluralize(rewrites.length, 'object')} will be rewritten as ${storage.version}, at most ${maxRewritesPerSecond} per second.`,
    managers.length > 0 &&
      `These field managers used ${version}, and their ownership moves to ${storage.version}: ${truncate(managers.join(', '), 300)}.`,
    storedVersions.includes(version) &&
      `${version} is removed from storedVersions only if every object is rewritten and the CRD does not change.`,
  ]
  return [
    ...warningIf(
      isServed,
      `${version} will no longer be served. Clients and manifests that use it will fail until they use ${storage.version}.`,
    ),
    ...warningIf(
      rewrites.length > maxAdmissionChecks,
      `Only ${pluralize(maxAdmissionChecks, 'rewrite')} had a dry run. The others are checked during the run, and fail if admission denies or changes them.`,
    ),
    ...notes.filter(note => note !== false).map(note => createConsequence('info', note)),
  ]
}
