import { SearchSelect, Select } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import type { AdmissionQuery, PlaygroundParams } from '#renderer/routing/index.ts'
import { toResource } from '#shared/kube/index.ts'
import { getExampleRequests } from '../trace/ruleRequests.ts'

export interface InputControlsProps extends ContextProps {
  readonly input: PlaygroundParams
  readonly onInputChange: (patch: Partial<PlaygroundParams>) => void
  readonly onQueryChange: (patch: Partial<AdmissionQuery>) => void
}

const inputTypes = [
  { id: 'expression', label: 'expression' },
  { id: 'policy', label: 'policy' },
] as const

/** Switches between expression and policy input, and imports a policy from the cluster. */
export function InputControls({ context, input, onInputChange, onQueryChange }: InputControlsProps) {
  const discovery = useDiscovery(context)
  const policies = useStream('admission.policies', { context }).value?.policies ?? []
  const importPolicy = (id: string) => {
    const entry = policies.find(policy => policy.id === id)
    onInputChange({ type: 'policy', text: '', from: id })
    const [example] = getExampleRequests(entry?.policy.match.rules ?? [], discovery, 1)
    if (example === undefined) return
    const { operation, info, subresource } = example
    const resource = toResource(info)
    onQueryChange({ operation, resource, subresource, name: '' })
  }
  return (
    <>
      <Select
        label="Input"
        options={inputTypes}
        value={input.type}
        onChange={type => onInputChange({ type, text: '', from: '' })}
      />
      <SearchSelect
        label="Import"
        options={policies.map(({ id, policy }) => ({ id, label: policy.name, detail: policy.flavor }))}
        value={input.from}
        placeholder="from cluster"
        onChange={importPolicy}
      />
    </>
  )
}
