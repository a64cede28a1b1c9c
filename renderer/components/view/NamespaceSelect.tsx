import type { ReactElement, ReactNode } from 'react'
import { MultiSelect } from '#renderer/components/ui/index.ts'
import { currentSettings, useContextLabels, useNamespaces } from '#renderer/platform/live/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import { saveSettings } from './saveSettings.ts'

interface NamespaceSelectProps {
  /** The contexts whose namespaces are offered. The selection is saved for the first. */
  readonly contexts: readonly ContextId[]
  readonly selected: readonly string[]
  readonly onChange?: (namespaces: readonly string[]) => void
  readonly trigger?: ReactElement
}

/** Selects the namespaces of a context. It accepts typed names, for users who cannot list namespaces. */
export function NamespaceSelect({ contexts, selected, onChange, trigger }: NamespaceSelectProps): ReactNode {
  const { names, incompleteContexts } = useNamespaces(contexts)
  const [primaryContext = ''] = contexts
  const getContextLabel = useContextLabels()
  const select = (namespaces: readonly string[]): void => {
    selectNamespaces(primaryContext, namespaces, incompleteContexts.length > 0)
    onChange?.(namespaces)
  }
  return (
    <MultiSelect
      label="Namespaces"
      placeholder="all"
      options={names.map(name => ({ id: name, label: name }))}
      selected={selected}
      onChange={select}
      trigger={trigger}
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
  return `No permission to list namespaces in ${scope}. Enter a name to add a namespace.`
}

/**
 * Saves the namespaces that the views of a context show.
 * @param keepsNames also remembers the names after they are deselected, because they cannot be listed
 */
export function selectNamespaces(context: ContextId, selected: readonly string[], keepsNames: boolean): void {
  const { defaultNamespaces, namespaces } = currentSettings() ?? {}
  const known = [...new Set([...(ownValue(namespaces, context) ?? []), ...selected])]
  saveSettings({
    defaultNamespaces: { ...defaultNamespaces, [context]: [...selected] },
    ...(keepsNames && { namespaces: { ...namespaces, [context]: known } }),
  })
}
