import { useState } from 'react'
import { SearchSelect, Select } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import type { AdmissionQuery } from '#renderer/routing/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import type { ContextId, ResourceInfo } from '#shared/kube/index.ts'

export interface ObjectSelectProps {
  readonly query: AdmissionQuery
  readonly onChange: (patch: Partial<AdmissionQuery>) => void
}

const sourceOptions = [
  { id: 'text', label: 'YAML' },
  { id: 'stored', label: 'existing' },
] as const

/** Selects the source of the object: a manifest or the cluster. */
export function ObjectSelect({ query, onChange }: ObjectSelectProps) {
  const selectSource = (id: string) => {
    if (id === 'stored') onChange({ object: { type: 'stored' } })
    else onChange({ object: { type: 'text', text: '' }, name: '' })
  }
  const source = query.object.type === 'stored' ? 'stored' : 'text'
  return <Select label="Object" options={sourceOptions} value={source} onChange={selectSource} />
}

export interface NameSelectProps extends ObjectSelectProps {
  readonly context: ContextId
  readonly kind: ResourceInfo | null
  readonly request: TraceQuery | null
}

const maxHits = 60

/** Selects an existing object. Offers matching names, and accepts any other name. */
export function NameSelect({ context, kind, request, query, onChange }: NameSelectProps) {
  const [text, setText] = useState('')
  const namespace = request?.namespace ?? query.namespace
  const params = kind && {
    text: text.slice(0, 253),
    limit: maxHits,
    context,
    namespaces: namespace === '' || !kind.namespaced ? [] : [namespace],
    kind: { group: kind.group, kind: kind.kind },
  }
  const { value } = useStream('search.objects', text.trim().length < 2 ? null : params, {
    updateWith: 'text',
  })
  const names = [...new Set(value?.hits.filter(hit => hit.resource !== null).map(({ name }) => name))]
  return (
    <SearchSelect
      label="Name"
      options={names.map(name => ({ id: name, label: name }))}
      value={query.name}
      placeholder="choose"
      onChange={name => onChange({ name })}
      onInputChange={setText}
      allowsCustomValue
      note={
        namespace === '' ? undefined : `Type at least two characters to search in namespace ${namespace}.`
      }
    />
  )
}
