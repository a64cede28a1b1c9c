import {
  Box,
  Cable,
  FileCog,
  HardDrive,
  KeyRound,
  Layers,
  type LucideIcon,
  Network,
  Server,
  Shapes,
} from 'lucide-react'
import { memo, type ReactNode, useState } from 'react'
import { useForbiddenKinds } from '#renderer/components/problems/forbiddenKinds.ts'
import { FilterField, Icon, IconButton, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import {
  getPreferredKinds,
  groupKinds,
  type KindGroup,
  kindKey,
  kindMatches,
  listKey,
  useListStats,
} from '#renderer/features/resources/index.ts'
import {
  useDiscovery,
  useForwards,
  useSession,
  useSettings,
  useSnapshot,
} from '#renderer/platform/live/index.ts'
import { type Address, getDefaultListUrl } from '#renderer/routing/index.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import { kindInfo, type NavGroup, navGroups } from '#shared/kinds/index.ts'
import { pluralOf, type ResourceInfo } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { toggleKindPin } from './actions.ts'
import styles from './ClusterNav.module.css'
import { countActiveForwards } from './dock/dockTitles.ts'
import { showInDock } from './dock/useDockSync.ts'
import { Count, NavItem } from './NavItem.tsx'
import { getGroupIfAmbiguous, joinParts } from './tabTitles.ts'
import { getDefaultUrl, getNavViews, type NavEntry, viewOf } from './viewRegistry.ts'

export interface ClusterNavProps extends ContextProps {
  readonly address: Address
}

/** The sidebar: registered views, pinned kinds, and every kind from discovery. */
export const ClusterNav = memo(function ClusterNav({ context, address }: ClusterNavProps) {
  const discovery = useDiscovery(context)
  const forwardCount = countActiveForwards(useForwards())
  return (
    <nav className={styles.nav} aria-label="Cluster">
      <ul>
        <ViewItems group="top" context={context} address={address} />
      </ul>
      <h2 className={styles.heading}>Policy</h2>
      <ul>
        <ViewItems group="Policy" context={context} address={address} />
      </ul>
      <h2 className={styles.heading}>Resources</h2>
      {discovery === null || (discovery.resources.length === 0 && discovery.readAt === 0) ? (
        <p className={styles.note}>Connect to the context to see its resources.</p>
      ) : (
        <ResourceNav context={context} address={address} discovery={discovery} />
      )}
      <ul className={styles.tools}>
        <CollapsibleGroup title="Tools" hasCurrent={viewOf(address)?.nav?.group === 'Tools'}>
          <ViewItems group="Tools" context={context} address={address} />
          <li className={styles.item}>
            <button type="button" className={styles.link} onClick={() => showInDock('forwards')}>
              <Cable aria-hidden="true" />
              <span className={styles.text}>Port forwards</span>
              {forwardCount > 0 && <Count value={forwardCount} />}
            </button>
          </li>
        </CollapsibleGroup>
        <ForbiddenViews context={context} address={address} />
      </ul>
    </nav>
  )
})

function isForbidden(entry: NavEntry | undefined, forbiddenKinds: readonly string[]): boolean {
  return entry?.kinds?.every(kind => forbiddenKinds.includes(kind)) === true
}

/** The views that the user cannot read. Each says which permission to ask for. */
function ForbiddenViews({ context, address }: ClusterNavProps): ReactNode {
  const forbiddenKinds = useForbiddenKinds(context)
  if (!getNavViews().some(({ nav }) => isForbidden(nav, forbiddenKinds))) return null
  return (
    <CollapsibleGroup title="No access" hasCurrent={isForbidden(viewOf(address)?.nav, forbiddenKinds)}>
      <ViewItems group="forbidden" context={context} address={address} />
    </CollapsibleGroup>
  )
}

interface ViewItemsProps extends ClusterNavProps {
  readonly group: NavEntry['group'] | 'forbidden'
}

const ViewItems = memo(function Entries({ group, context, address }: ViewItemsProps) {
  const forbiddenKinds = useForbiddenKinds(context)
  return getNavViews().map(view => {
    const { nav } = view
    if (nav === undefined || getNavViews(nav)[0] !== view) return null
    if (group !== (isForbidden(nav, forbiddenKinds) ? 'forbidden' : nav.group)) return null
    const isCurrent = viewOf(address)?.nav === nav
    return (
      <NavItem
        key={nav.title}
        context={context}
        href={getDefaultUrl(view, context)}
        title={nav.title}
        icon={nav.icon}
        isCurrent={isCurrent}
        badge={nav.badge && <nav.badge context={context} isCurrent={isCurrent} />}
      />
    )
  })
})

interface ResourceNavProps extends ClusterNavProps {
  readonly discovery: Discovery
}

function ResourceNav(props: ResourceNavProps) {
  const { context, address, discovery } = props
  const [filter, setFilter] = useState('')
  const isFiltered = filter.trim() !== ''
  const matchesHelm = 'helm releases'.includes(filter.trim().toLowerCase())
  const kinds = getPreferredKinds(discovery.resources)
  const pinned = (useSettings()?.pinned ?? []).flatMap(key => kinds.find(kind => kindKey(kind) === key) ?? [])
  const groups = groupKinds(kinds.filter(kind => kindMatches(kind, filter)))
  const customGroups = groups.filter(({ title }) => !navGroups.some(builtIn => builtIn === title))
  // Connection errors are shown above the view instead.
  const failures = useSession(context)?.phase === 'ready' ? discovery.failures : []
  const hasCurrent = (group: KindGroup) =>
    group.kinds.some(kind => isCurrentKind(kind, address) && !pinned.includes(kind))
  const renderGroup = (group: KindGroup) => (
    <CollapsibleGroup
      key={group.title}
      title={group.title}
      hasCurrent={hasCurrent(group)}
      isForcedOpen={isFiltered}
    >
      {group.kinds.map(kind => (
        <KindItem key={kindKey(kind)} {...props} kind={kind} />
      ))}
    </CollapsibleGroup>
  )
  return (
    <>
      <div className={styles.filter}>
        <FilterField label="Filter kinds" value={filter} onChange={setFilter} hasShortcut={false} />
      </div>
      <ul>
        {!isFiltered &&
          pinned.map(kind => <KindItem key={kindKey(kind)} {...props} kind={kind} icon={iconOf(kind)} />)}
        {matchesHelm && <ViewItems group="Resources" context={context} address={address} />}
        {groups.filter(group => !customGroups.includes(group) && group.title !== 'More').map(renderGroup)}
        {customGroups.length > 0 && (
          <CollapsibleGroup
            title="Custom resources"
            hasCurrent={customGroups.some(hasCurrent)}
            isForcedOpen={isFiltered}
          >
            {customGroups.map(renderGroup)}
          </CollapsibleGroup>
        )}
        {groups.filter(group => group.title === 'More').map(renderGroup)}
      </ul>
      {groups.length === 0 && !matchesHelm && <p className={styles.note}>{`No kinds match “${filter}”.`}</p>}
      {failures.length > 0 && (
        <details className={styles.note}>
          <summary>
            <StatusIcon tone="warning" /> {`${pluralize(failures.length, 'API')} unavailable`}
          </summary>
          {failures.map(({ groupVersion, error }) => (
            <p key={groupVersion}>{`Discovery failed for ${groupVersion}: ${error.message}`}</p>
          ))}
        </details>
      )}
    </>
  )
}

interface CollapsibleGroupProps {
  readonly title: string
  /** Whether the group contains the current view, which opens the group by default. */
  readonly hasCurrent: boolean
  readonly isForcedOpen?: boolean
  readonly children: ReactNode
}

function CollapsibleGroup({ title, hasCurrent, isForcedOpen = false, children }: CollapsibleGroupProps) {
  const [openOverride, setOpenOverride] = useState<boolean | null>(null)
  const isOpen = isForcedOpen || (openOverride ?? hasCurrent)
  return (
    <li>
      <button
        type="button"
        className={styles.group}
        aria-expanded={isOpen}
        onClick={() => setOpenOverride(!isOpen)}
        title={title}
      >
        <Icon name={isOpen ? 'chevronDown' : 'chevronRight'} />
        <span className={styles.text}>{title}</span>
      </button>
      {isOpen && <ul className={styles.nested}>{children}</ul>}
    </li>
  )
}

interface KindItemProps extends ResourceNavProps {
  readonly kind: ResourceInfo
  readonly icon?: LucideIcon
}

function KindItem({ kind, icon, context, address, discovery }: KindItemProps) {
  const key = kindKey(kind)
  const stats = useListStats(listKey(context, key))
  const isPinned = useSettings()?.pinned.includes(key) ?? false
  const isCurrent = isCurrentKind(kind, address)
  const snapshotStatus = useSnapshot(context)?.status
  const title = joinParts(pluralOf(kind), getGroupIfAmbiguous(discovery.resources, kind))
  const hasCount = stats !== null && stats.contextCount <= 1 && stats.syncStatus.state !== 'absent'
  return (
    <NavItem
      context={context}
      href={getDefaultListUrl(context, kind)}
      title={title}
      icon={icon}
      isMissing={snapshotStatus?.phase === 'ready' && !snapshotStatus.resources.includes(key)}
      isCurrent={isCurrent}
      badge={hasCount && <Count value={stats.total} />}
    >
      {isCurrent && (
        <IconButton
          icon="pin"
          label={isPinned ? `Unpin ${title}` : `Pin ${title}`}
          isPressed={isPinned}
          onPress={() => toggleKindPin(key)}
        />
      )}
    </NavItem>
  )
}

const groupIcons: Partial<Record<NavGroup, LucideIcon>> = {
  Workloads: Layers,
  Networking: Network,
  Config: FileCog,
  Storage: HardDrive,
  RBAC: KeyRound,
  Cluster: Server,
}

function iconOf(kind: ResourceInfo): LucideIcon {
  return kindKey(kind) === '/pods' ? Box : (groupIcons[kindInfo(kind).navGroup ?? 'More'] ?? Shapes)
}

function isCurrentKind(kind: ResourceInfo, address: Address): boolean {
  const resource =
    address.view === 'list' ? address.resource : address.view === 'object' ? address.ref.resource : null
  return resource !== null && resource.group === kind.group && resource.resource === kind.resource
}
