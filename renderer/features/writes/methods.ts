import type { ComponentProps } from 'react'
import type { Select } from '#renderer/components/ui/index.ts'
import type { ValidationMode } from '#renderer/components/yaml/index.ts'
import type { DraftChoices, WriteMethod } from '#shared/ipc/index.ts'

type Option = ComponentProps<typeof Select>['options'][number]

export type ApplyMethodName = DraftChoices['name']

const objectMethods: readonly Option[] = [
  {
    id: 'apply',
    label: 'server-side apply',
    detail: 'Applies as field manager gatehouse and shows ownership conflicts.',
  },
  { id: 'create', label: 'create', detail: 'Fails if the object already exists.' },
  { id: 'replace', label: 'replace', detail: 'Replaces the whole object, ignoring field ownership.' },
  {
    id: 'overwrite',
    label: 'overwrite',
    detail: 'Creates or replaces. Keeps owners, protections and CA bundles.',
  },
]
const patchMethods: readonly Option[] = [
  {
    id: 'merge',
    label: 'merge patch',
    detail: 'Enter only the fields to change. Use null to remove a field.',
  },
  { id: 'json', label: 'JSON patch', detail: 'Enter a list of RFC 6902 operations.' },
  {
    id: 'strategic',
    label: 'strategic merge patch',
    detail: 'Merges lists by key. Built-in kinds only.',
  },
]

/** Returns whether a write method expects a whole object, a partial object or a patch. */
export function getValidationMode(name: ApplyMethodName, objectExists: boolean): ValidationMode {
  // When editing an existing object, fields missing from the text are removed.
  if (name === 'apply') return objectExists ? 'full' : 'partial'
  return name === 'create' || name === 'replace' || name === 'overwrite' ? 'full' : 'patch'
}

/** Patch methods require an existing object. */
export function getMethodOptions(objectExists: boolean): readonly Option[] {
  return objectExists ? [...objectMethods, ...patchMethods] : objectMethods
}

/**
 * Server-side apply always uses `force`, so that the dry run returns a preview despite ownership conflicts.
 * The review names each conflict, and lets the user keep the live value instead.
 */
export function toWriteMethod(name: ApplyMethodName): WriteMethod {
  if (name === 'apply') return { type: 'apply', manager: 'gatehouse', force: true }
  return name === 'create' || name === 'replace' || name === 'overwrite'
    ? { type: name }
    : { type: 'patch', patchType: name }
}
