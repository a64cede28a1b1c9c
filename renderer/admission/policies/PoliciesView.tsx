import { useMemo, useState } from 'react'
import type { PolicyInventory } from '../../../shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '../../../shared/kube/index.ts'
import { useContextEntry, useStream } from '../../live/index.ts'
import { createObject } from '../../panels/index.ts'
import { addressOf, navigate } from '../../routing/index.ts'
import { Button, Chip, EmptyState, MeaningMark, Select, SplitPane } from '../../ui/index.ts'
import { FilterText } from '../parts/FilterText.tsx'
import { SourceBanners, WholeState } from '../parts/SourceBanners.tsx'
import styles from '../parts/View.module.css'
import { BindingDetail, TargetDetail } from './BindingDetail.tsx'
import {
  bindingCard,
  type CardId,
  countsOf,
  type Graph,
  graphOf,
  noFilter,
  type PolicyFilter,
  policyCard,
  targetCard,
} from './graph.ts'
import { PolicyColumns } from './PolicyColumns.tsx'
import { PolicyTabs } from './PolicyTabs.tsx'

/** Policies, their bindings, parameters and reach of a context, joined by lines and live. */
export function PoliciesView({ context }: { readonly context: ContextId }) {
  const { value, error } = useStream('admission.policies', { context })
  if (value === null) {
    return error === null ? (
      <EmptyState title="Loading policies…" />
    ) : (
      <EmptyState
        meaning="bad"
        title="Could not load policies"
        detail={error.message}
        causes={error.causes}
      />
    )
  }
  // An empty view says by itself what it lacks.
  const isEmpty = value.policies.length + value.bindings.length === 0
  return (
    <div className={styles.view}>
      {isEmpty ? (
        <WholeState
          sources={value.sources}
          plural="policies"
          meaning="This cluster has no admission policies or bindings."
          actions={<CreateButton context={context} />}
        />
      ) : (
        <>
          <SourceBanners sources={value.sources} error={error} />
          <PolicyBody context={context} inventory={value} />
        </>
      )}
    </div>
  )
}

function PolicyBody({
  context,
  inventory,
}: {
  readonly context: ContextId
  readonly inventory: PolicyInventory
}) {
  const [filter, setFilter] = useState(noFilter)
  const [chosen, setChosen] = useState<CardId | null>(null)
  const graph = useMemo(() => graphOf(inventory, filter), [inventory, filter])
  const cards = graph.columns.flat()
  const selected = cards.find(card => card === chosen) ?? cards[0] ?? null
  const open = (card: CardId) => {
    const ref = refOf(graph, card)
    if (ref !== null) navigate(addressOf.object(context, ref))
  }
  return (
    <>
      <PolicyToolbar context={context} inventory={inventory} filter={filter} onChange={setFilter} />
      {cards.length === 0 ? (
        <EmptyState
          title="No policies match the filter"
          actions={<Button onPress={() => setFilter(noFilter)}>Show all</Button>}
        />
      ) : (
        <SplitPane
          direction="rows"
          label="Resize details pane"
          share={38}
          first={<PolicyColumns graph={graph} selected={selected} onSelect={setChosen} onOpen={open} />}
          second={<Detail context={context} graph={graph} inventory={inventory} selected={selected} />}
        />
      )}
    </>
  )
}

const policyKind = {
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicy',
  namespaced: false,
}

function CreateButton({ context }: { readonly context: ContextId }) {
  if (useContextEntry(context)?.origin === 'snapshot') return null
  return <Button onPress={() => createObject(context, policyKind)}>Create</Button>
}

interface PolicyToolbarProps {
  readonly context: ContextId
  readonly inventory: PolicyInventory
  readonly filter: PolicyFilter
  readonly onChange: (filter: PolicyFilter) => void
}

function PolicyToolbar({ context, inventory, filter, onChange }: PolicyToolbarProps) {
  const counts = countsOf(inventory)
  const isKnown = inventory.sources.every(({ state }) => state === 'live' || state === 'notServed')
  const isWhole = isKnown && counts.broken + counts.warned === 0
  const namespaces = (inventory.namespaces ?? []).map(name => ({ id: name, label: name }))
  const toggle = (only: PolicyFilter['only']) =>
    onChange({ ...filter, only: filter.only === only ? 'all' : only })
  return (
    <div className={styles.toolbar}>
      <FilterText
        label="Filter policies"
        value={filter.text}
        onChange={text => onChange({ ...filter, text })}
      />
      {inventory.namespaces !== null && (
        <Select
          label="Namespace:"
          options={[{ id: '', label: 'all' }, ...namespaces]}
          value={filter.namespace}
          onChange={namespace => onChange({ ...filter, namespace })}
        />
      )}
      {counts.broken > 0 && (
        <Button look="quiet" isPressed={filter.only === 'broken'} onPress={() => toggle('broken')}>
          <Chip meaning="bad">{counts.broken} broken</Chip>
        </Button>
      )}
      {counts.notBound > 0 && (
        <Button look="quiet" isPressed={filter.only === 'notBound'} onPress={() => toggle('notBound')}>
          <Chip meaning="warning">{counts.notBound} not bound</Chip>
        </Button>
      )}
      {isWhole && (
        <span className={styles.hint}>
          <MeaningMark meaning="good" /> No binding problems
        </span>
      )}
      <span className={styles.gap} />
      <CreateButton context={context} />
    </div>
  )
}

interface DetailProps {
  readonly context: ContextId
  readonly graph: Graph
  readonly inventory: PolicyInventory
  readonly selected: CardId | null
}

function Detail({ context, graph, inventory, selected }: DetailProps) {
  const policy = graph.policies.cards.find(entry => policyCard(entry) === selected)
  if (policy !== undefined) return <PolicyTabs context={context} entry={policy} inventory={inventory} />
  const binding = graph.bindings.cards.find(entry => bindingCard(entry) === selected)
  if (binding !== undefined) return <BindingDetail context={context} entry={binding} inventory={inventory} />
  const target = graph.targets.cards.find(entry => targetCard(entry) === selected)
  return target === undefined ? null : <TargetDetail context={context} entry={target} />
}

function refOf(graph: Graph, card: CardId): ObjectRef | null {
  const entry =
    graph.policies.cards.find(each => policyCard(each) === card) ??
    graph.bindings.cards.find(each => bindingCard(each) === card)
  if (entry !== undefined) return entry.ref
  const target = graph.targets.cards.find(each => targetCard(each) === card)
  return target?.type === 'parameter' ? (target.refs[0] ?? null) : null
}
