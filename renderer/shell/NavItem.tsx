import type { LucideIcon } from 'lucide-react'
import { type ComponentProps, memo, type ReactNode } from 'react'
import { useProblemBadge } from '#renderer/components/problems/badge.ts'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { StatusIcon } from '#renderer/components/ui/index.ts'
import { useFindings, useStream } from '#renderer/platform/live/index.ts'
import { navigate } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './ClusterNav.module.css'
import { type FindingBadge, getFindingBadge } from './findingBadge.ts'
import { getLastUrl, keepTabOpen } from './tabStore.ts'
import type { BadgeProps } from './viewRegistry.ts'

interface ViewLinkProps extends ComponentProps<'a'> {
  readonly context: ContextId
  readonly href: string
  readonly isCurrent: boolean
}

/** Opens a view with its previous filters. Double-clicking keeps the tab open. */
export function ViewLink({ context, href, isCurrent, ...props }: ViewLinkProps) {
  return (
    <a
      {...props}
      href={href}
      aria-current={isCurrent ? 'page' : undefined}
      onClick={event => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        navigate(getLastUrl(context, href))
      }}
      onDoubleClick={() => keepTabOpen(context)}
    />
  )
}

interface NavItemProps extends Pick<ViewLinkProps, 'context' | 'href' | 'isCurrent'> {
  readonly title: string
  readonly icon?: LucideIcon | undefined
  /** The snapshot does not contain this kind. */
  readonly isMissing?: boolean
  readonly badge?: ReactNode
  readonly children?: ReactNode
}

export const NavItem = memo(function NavItem({
  title,
  icon: ItemIcon,
  isMissing,
  badge,
  children,
  ...linkProps
}: NavItemProps) {
  return (
    <li
      className={`${styles.item} ${linkProps.isCurrent ? styles.current : ''} ${isMissing ? styles.missing : ''}`}
    >
      <ViewLink
        {...linkProps}
        className={styles.link}
        title={isMissing ? `${title}: not in the snapshot` : title}
      >
        {ItemIcon && <ItemIcon aria-hidden="true" />}
        <span className={styles.text}>
          {title
            .split(/(?<=[a-z])(?=[A-Z])/)
            .flatMap((word, index, words) => [word, <wbr key={words.slice(0, index).join('')} />])}
        </span>
        {badge}
      </ViewLink>
      {children}
    </li>
  )
})

export function Count({ value }: { readonly value: number }) {
  return <span className={styles.count}>{value.toLocaleString()}</span>
}

export function DraftsBadge({ context }: BadgeProps) {
  const count = useStream('writes.drafts', {}).value?.filter(draft => draft.context === context).length
  return count ? <Count value={count} /> : null
}

export function FindingsBadge({ context, isCurrent }: BadgeProps) {
  return <StatusBadge badge={useFindingBadge(context, isCurrent)} />
}

export function ProblemsBadge({ context }: BadgeProps) {
  return <StatusBadge badge={useProblemBadge(context)} />
}

function StatusBadge({ badge }: { readonly badge: FindingBadge | null }) {
  if (badge === null) return null
  return (
    <span className={styles.badge} title={badge.text}>
      {badge.tone !== undefined && <StatusIcon tone={badge.tone} />}
      <span aria-hidden="true">{badge.count}</span>
      <span className="visually-hidden">{badge.text}</span>
    </span>
  )
}

/**
 * Returns the sidebar badge for Findings. Loading waits until the background problem checks start or Findings
 * is opened, so that it does not delay the first view.
 */
function useFindingBadge(context: ContextId, isViewOpen: boolean): FindingBadge | null {
  const { value } = useFindings(useProblems(context) !== null || isViewOpen ? context : null)
  return value && getFindingBadge(value.findings)
}
