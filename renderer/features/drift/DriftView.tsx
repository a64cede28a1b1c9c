import type { ReactNode } from 'react'
import {
  Banner,
  Button,
  EmptyState,
  MultiSelect,
  SearchSelect,
  Select,
} from '#renderer/components/ui/index.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import {
  useContextLabels,
  useContextList,
  useReadyContexts,
  useSessions,
  useSettings,
} from '#renderer/platform/live/index.ts'
import { type DriftParams, navigate, urlFor } from '#renderer/routing/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { SessionState } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { DriftExport } from './DriftExport.tsx'
import { DriftResult } from './DriftResult.tsx'
import { getChosenContexts } from './driftRows.ts'

interface DriftViewProps {
  readonly params: DriftParams
  readonly onOpen: (contexts: readonly ContextId[]) => void
}

/** The limit of `drift.matrix`. */
const maxContexts = 100

/** Compares the connected contexts among the chosen ones. The others are listed, and are not contacted. */
export function DriftView({ params, onOpen }: DriftViewProps): ReactNode {
  const sessions = useSessions() ?? []
  const readyIds = useReadyContexts()
  const entries = useContextList()?.contexts ?? []
  const groups = useSettings()?.clusterGroups ?? []
  const getLabel = useContextLabels()
  const openIds = sessions.map(({ context }) => context)
  const chosen = getChosenContexts(params, groups, openIds)
  const [reference = '', ...others] = chosen
  const compared = chosen.filter(id => readyIds.includes(id)).slice(0, maxContexts)
  const canCompare = compared[0] === reference && compared.length > 1
  const closed = chosen.filter(id => !openIds.includes(id) && entries.some(entry => entry.id === id))
  const skipped = chosen
    .filter(id => !compared.includes(id) && !closed.includes(id))
    .map(context => ({
      context,
      message: describeSkipped(sessions.find(session => session.context === context)),
    }))
  const update = (change: Partial<DriftParams>): void =>
    navigate(urlFor.drift({ ...params, ...change }), { replace: true })
  const options = entries
    .map(({ id, label, name }) => ({ id, label, aliases: [name.toLowerCase()] }))
    .sort((a, b) => Number(openIds.includes(b.id)) - Number(openIds.includes(a.id)))
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        {groups.length > 0 && (
          <Select
            label="Group"
            options={[{ id: '', label: 'none' }, ...groups.map(({ name }) => ({ id: name, label: name }))]}
            value={groups.some(({ name }) => name === params.group) ? params.group : ''}
            onChange={group => update({ group, reference: '', contexts: [] })}
          />
        )}
        <SearchSelect
          label="Reference"
          placeholder="not selected"
          options={options}
          value={reference}
          onChange={id => update({ reference: id, contexts: params.contexts.length > 0 ? chosen : [] })}
        />
        <MultiSelect
          label="Compare with"
          placeholder="none"
          options={options.filter(({ id }) => id !== reference)}
          selected={others}
          onChange={ids => {
            update({ reference, group: '', contexts: ids.length > 0 ? ids : [reference] })
            onOpen(ids.filter(id => !chosen.includes(id) && !openIds.includes(id)))
          }}
        />
        {canCompare && <DriftExport contexts={chosen.slice(0, maxContexts)} />}
      </div>
      {closed.length > 0 && (
        <Banner tone="unknown" actions={<Button onPress={() => onOpen(closed)}>Open and compare</Button>}>
          {`Not open: ${formatNameList(closed.map(getLabel))}`}
        </Banner>
      )}
      {canCompare ? (
        <DriftResult {...{ params, skipped, closed }} contexts={compared} onChange={update} />
      ) : (
        <EmptyState
          title={chosen.length < 2 ? 'Choose clusters to compare' : 'Not enough clusters are connected'}
          detail="Drift needs a reference and at least one other cluster or snapshot."
          causes={skipped.map(({ context, message }) => `${getLabel(context)}: ${message}`)}
        />
      )}
    </div>
  )
}

function describeSkipped(session: SessionState | undefined): string {
  if (session === undefined) return 'The context is not in any kubeconfig.'
  if (session.phase === 'ready') return `Only ${maxContexts} clusters can be compared at once.`
  return session.reason?.message ?? 'Connecting…'
}
