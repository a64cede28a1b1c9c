import type { UpgradeIssue } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { type KubeObject, objectsAt, parseApiVersion, stringOf } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { hasField, splitSchemaPath } from './fieldUse.ts'
import type { Removals } from './removals.ts'

export interface ManagerUse {
  readonly manager: string
  readonly type: 'removed version' | 'unserved version' | 'removed field' | 'removed subresource'
  /** The version, the subresource or the field's path. */
  readonly name: string
}

export function* findManagerUses(
  object: KubeObject,
  { versions, fields, subresources, after }: Removals,
): Generator<ManagerUse> {
  for (const entry of objectsAt(object, 'metadata', 'managedFields')) {
    const manager = stringOf(entry.manager)
    const { version } = parseApiVersion(stringOf(entry.apiVersion))
    if (versions.includes(version))
      yield {
        manager,
        type: after.defined.includes(version) ? 'unserved version' : 'removed version',
        name: version,
      }
    for (const name of subresources)
      if (entry.subresource === name) yield { manager, type: 'removed subresource', name }
    for (const field of fields)
      if (field.version === version && hasField(entry.fieldsV1, splitSchemaPath(field.path), 'f:'))
        yield { manager, type: 'removed field', name: field.path }
  }
}

/** Reports each use once, on the first object that has it. */
export function summarizeManagerUses(
  uses: readonly (ManagerUse & { readonly object: LinkedObject })[],
): readonly UpgradeIssue[] {
  const groups = Map.groupBy(uses, ({ manager, type, name }) => `${type} ${name} ${manager}`)
  return [...groups.values()].flatMap(group => {
    if (group[0] === undefined) return []
    const { manager, type, name, object } = group[0]
    const count = new Set(group.map(use => use.object)).size
    const scope = count === 1 ? 'this object' : `this object and ${pluralize(count - 1, 'other')}`
    const reason = `Field manager ${manager} used the ${type} ${name} in ${scope}. Update that client or its manifests.`
    return { code: 'field-manager', object, reason, isBreaking: type !== 'unserved version' }
  })
}
