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
  const { names, incompleteContexts } = useNamespaces(contexts)
  const [primaryContext = ''] = contexts
  const select = (namespaces: readonly string[]) => {
    const unlisted = namespaces.filter(namespace => !names.includes(namespace))
    if (unlisted.length > 0) saveNamespaces(primaryContext, unlisted)
    onChange(namespaces)
  }
  const getContextLabel = useContextLabels()
  return (
    <MultiSelect
      label="Namespaces"
      placeholder="all"
      options={names.map(name => ({ id: name, label: name }))}
      selected={selected}
      onChange={select}
      allowsCustomValue
      note={
        incompleteContexts.length > 0
          ? formatPermissionNote(contexts.length, incompleteContexts.map(getContextLabel))
          : undefined
      }
    />
  )
}

function formatPermissionNote(contextCount: number, deniedContexts: readonly string[]): string {
  const scope = contextCount === 1 ? 'this cluster' : deniedContexts.join(', ')
  return `No permission to list namespaces in ${scope}. Showing namespaces from the kubeconfig and settings. Enter a name to add another namespace.`
}

function saveNamespaces(context: ContextId, namespaces: readonly string[]): void {
  const settings = currentSettings()
  if (settings === null) return
  const saved = ownValue(settings.namespaces, context) ?? []
  const merged = [...new Set([...saved, ...namespaces])]
  if (merged.length > saved.length)
    void changeSettings({ namespaces: { ...settings.namespaces, [context]: merged } })
}
