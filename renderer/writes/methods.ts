import type { ComponentProps } from 'react'
import { assertNever } from '../../shared/errors/index.ts'
import type { DraftChoices, WriteMethod } from '../../shared/ipc/index.ts'
import type { Select } from '../ui/index.ts'
import type { TextForm } from '../yaml/index.ts'

type Option = ComponentProps<typeof Select>['options'][number]

export type MethodName = DraftChoices['name']

const whole: readonly Option[] = [
  {
    id: 'apply',
    label: 'server-side apply',
    detail: 'As gatehouse; fields of other managers are asked about.',
  },
  { id: 'create', label: 'create', detail: 'Refused where the object is there already.' },
  { id: 'replace', label: 'replace', detail: 'The whole object as written, whoever manages its fields.' },
]
const patches: readonly Option[] = [
  { id: 'merge', label: 'merge patch', detail: 'The text is the patch; null removes a field.' },
  { id: 'json', label: 'JSON patch', detail: 'The text is a list of operations.' },
  {
    id: 'strategic',
    label: 'strategic merge patch',
    detail: 'Lists are merged by key; built-in kinds only.',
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
