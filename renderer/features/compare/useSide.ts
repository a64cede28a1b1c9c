import { useDeferredValue, useMemo, useState } from 'react'
import { type StreamState, useCall, useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { ComparedObject } from '#renderer/routing/index.ts'
import type { ObjectState } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { expandLists } from '#shared/manifest/lists.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { containsSecretData } from '#shared/secrets/index.ts'

/** The state of one side of a comparison, with its setters. */
export interface ComparisonSide {
  readonly context: ContextId
  readonly ref: ObjectRef | null
  /** The pasted YAML, or null if this side shows a cluster object. */
  readonly text: string | null
  readonly setText: (text: string | null) => void
  /** The selectable revisions, or the objects in the pasted text. The default choice has an empty ID. */
  readonly choices: readonly { readonly id: string; readonly label: string }[]
  readonly selectedId: string
  readonly select: (id: string) => void
  readonly object: KubeObject | null
  readonly label: string
  /** An error message if the object could not be loaded. */
  readonly problem: string
  /** True if nothing has been selected or entered yet. */
  readonly isEmpty: boolean
  swapWith(other: ComparisonSide): void
}

/** Pasted text may be sensitive, so it is kept in memory and never put in the URL. */
const pastedTexts = new Map<string, string>()

export function useSide(
  viewContext: ContextId,
  source: ComparedObject,
  name: 'before' | 'after',
): ComparisonSide {
  const { ref } = source
  const context = source.context || viewContext
  const [text, setTextState] = useState(pastedTexts.get(`${viewContext} ${name}`) ?? null)
  const [selectedId, select] = useState('')
  const setText = (next: string | null) => {
    setTextState(next)
    if (next === null || text === null) select('')
    if (next === null) pastedTexts.delete(`${viewContext} ${name}`)
    else pastedTexts.set(`${viewContext} ${name}`, next)
  }
  const entry = useContextEntry(context)
  const isClusterObject = text === null && ref !== null
  const { value, error } = useStream('objects.watch', isClusterObject ? { context, ref } : null)
  const revisionCall = useCall(
    'objects.revision',
    isClusterObject && selectedId !== '' ? { context, ref, id: selectedId } : null,
  )
  const parsed = useParsedText(useDeferredValue(text ?? ''), selectedId)
  const object = selectedId === '' ? (value?.object ?? null) : revisionCall.value
  const revision = value?.revisions.find(({ id }) => id === selectedId)
  const objectLabel =
    ref === null
      ? ''
      : `${ref.namespace === '' ? '' : `${ref.namespace}/`}${ref.name} in ${entry?.label ?? context}`
  return {
    ...{ context, ref, text, setText, selectedId, select },
    ...(text !== null
      ? parsed
      : {
          object,
          label: revision === undefined ? objectLabel : `${objectLabel} · ${revision.label}`,
          problem: getWatchError({ value, error: error ?? revisionCall.error }),
          choices: [
            { id: '', label: 'Current' },
            ...(value?.revisions ?? []).slice(1).map(({ id, label }) => ({ id, label })),
          ],
        }),
    isEmpty: text === null ? ref === null : text.trim() === '',
    swapWith: other => {
      setText(other.text)
      other.setText(text)
      select(other.selectedId)
      other.select(selectedId)
    },
  }
}

/** Returns the error message for a watched object, or an empty string if it is loaded or loading. */
export function getWatchError({ value, error }: StreamState<ObjectState>): string {
  if (value?.status.phase === 'failed') return value.status.error.message
  return error?.message ?? (value?.status.phase === 'deleted' ? 'The object was deleted.' : '')
}

/** Parses the text and returns the selected object, with its Secret data masked like that of a live object. */
function useParsedText(text: string, selectedId: string) {
  const { objects, problem } = useMemo(() => parseObjects(text), [text])
  const object = objects[Number(selectedId)] ?? objects[0] ?? null
  const hasSecretData = useMemo(() => containsSecretData(object), [object])
  const masked = useCall('compare.maskSecret', object && hasSecretData ? { secret: object } : null)
  return {
    object: hasSecretData ? masked.value : object,
    label: object === null ? '' : `${titleOf(object)} (YAML)`,
    problem: masked.error?.message ?? problem,
    choices: objects.map((item, index) => ({ id: index === 0 ? '' : String(index), label: titleOf(item) })),
  }
}

const titleOf = ({ kind, metadata: { name } }: KubeObject): string =>
  typeof name === 'string' ? `${kind} ${name}` : kind

function parseObjects(text: string): { readonly objects: readonly KubeObject[]; readonly problem: string } {
  const { documents, problems } = parseManifest(text)
  const firstError = problems.find(({ severity }) => severity === 'error')
  if (firstError !== undefined)
    return {
      objects: [],
      problem: `Line ${firstError.line}, column ${firstError.column}: ${firstError.message}`,
    }
  const objects = expandLists(documents).map(({ object }) => object)
  return {
    objects,
    problem: objects.length > 0 || text.trim() === '' ? '' : 'No Kubernetes object found in the YAML.',
  }
}
