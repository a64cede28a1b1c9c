/** Turns a proposal into a write, and into the equivalent kubectl command. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { type Argument, type CommandTarget, formatClusterCommand } from '#shared/commands/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import type { FixAction } from '#shared/ipc/index.ts'
import { kindOf, namespaceOf } from '#shared/kinds/index.ts'
import { toRef } from '#shared/kube/index.ts'
import { createGuardedPatch } from './guardedPatch.ts'
import type { Proposal } from './rules/proposal.ts'

export function toAction(
  api: ApiClient,
  { change: { before, after }, needsInput = false, revision }: Proposal,
): FixAction | null {
  if (before === null) return { type: 'create', manifest: printYaml(after), needsInput }
  const { group, kind } = kindOf(before)
  const info = api.findKind(group, kind)
  if (info === null) return null
  const ref = toRef(info, namespaceOf(before), before.metadata.name)
  if (needsInput) return { type: 'edit', kind, ref }
  return after === null
    ? { type: 'delete', kind, ref }
    : { type: 'patch', kind, ref, revision, operations: createGuardedPatch(before, after) }
}

export function formatFixCommand(action: FixAction, target: CommandTarget | null): string {
  if (action.type === 'create') return ''
  const {
    resource: { resource, group },
    namespace,
    name,
  } = action.ref
  const object: readonly Argument[] = [
    { positional: `${resource}${group && `.${group}`}/${name}` },
    ...(namespace === '' ? [] : ['-n', namespace]),
  ]
  const flags = action.type === 'patch' ? ['--type=json', '-p', JSON.stringify(action.operations)] : []
  const revision = action.type === 'patch' ? action.revision : undefined
  const args =
    revision === undefined
      ? [action.type, ...object, ...flags]
      : ['rollout', 'undo', ...object, `--to-revision=${revision}`]
  return formatClusterCommand('kubectl', args, target) ?? ''
}
