import { useEffect, useMemo, useState } from 'react'
import { findContextEntry, useContextLabels, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { SearchHit, SearchResults } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { PaletteItem } from './palette.ts'
import { joinParts } from './tabTitles.ts'

export interface ObjectSearch {
  /** May contain matches for the previous text until `results` arrives. */
  readonly items: readonly PaletteItem[]
  /** Null until the results for the current text arrive. */
  readonly results: SearchResults | null
  readonly error: string
  readonly getContextName: (context: ContextId) => string
}

const limit = 50
const maxTextLength = 2048

/** Searches the open contexts. Nothing is requested until the user has paused typing for `delayMs`. */
export function useObjectSearch(context: ContextId | null, input: string, delayMs: number): ObjectSearch {
  const text = input.trim().slice(0, maxTextLength)
  const [isStarted, setIsStarted] = useState(false)
  useEffect(() => {
    if (text === '') return
    const timer = setTimeout(() => setIsStarted(true), delayMs)
    return () => clearTimeout(timer)
  }, [text, delayMs])
  const params = { text, limit, context, namespaces: [], kind: null }
  const { value, error } = useStream('search.objects', isStarted ? params : null, { updateWith: 'text' })
  const getContextName = useContextLabels()
  return useMemo(() => {
    const hits = text === '' ? [] : (value?.hits ?? [])
    const results = value?.text === text ? value : null
    const items = hits.map(hit => toObjectItem(hit, hits, getContextName(hit.context)))
    return { items, results, error: error?.message ?? results?.error ?? '', getContextName }
  }, [value, error, text, getContextName])
}

function toObjectItem(hit: SearchHit, hits: readonly SearchHit[], contextName: string): PaletteItem {
  const { context, resource, kind, namespace, name, match } = hit
  const group = resource?.group ?? ''
  const isAmbiguous = hits.some(other => other.kind === kind && (other.resource?.group ?? '') !== group)
  return {
    id: JSON.stringify([context, group, kind, namespace, name]),
    group: 'Objects',
    title: name,
    detail: joinParts(kind, isAmbiguous ? group : '', namespace),
    aliases: [],
    object: { match, contextName },
    tooltip: findContextEntry(context)?.name,
    run: () =>
      navigate(
        resource === null
          ? urlFor.helm(context, namespace, name)
          : urlFor.object(context, { resource, namespace, name }),
      ),
  }
}
