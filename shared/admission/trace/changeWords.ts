import { namesInWords } from '#shared/admission/model/words.ts'
import { sameJson } from '#shared/apiserver/go/index.ts'
import { type Change, changesOf, compare } from '#shared/diff/index.ts'
import { formatPath, type JsonObject } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'

const named = 3

/** Summarizes a mutation, such as `Adds metadata.labels.team. Changes spec.replicas.` */
export function changeWords(before: JsonObject, after: JsonObject): string {
  const changes = changesOf(compare(before, after)).filter(isDifference)
  if (changes.length === 0) return 'Changes the object.'
  const shown = changes.slice(0, named)
  const parts = (['added', 'changed', 'removed', 'moved'] as const).flatMap(kind => {
    const paths = shown.filter(change => change.kind === kind).map(({ path }) => formatPath(path))
    return paths.length === 0 ? [] : [`${verbs[kind]} ${namesInWords(paths)}.`]
  })
  const more = changes.length - shown.length
  return [...parts, ...(more > 0 ? [`Makes ${counted(more, 'more change')}.`] : [])].join(' ')
}

const verbs: Readonly<Record<Change['kind'], string>> = {
  added: 'Adds',
  changed: 'Changes',
  removed: 'Removes',
  moved: 'Reorders',
}

/** A number and a bigint with the same value are equal. */
const isDifference = (change: Change): boolean =>
  change.kind !== 'changed' || !sameJson(change.before, change.after)
