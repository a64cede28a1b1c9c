import { MultiSelect } from '#renderer/components/ui/index.ts'
import {
  changeSettings,
  currentSettings,
  useContextLabels,
  useNamespaces,
} from '#renderer/platform/live/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'

export interface NamespaceSelectProps {
  /** All of the list's contexts, with the primary context first. */
  readonly contexts: readonly ContextId[]
  readonly selected: readonly string[]
  readonly onChange: (namespaces: readonly string[]) => void
}

/** A namespace multi-select. It accepts typed names, for users who cannot list namespaces. */
export function NamespaceSelect({ contexts, selected, onChange }: NamespaceSelectProps) {
  const { names, incomplete } = useNamespaces(contexts)
  const [home = ''] = contexts
  const choose = (namespaces: readonly string[]) => {
    const others = namespaces.filter(namespace => !names.includes(namespace))
    if (others.length > 0) remember(home, others)
    onChange(namespaces)
  }
  const nameOf = useContextLabels()
  return (
    <MultiSelect
      label="Namespaces"
      noneText="all"
      options={names.map(name => ({ id: name, label: name }))}
      selected={selected}
      onChange={choose}
      allowsOthers
      note={incomplete.length > 0 ? incompleteText(contexts.length, incomplete.map(nameOf)) : undefined}
    />
  )
}

function incompleteText(contexts: number, incomplete: readonly string[]): string {
  const whose = contexts === 1 ? 'this cluster' : incomplete.join(', ')
  return `No permission to list namespaces in ${whose}. Showing namespaces from the kubeconfig and settings. Enter a name to add another namespace.`
}

function remember(context: ContextId, namespaces: readonly string[]): void {
  const settings = currentSettings()
  if (settings === null) return
  const known = ownValue(settings.namespaces, context) ?? []
  const merged = [...new Set([...known, ...namespaces])]
  if (merged.length > known.length)
    void changeSettings({ namespaces: { ...settings.namespaces, [context]: merged } })
}
