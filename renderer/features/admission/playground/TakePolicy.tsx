import { SearchSelect, Select } from '#renderer/components/ui/index.ts'
import { useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import type { AdmissionQuestion, ScratchPlace } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { ruleRequests } from '../trace/ruleRequests.ts'

export interface TakePolicyProps {
  readonly context: ContextId
  readonly scratch: ScratchPlace
  readonly onScratch: (part: Partial<ScratchPlace>) => void
  readonly onQuestion: (part: Partial<AdmissionQuestion>) => void
}

const types = [
  { id: 'expression', label: 'expression' },
  { id: 'policy', label: 'policy' },
] as const

/** Switches between expression and policy input, and imports a policy from the cluster. */
export function TakePolicy({ context, scratch, onScratch, onQuestion }: TakePolicyProps) {
  const discovery = useDiscovery(context)
  const policies = useStream('admission.policies', { context }).value?.policies ?? []
  const take = (id: string) => {
    const entry = policies.find(one => one.id === id)
    onScratch({ type: 'policy', text: '', from: id })
    const [first] = ruleRequests(entry?.policy.match.rules ?? [], discovery, 1)
    if (first === undefined) return
    const { operation, info, subresource } = first
    const resource = { group: info.group, version: info.version, resource: info.resource }
    onQuestion({ operation, resource, subresource, name: '' })
  }
  return (
    <>
      <Select
        label="Input"
        options={types}
        value={scratch.type}
        onChange={id => onScratch({ type: id === 'policy' ? 'policy' : 'expression', text: '', from: '' })}
      />
      <SearchSelect
        label="Import"
        options={policies.map(({ id, policy }) => ({ id, label: policy.name, detail: policy.flavour }))}
        value={scratch.from}
        noneText="from cluster"
        onChange={take}
      />
    </>
  )
}
