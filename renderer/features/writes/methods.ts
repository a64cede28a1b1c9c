import type { ComponentProps } from 'react'
import type { Select } from '#renderer/components/ui/index.ts'
import type { TextForm } from '#renderer/components/yaml/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { DraftChoices, WriteMethod } from '#shared/ipc/index.ts'

type Option = ComponentProps<typeof Select>['options'][number]

export type MethodName = DraftChoices['name']

const whole: readonly Option[] = [
  {
    id: 'apply',
    label: 'server-side apply',
    detail: 'Applies as field manager gatehouse and shows ownership conflicts.',
  },
  { id: 'create', label: 'create', detail: 'Fails if the object already exists.' },
  { id: 'replace', label: 'replace', detail: 'Replaces the whole object, ignoring field ownership.' },
]
const patches: readonly Option[] = [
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

/** What a text has to be that is sent so. */
export function formOf(name: MethodName, hasObject: boolean): TextForm {
  // What the text of an opened object lacks is removed from it.
  if (name === 'apply') return hasObject ? 'whole' : 'partial'
  return name === 'create' || name === 'replace' ? 'whole' : 'patch'
}

/** Patches are of one object. */
export function methodOptions(hasObject: boolean): readonly Option[] {
  return hasObject ? [...whole, ...patches] : whole
}

/** An apply is planned as if it took what others manage, so that its result can be shown; it is reviewed once that is decided. */
export function methodOf(name: MethodName): WriteMethod {
  switch (name) {
    case 'apply':
      return { type: 'apply', manager: 'gatehouse', force: true }
    case 'create':
    case 'replace':
      return { type: name }
    case 'json':
    case 'merge':
    case 'strategic':
      return { type: 'patch', form: name }
    default:
      return assertNever(name)
  }
}
