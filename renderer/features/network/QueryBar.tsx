import { type ReactNode, useMemo } from 'react'
import { createObject } from '#renderer/components/panels/create.ts'
import { Button, type SearchOption, SearchSelect, TextField } from '#renderer/components/ui/index.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { NetworkParams } from '#renderer/routing/index.ts'
import type { NetworkResult } from '#shared/ipc/index.ts'
import { type ContextId, namespacedName } from '#shared/kube/index.ts'
import { type NetworkRef, refId } from '#shared/network/refs.ts'
import styles from './Network.module.css'

export interface NetworkTabProps {
  readonly result: NetworkResult
  readonly onChange: (changes: Partial<NetworkParams>) => void
}

export function toSearchOptions(refs: readonly NetworkRef[]): readonly SearchOption[] {
  return refs.map(ref => ({
    id: refId(ref),
    label: namespacedName(ref),
    detail: ref.kind,
    aliases: [ref.name],
  }))
}

/** Labels Services with their kind, because they often share a name with their workload. */
function describeTarget(
  options: readonly SearchOption[],
  id: string,
): Pick<SearchOption, 'label' | 'detail'> {
  const { label = id, detail } = options.find(option => option.id === id) ?? {}
  return detail === 'Service' ? { label, detail } : { label }
}

const policyKind = { group: 'networking.k8s.io', version: 'v1', kind: 'NetworkPolicy', namespaced: true }

export function QueryBar({
  context,
  params,
  result,
  onChange,
}: NetworkTabProps & { readonly context: ContextId; readonly params: NetworkParams }): ReactNode {
  const isSnapshot = useContextEntry(context)?.origin === 'snapshot'
  const { from, to, port } = params
  const sources = useMemo(() => toSearchOptions(result.workloads), [result.workloads])
  const targets = useMemo(() => [...sources, ...toSearchOptions(result.services)], [sources, result.services])
  return (
    <div className={viewStyles.toolbar}>
      <SearchSelect
        label="From:"
        options={sources}
        value={from}
        onChange={id => onChange({ from: id })}
        placeholder="workload or address"
        allowsCustomValue
      />
      <SearchSelect
        label="To:"
        options={targets}
        value={to}
        onChange={id => onChange({ to: id })}
        describeValue={id => describeTarget(targets, id)}
        placeholder="workload, Service or address"
        allowsCustomValue
      />
      <div className={styles.port}>
        <TextField
          label="Port"
          isLabelHidden
          placeholder="Any port, 443 or 53/UDP"
          value={port}
          onChange={text => onChange({ port: text.slice(0, 20) })}
        />
      </div>
      {(from !== '' || to !== '') && (
        <>
          <Button variant="quiet" onPress={() => onChange({ from: to, to: from })}>
            Swap
          </Button>
          <Button variant="quiet" onPress={() => onChange({ from: '', to: '', port: '' })}>
            Clear
          </Button>
        </>
      )}
      <span className={viewStyles.gap} />
      {!isSnapshot && <Button onPress={() => createObject(context, policyKind)}>Create policy</Button>}
    </div>
  )
}
