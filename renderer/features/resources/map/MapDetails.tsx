import { memo, type ReactNode, useRef } from 'react'
import type { GraphStatus, Point } from '#renderer/components/graph/model.ts'
import { CauseNotice } from '#renderer/components/problems/CauseNotice.tsx'
import {
  Button,
  Chip,
  DropdownButton,
  IconButton,
  type MenuEntry,
  useDelay,
} from '#renderer/components/ui/index.ts'
import type { ContextProps, ObjectProps } from '#renderer/components/view/props.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { LoadStatus, MapGroup, MapNode, WorkloadCard } from '#shared/ipc/index.ts'
import { longRunningWorkloads } from '#shared/kinds/index.ts'
import { isEqual, type ObjectRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ObjectAdmission } from '../ObjectAdmission.tsx'
import { usePermissions } from '../permissions.ts'
import { getStreamActions } from '../streamActions.ts'
import styles from './Map.module.css'
import { groupRelatedNodes } from './relations.ts'
import { getNodeStatus, toGraphStatus } from './status.ts'
import { getGroupSource, itemId, type MapItem } from './toGraph.ts'

interface MapDetailsProps extends ContextProps {
  readonly item: MapItem
  readonly loadStatus: LoadStatus
  /** The actions of the selected group or stack (a node that represents several similar objects). */
  readonly actions: readonly MenuEntry[]
  readonly onMenu: (position: Point) => void
  readonly onSelect: (id: string | null) => void
}

/** The health, cause, relations and actions of the selected node or group. */
export function MapDetails({
  context,
  item,
  loadStatus,
  actions,
  onMenu,
  onSelect,
}: MapDetailsProps): ReactNode {
  const { group, node } = item
  const ref = node?.object?.ref ?? null
  const namespace = node === null ? group.namespace : (node.object?.namespace ?? '')
  const hasAdmission =
    node?.card !== undefined ||
    node?.kind === 'CronJob' ||
    longRunningWorkloads.some(({ kind }) => kind === node?.kind)
  const caption = [node?.kind ?? getGroupSource(group), namespace, node?.detail, node?.sync]
    .filter(Boolean)
    .join(' · ')
  return (
    <section className={styles.details} aria-label="Details">
      <div className={styles.header}>
        <h2 className="truncated view-title">{node?.title ?? group.title}</h2>
        <span className="truncated secondary-text grow">{caption}</span>
        <span className="row">
          {actions.map(({ id, label, run }) => (
            <Button key={id} onPress={run}>
              {label}
            </Button>
          ))}
          {ref !== null && <ObjectButtons context={context} objectRef={ref} onMenu={onMenu} />}
          <IconButton icon="close" label="Close details" onPress={() => onSelect(null)} />
        </span>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be focusable */}
      <div className={styles.content} tabIndex={0}>
        <dl className={styles.facts}>
          {node === null ? (
            <>
              <StatusRow label="Worst health" status={toGraphStatus(group.state, loadStatus)} />
              <DetailRow label="Contains">{pluralize(group.count, 'object')}</DetailRow>
            </>
          ) : (
            <>
              <StatusRow label="Health" status={getNodeStatus(node, loadStatus)} />
              {node.descendantHealth !== null && (
                <StatusRow label="Dependencies" status={toGraphStatus(node.descendantHealth, loadStatus)} />
              )}
              {node.card && !node.card.isExpanded && (
                <CollapsedCardDetails context={context} card={node.card} />
              )}
              <Relations group={group} node={node} onSelect={onSelect} />
            </>
          )}
        </dl>
        <div className={styles.cause}>
          {node?.cause ? <MemoizedCauseNotice context={context} cause={node.cause} /> : node?.health.message}
        </div>
        {hasAdmission && ref !== null && (
          <div className={styles.admission}>
            <DeferredAdmission key={item.id} context={context} objectRef={ref} />
          </div>
        )}
      </div>
    </section>
  )
}

/** Renders after 300 ms, so that evaluating admission does not delay the first paint or arrow keys. */
const DeferredAdmission = memo(function DeferredAdmission(props: ObjectProps): ReactNode {
  return useDelay(300) && <ObjectAdmission {...props} />
}, isEqual)

const MemoizedCauseNotice = memo(CauseNotice, isEqual)

function StatusRow({ label, status }: { readonly label: string; readonly status: GraphStatus }): ReactNode {
  return (
    <DetailRow label={label}>
      <Chip tone={status.tone ?? undefined}>{status.text || 'No status'}</Chip>
    </DetailRow>
  )
}

const maxRelations = 6

interface CollapsedCardDetailsProps extends ContextProps {
  readonly card: WorkloadCard
}

function CollapsedCardDetails({ context, card }: CollapsedCardDetailsProps): ReactNode {
  return (
    <>
      {card.services.length > 0 && (
        <DetailRow label={card.services.length === 1 ? 'Service' : 'Services'}>
          {card.services.map(
            ({ name, ref }) =>
              ref && (
                <a key={name} href={urlFor.object(context, ref)}>
                  {name}
                </a>
              ),
          )}
        </DetailRow>
      )}
      {card.hiddenCount > 0 && <DetailRow label="Folded">{pluralize(card.hiddenCount, 'object')}</DetailRow>}
    </>
  )
}

/** Lists all nodes connected to a node, grouped by relation. */
function Relations(
  props: { readonly group: MapGroup; readonly node: MapNode } & Pick<MapDetailsProps, 'onSelect'>,
) {
  const { group, node, onSelect } = props
  return groupRelatedNodes(group, node).map(([label, relatedNodes]) => (
    <DetailRow key={label} label={label}>
      {relatedNodes.slice(0, maxRelations).map(other => (
        <button
          key={other.id}
          type="button"
          className={styles.link}
          onClick={() => onSelect(itemId(group, other.id))}
        >
          {other.type === 'stack' ? other.title : `${other.kind} ${other.title}`}
        </button>
      ))}
      {relatedNodes.length > maxRelations && `${relatedNodes.length - maxRelations} more`}
    </DetailRow>
  ))
}

function ObjectButtons(
  props: { readonly objectRef: ObjectRef } & Pick<MapDetailsProps, 'context' | 'onMenu'>,
) {
  const { context, objectRef, onMenu } = props
  const entry = useContextEntry(context)
  const logActions = getStreamActions(context, objectRef, entry).filter(({ id }) => id === 'logs')
  const { allows } = usePermissions(context, entry?.origin === 'snapshot' ? null : objectRef, logActions)
  const openTab = (tab?: string) => () => navigate(urlFor.object(context, objectRef, tab))
  const button = useRef<HTMLButtonElement>(null)
  const showMenu = () => {
    const { left = 0, bottom = 0 } = button.current?.getBoundingClientRect() ?? {}
    onMenu({ x: left, y: bottom })
  }
  return (
    <>
      <Button onPress={openTab()}>Open</Button>
      {logActions.filter(allows).map(({ id, label, run }) => (
        <Button key={id} onPress={run}>
          {label}
        </Button>
      ))}
      <Button onPress={openTab('yaml')}>YAML</Button>
      <Button onPress={openTab('admission')}>Trace</Button>
      <DropdownButton ref={button} onPress={showMenu}>
        Actions
      </DropdownButton>
    </>
  )
}

function DetailRow({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt className="secondary-text no-shrink">{label}</dt>
      <dd>{children}</dd>
    </div>
  )
}
