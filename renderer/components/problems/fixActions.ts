import { openOperation } from '#renderer/components/panels/operationDialog.ts'
import { openEditor, openReview } from '#renderer/components/panels/review.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Commit } from '#shared/gitops/index.ts'
import type { Consequence, Discovery, FixAction } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, parseApiVersion, textAt, toRef } from '#shared/kube/index.ts'

/** Opens the review or the editor. Nothing is written until the user confirms. @throws AppError */
export async function startFix(
  context: ContextId,
  action: FixAction,
  cautions: readonly Consequence[],
): Promise<void> {
  if (action.type === 'delete')
    return openOperation({ type: 'delete', context, targets: [action.ref], cautions })
  if (action.type === 'edit') return openEditor({ context, ref: action.ref })
  if (action.type === 'patch') {
    const { kind, ref, operations, revision } = action
    const plan =
      revision === undefined
        ? engine.call('writes.planPatch', { context, kind, ref, patch: JSON.stringify(operations) })
        : engine.call('operations.plan', {
            context,
            targets: [ref],
            operation: { type: 'rollBack', revision },
          })
    return openReview(await plan, cautions)
  }
  const text = action.manifest
  const { kind, namespace } = await identify(text)
  const options = { namespace, fieldValidation: 'Strict' } as const
  if (action.needsInput)
    return openEditor({
      context,
      ref: null,
      text,
      title: `New ${kind}`,
      choices: { name: 'create', ...options },
    })
  const method = { type: 'create' } as const
  openReview(
    await engine.call('writes.plan', { context, text, draft: null, method, leave: [], ...options }),
    cautions,
  )
}

/** For the fix of a finding, which is computed without reading the object's manager. */
export async function findCommit(context: ContextId, action: FixAction): Promise<Commit | null> {
  return action.type === 'patch'
    ? engine.call('fixes.commit', { context, ref: action.ref, operations: action.operations })
    : null
}

/** Names the permission that a fix needs and the user lacks. Null unless the API server denied it. */
export async function describeMissingPermission(
  context: ContextId,
  action: FixAction,
  discovery: Discovery | null,
): Promise<string | null> {
  const ref = action.type === 'create' ? await findCollection(action.manifest, discovery) : action.ref
  if (ref === null) return null
  const { namespace, name } = ref
  const { group, resource } = ref.resource
  const verbs = action.type === 'edit' ? ['patch', 'update'] : [action.type]
  const checks = verbs.map(verb => ({ verb, group, resource, subresource: '', namespace, name }))
  const results = await engine.call('tables.access', { context, checks })
  if (results.some(isAllowed => isAllowed !== false)) return null
  return `You do not have permission to ${verbs[0]} ${resource} in ${namespace || 'this cluster'}. Send this fix to your platform team.`
}

async function findCollection(manifest: string, discovery: Discovery | null): Promise<ObjectRef | null> {
  const { group, kind, namespace } = await identify(manifest)
  const info = discovery?.resources.find(item => item.group === group && item.kind === kind)
  return info === undefined ? null : toRef(info, namespace, '')
}

async function identify(manifest: string): Promise<Record<'group' | 'kind' | 'namespace', string>> {
  // The parser is too large to load with Overview.
  const { parseDocument } = await import('yaml')
  const object: unknown = parseDocument(manifest).toJS()
  const { group } = parseApiVersion(textAt(object, 'apiVersion'))
  return { group, kind: textAt(object, 'kind'), namespace: textAt(object, 'metadata', 'namespace') }
}
