import type { FieldEffect } from '#shared/apiserver/crd/types.ts'
import type { UpgradeIssue } from '#shared/ipc/index.ts'
import { type KubeObject, objectsAt, parseApiVersion, stringOf } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { hasField, splitSchemaPath } from './fieldUse.ts'
import type { Removals } from './removals.ts'

/** An issue whose reason does not name the object, so that many objects can share it. */
export type ObjectNote = Omit<UpgradeIssue, 'object'>

export function* findManagerUses(
  object: KubeObject,
  { versions, fields, subresources, after }: Removals,
): Generator<ObjectNote> {
  for (const entry of objectsAt(object, 'metadata', 'managedFields')) {
    const toNote = (use: string, isBreaking = true): ObjectNote => ({
      code: 'field-manager',
      reason: `Field manager ${stringOf(entry.manager)} used the ${use}. Update that client or its manifests.`,
      isBreaking,
    })
    const { version } = parseApiVersion(stringOf(entry.apiVersion))
    if (versions.includes(version))
      yield after.defined.includes(version)
        ? toNote(`unserved version ${version}`, false)
        : toNote(`removed version ${version}`)
    for (const name of subresources)
      if (entry.subresource === name) yield toNote(`removed subresource ${name}`)
    for (const field of fields)
      if (field.version === version && hasField(entry.fieldsV1, splitSchemaPath(field.path), 'f:'))
        yield toNote(`removed field ${field.path}`)
  }
}

export function toStatusNote({ path }: FieldEffect): ObjectNote {
  const reason = `The value of ${path.replaceAll(/\[\d+\]/g, '[*]')} becomes invalid, so a controller or a restore cannot write it again.`
  return { code: 'invalid-status', reason, isBreaking: false }
}

/** Reports each reason once, on the first object that has it. */
export function mergeIssues(issues: readonly UpgradeIssue[]): readonly UpgradeIssue[] {
  return [...Map.groupBy(issues, ({ reason }) => reason).values()].flatMap(group => {
    const [first] = group
    if (first === undefined) return []
    const otherCount = new Set(group.map(({ object }) => object)).size - 1
    const reason = `${first.reason} The same applies to ${pluralize(otherCount, 'other object')}.`
    return otherCount === 0 ? first : { ...first, reason }
  })
}
