import { useDeferredValue, useMemo, useState } from 'react'
import { useCall, useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { ComparedObject } from '#renderer/routing/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ObjectState } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { expandLists } from '#shared/manifest/lists.ts'
import { parseManifest } from '#shared/manifest/parse.ts'

/** The state of one side of a comparison, with its setters. */
export interface Side {
  readonly context: ContextId
  readonly ref: ObjectRef | null
  /** Null if the side is a cluster object. */
  readonly text: string | null
  readonly setText: (text: string | null) => void
  /** The object's revisions, or the objects in the text. The first has an empty ID. */
  readonly choices: readonly { readonly id: string; readonly label: string }[]
  readonly chosen: string
  readonly choose: (id: string) => void
  readonly object: KubeObject | null
  readonly label: string
  /** An error message if the object could not be loaded. */
  readonly problem: string
  /** True if nothing has been selected or entered yet. */
  readonly isMissing: boolean
  swapWith(other: Side): void
}

/** Pasted text may be sensitive, so it is kept in memory and never put in the URL. */
const texts = new Map<string, string>()

export function useSide(view: ContextId, compared: ComparedObject, name: 'before' | 'after'): Side {
  const { ref } = compared
  const context = compared.context || view
  const [text, keepText] = useState(texts.get(`${view} ${name}`) ?? null)
  const [chosen, choose] = useState('')
  const setText = (next: string | null) => {
    keepText(next)
    if (next === null || text === null) choose('')
    if (next === null) texts.delete(`${view} ${name}`)
    else texts.set(`${view} ${name}`, next)
  }
  const entry = useContextEntry(context)
  const isObject = text === null && ref !== null
  const { value, error } = useStream('objects.watch', isObject ? { context, ref } : null)
  const asked = useCall('objects.revision', isObject && chosen !== '' ? { context, ref, id: chosen } : null)
  const written = useWritten(useDeferredValue(text ?? ''), chosen)
  const found = chosen === '' ? (value?.object ?? null) : asked.value
  const shown = value?.revisions.find(({ id }) => id === chosen)
  const called =
    ref === null
      ? ''
      : `${ref.namespace === '' ? '' : `${ref.namespace}/`}${ref.name} in ${entry?.label ?? context}`
  return {
    ...{ context, ref, text, setText, chosen, choose },
    ...(text !== null
      ? written
      : {
          object: found,
          label: shown === undefined ? called : `${called} · ${shown.label}`,
          problem: problemOf({ value, error: error ?? asked.error }),
          choices: [
            { id: '', label: 'Current' },
            ...(value?.revisions ?? []).slice(1).map(({ id, label }) => ({ id, label })),
          ],
        }),
    isMissing: text === null ? ref === null : text.trim() === '',
    swapWith: other => {
      setText(other.text)
      other.setText(text)
      choose(other.chosen)
      other.choose(chosen)
    },
  }
}

/** Returns the error message for a watched object, or an empty string if it is loaded or loading. */
export function problemOf({
  value,
  error,
}: {
  readonly value: ObjectState | null
  readonly error: AppErrorBody | null
}): string {
  if (value?.status.phase === 'failed') return value.status.error.message
  return error?.message ?? (value?.status.phase === 'deleted' ? 'The object was deleted.' : '')
}

/** Parses the text and returns the selected object, masked if it is a Secret. */
function useWritten(text: string, chosen: string) {
  const { objects, problem } = useMemo(() => objectsOf(text), [text])
  const object = objects[Number(chosen)] ?? objects[0] ?? null
  const isSecret = object?.kind === 'Secret' && object.apiVersion === 'v1'
  const masked = useCall('compare.maskSecret', isSecret ? { secret: object } : null)
  return {
    object: isSecret ? masked.value : object,
    label: object === null ? '' : `${titleOf(object)} (YAML)`,
    problem: masked.error?.message ?? problem,
    choices: objects.map((each, index) => ({ id: index === 0 ? '' : String(index), label: titleOf(each) })),
  }
}

const titleOf = ({ kind, metadata: { name } }: KubeObject): string =>
  typeof name === 'string' ? `${kind} ${name}` : kind

function objectsOf(text: string): { readonly objects: readonly KubeObject[]; readonly problem: string } {
  const { documents, problems } = parseManifest(text)
  const worst = problems.find(({ severity }) => severity === 'error')
  if (worst !== undefined)
    return { objects: [], problem: `Line ${worst.line}, column ${worst.column}: ${worst.message}` }
  const objects = expandLists(documents).map(({ object }) => object)
  return {
    objects,
    problem: objects.length > 0 || text.trim() === '' ? '' : 'No Kubernetes object found in the YAML.',
  }
}
