/** Enforce and Add exception. `shared/policy/rollout` builds the change, which becomes a plan or a YAML file. */

import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { appFieldManager, formatObjectName } from '#main/features/writes/plan/request.ts'
import { buildUpdate } from '#main/features/writes/plan/update.ts'
import { toPortableManifest } from '#main/features/writes/text/portable.ts'
import type { PlannedRequest, Writes } from '#main/features/writes/types.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { printYaml, unknownSchema } from '#shared/diff/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf, RolloutRequest } from '#shared/ipc/index.ts'
import { identityOf, type KubeObject, parseApiVersion, withoutManagedFields } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { AuditDependencies } from '../audit/handlers.ts'
import { buildChange, type TitledChange } from './change.ts'
import { checkManagers } from './gitops.ts'
import { readLoaded } from './read.ts'
import { checkReadiness } from './readiness.ts'

export function createRolloutHandlers(deps: AuditDependencies, writes: Writes): HandlersOf<'rollout'> {
  const build = async (request: RolloutRequest, signal: AbortSignal): Promise<TitledChange> => {
    const result = await readLoaded(deps, { ...request, signal }, cluster => buildChange(request, cluster))
    if (result.changes.length === 0) throw appError('invalid', 'The policy already has this setting.')
    return result
  }
  return {
    'rollout.readiness': (target, signal) => checkReadiness(deps, target, signal),
    'rollout.check': async (request, signal) => {
      const change = await build(request, signal)
      const snapshotWarning =
        deps.isSnapshot(request.context) &&
        'A snapshot may be incomplete or outdated. Save the change, and compare it with the cluster.'
      const { reverts, commits } = await checkManagers(deps.contexts.get(request.context), change, signal)
      const warnings = [...change.warnings, ...reverts, snapshotWarning].flatMap(text => text || [])
      return { warnings, hasCommits: commits.length > 0 }
    },
    'rollout.commits': async (request, signal) => {
      const change = await build(requireReason(request), signal)
      const { commits, omitted } = await checkManagers(deps.contexts.get(request.context), change, signal)
      return { commits, omitted }
    },
    'rollout.plan': async (request, signal) => {
      const { title, changes, warnings } = await build(requireReason(request), signal)
      const api = deps.contexts.get(request.context)
      // A later step can remove enforcement that an earlier step replaces.
      const requests = changes.map((change, index) => ({
        ...toRequest(api, change),
        dependsOn: index === 0 || change.after?.kind === 'Namespace' ? [] : [index - 1],
      }))
      const consequences = warnings.map(text => ({ severity: 'warning', text, refs: [], total: 0 }) as const)
      return writes.plan(request.context, { title, requests, consequences }, signal)
    },
    'rollout.save': async ({ folder, ...request }, signal) => {
      const content = (await build(requireReason(request), signal)).changes.map(toYaml).join('')
      return { path: await writeNewFile({ folder, name: 'policy.yaml', content, description: 'The change' }) }
    },
  }
}

function requireReason(request: RolloutRequest): RolloutRequest {
  if (request.change.type !== 'exempt' || request.change.reason.trim() !== '') return request
  throw appError('invalid', 'Enter a reason for the exception.')
}

const labelOf = (object: KubeObject): string => formatObjectName(object.kind, identityOf(object))

/** A deletion becomes a comment, because a manifest cannot express it. */
function toYaml({ before, after }: ObjectChange): string {
  if (after !== null) return `---\n${printYaml(toPortableManifest(after))}`
  return `# After applying this file, delete ${labelOf(before as KubeObject)}.\n`
}

function toRequest(api: ApiClient, { before, after }: ObjectChange): PlannedRequest {
  const object = (after ?? before) as KubeObject
  const { group, version } = parseApiVersion(object.apiVersion)
  const resource = { group, version, resource: api.findKind(group, object.kind)?.resource ?? '' }
  const { namespace, name } = identityOf(object)
  const path = resourcePath(resource, before === null ? { namespace } : { namespace, name })
  const base = { ref: { resource, namespace, name }, kind: object.kind, path, dryRun: 'query' } as const
  if (after === null) return { ...base, title: `delete ${labelOf(object)}`, method: 'DELETE' }
  const query = { fieldManager: appFieldManager, fieldValidation: 'Strict' }
  const write = { ...base, query, contentType: 'application/json', body: JSON.stringify(after) }
  if (before === null) return { ...write, title: `create ${labelOf(object)}`, method: 'POST' }
  const update = buildUpdate(withoutManagedFields(after), before, unknownSchema)
  return { ...write, ...update, title: `update ${labelOf(object)}`, method: 'PUT' }
}
