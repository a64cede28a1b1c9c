import { formatNameList } from '#shared/admission/model/format.ts'
import { type Change, compare, listChanges } from '#shared/diff/index.ts'
import { formatPath, isEqual, type JsonObject } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'

const maxListedChanges = 3

/** Summarizes a mutation, such as `Adds metadata.labels.team. Changes spec.replicas.` */
export function describeMutation(before: JsonObject, after: JsonObject): string {
  const changes = listChanges(compare(before, after)).filter(isDifference)
  if (changes.length === 0) return 'Changes the object.'
  const listedChanges = changes.slice(0, maxListedChanges)
  const parts = (['added', 'changed', 'removed', 'moved'] as const).flatMap(kind => {
    const paths = listedChanges.filter(change => change.kind === kind).map(({ path }) => formatPath(path))
    return paths.length === 0 ? [] : [`${verbs[kind]} ${formatNameList(paths)}.`]
  })
  const remaining = changes.length - listedChanges.length
  return [...parts, ...(remaining > 0 ? [`Makes ${pluralize(remaining, 'more change')}.`] : [])].join(' ')
}

const verbs: Readonly<Record<Change['kind'], string>> = {
  added: 'Adds',
  changed: 'Changes',
  removed: 'Removes',
  moved: 'Reorders',
}

/** A number and a bigint with the same value are equal. */
const isDifference = (change: Change): boolean =>
  change.kind !== 'changed' || !isEqual(change.before, change.after)
