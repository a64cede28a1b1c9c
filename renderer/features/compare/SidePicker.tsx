import { useState } from 'react'
import { Button, ContextName, SearchSelect, Select } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { YamlEditor } from '#renderer/components/yaml/index.ts'
import { useDiscovery, useOpenContexts, useStream } from '#renderer/platform/live/index.ts'
import type { ComparedObject } from '#renderer/routing/index.ts'
import {
  type ContextId,
  type Resource,
  type ResourceInfo,
  resourceKey,
  toResource,
} from '#shared/kube/index.ts'
import { decodeText } from '#shared/manifest/encoding.ts'
import styles from './Compare.module.css'
import type { ComparisonSide } from './useSide.ts'

export interface SidePickerProps {
  readonly label: string
  /** The view's context. */
  readonly context: ContextId
  readonly side: ComparisonSide
  /** The other side, which provides the default kind and name. */
  readonly other: ComparedObject
  readonly onChange: (side: ComparedObject) => void
}

const sourceOptions = [
  { id: 'object', label: 'Live object' },
  { id: 'text', label: 'YAML or file' },
] as const

/** Selects one side of a comparison: a live object, one of its revisions, or YAML text. */
export function SidePicker(props: SidePickerProps) {
  const { label, side } = props
  const changeObject = (next: ComparedObject) => {
    // Reset the revision, because it belongs to the previous object.
    side.select('')
    props.onChange(next)
  }
  return (
    <fieldset className="spaced-column plain-fieldset" aria-label={label}>
      <div className="wrapping-row">
        <Select
          label={label}
          options={sourceOptions}
          value={side.text === null ? 'object' : 'text'}
          onChange={id => side.setText(id === 'text' ? '' : null)}
        />
        {side.text === null && <ObjectPicker {...props} onChange={changeObject} />}
        {side.text !== null && <FileButton onText={side.setText} />}
        {side.choices.length > 1 && (
          <Select
            label={side.text === null ? 'Revision' : 'Object'}
            options={side.choices}
            value={side.choices.some(({ id }) => id === side.selectedId) ? side.selectedId : ''}
            onChange={side.select}
          />
        )}
      </div>
      {side.text !== null && (
        <div className={styles.text}>
          <YamlEditor
            label={`${label} YAML`}
            text={side.text}
            onChange={side.setText}
            placeholder="Paste YAML or JSON"
          />
        </div>
      )}
    </fieldset>
  )
}

function ObjectPicker({ context, side, other, onChange }: SidePickerProps) {
  const defaultResource = side.ref?.resource ?? other.ref?.resource ?? null
  const [pendingResource, setPendingResource] = useState<Resource | null>(null)
  const selectedResource = pendingResource ?? defaultResource
  const contextOverride = side.context === context ? '' : side.context
  const selectContext = (target: ContextId) => {
    // Keep the object selected, because users usually compare the same object across contexts.
    onChange({ context: target === context ? '' : target, ref: side.ref ?? other.ref })
  }
  return (
    <>
      <ContextPicker value={side.context} onChange={selectContext} />
      <KindPicker context={side.context} value={selectedResource} onChange={setPendingResource} />
      <NamePicker
        key={selectedResource === null ? '' : selectedResource.resource}
        context={side.context}
        resource={selectedResource}
        value={side.ref === null ? '' : nameId(side.ref.namespace, side.ref.name)}
        onChange={(namespace, name) => {
          if (selectedResource !== null)
            onChange({ context: contextOverride, ref: { resource: selectedResource, namespace, name } })
          setPendingResource(null)
        }}
      />
    </>
  )
}

interface ContextPickerProps {
  readonly label?: string
  readonly value: ContextId
  readonly onChange: (context: ContextId) => void
}

/** Lists only open contexts, so that selecting one never starts a new connection. */
export function ContextPicker({ label = 'Context', value, onChange }: ContextPickerProps) {
  const options = useOpenContexts().map(entry => ({
    id: entry.id,
    label: entry.label,
    content: <ContextName entry={entry} />,
    aliases: [entry.name.toLowerCase()],
  }))
  return (
    <SearchSelect
      label={label}
      options={options}
      value={value}
      onChange={onChange}
      placeholder="not selected"
      note="Only open contexts are listed. To compare with another context, open it first."
    />
  )
}

export interface KindPickerProps extends ContextProps {
  readonly value: Resource | null
  readonly onChange: (resource: Resource) => void
}

export function KindPicker({ context, value, onChange }: KindPickerProps) {
  const kinds = (useDiscovery(context)?.resources ?? []).filter(isListable)
  return (
    <SearchSelect
      label="Kind"
      options={kinds.map(info => ({
        id: resourceKey(info),
        label: info.kind,
        detail: info.group,
        aliases: [info.resource, ...info.shortNames],
      }))}
      value={value === null ? '' : resourceKey(value)}
      placeholder="not selected"
      onChange={id => {
        const found = kinds.find(info => resourceKey(info) === id)
        if (found !== undefined) onChange(toResource(found))
      }}
    />
  )
}

const isListable = ({ preferred, verbs }: ResourceInfo): boolean => preferred && verbs.includes('list')

interface NamePickerProps extends ContextProps {
  readonly resource: Resource | null
  readonly value: string
  readonly onChange: (namespace: string, name: string) => void
}

/** The number of names listed at a time. Typing filters the list. */
const maxNames = 100

function NamePicker({ context, resource, value, onChange }: NamePickerProps) {
  const [text, setText] = useState('')
  const { value: table } = useStream(
    'tables.view',
    resource === null
      ? null
      : {
          sources: [{ context, resource, namespaces: [] }],
          labelSelector: '',
          fieldSelector: '',
          filter: text.slice(0, 250),
          sort: { column: 'Name', descending: false },
          window: { start: 0, count: maxNames },
        },
  )
  return (
    <SearchSelect
      label="Name"
      options={(table?.rows ?? []).map(({ namespace, name }) => ({
        id: nameId(namespace, name),
        label: name,
        detail: namespace,
        aliases: [text],
      }))}
      value={value}
      placeholder={resource === null ? 'select a kind first' : 'not selected'}
      onInputChange={setText}
      onChange={id => {
        const [namespace = '', ...name] = id.split('|')
        onChange(namespace, name.join('|'))
      }}
    />
  )
}

const nameId = (namespace: string, name: string): string => `${namespace}|${name}`

/** Reads a local file in the renderer. */
function FileButton({ onText }: { readonly onText: (text: string) => void }) {
  const openFile = () => {
    const input = document.createElement('input')
    input.type = 'file'
    input.accept = '.yaml,.yml,.json'
    input.onchange = async () => {
      const [file] = input.files ?? []
      if (file !== undefined) onText(decodeText(new Uint8Array(await file.arrayBuffer())).text)
    }
    input.click()
  }
  return <Button onPress={openFile}>Open file…</Button>
}
