import type { ReactNode } from 'react'
import { Age, Banner, EmptyState, ForbiddenState, useDelay } from '#renderer/components/ui/index.ts'
import { useIsDisconnected } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'
import { listSourcePermissions } from '#shared/rbac/forbidden.ts'
import type { ContextProps } from './props.ts'

interface SourceBannersProps extends ContextProps {
  readonly sources: readonly SourceLoadState[]
  readonly error: AppErrorBody | null
}

/** Banners for a lost connection and for kinds that are slow to load. `getSourceCaveats` covers the rest. */
export function ConnectionBanners({ context, sources, error }: SourceBannersProps): ReactNode {
  const isDisconnected = useIsDisconnected(context)
  const stale = sources.filter(source => source.state === 'stale')
  const staleSince = Math.min(...stale.map(source => source.since ?? Number.POSITIVE_INFINITY))
  const loading = sources.filter(source => source.state === 'loading')
  return (
    <>
      {loading.length > 0 && <LoadingBanner sources={loading} />}
      {error !== null && <Banner tone="bad">{error.message} The data may be out of date.</Banner>}
      {stale.length > 0 && !isDisconnected && (
        <Banner tone="warning">
          Connection lost. Reconnecting…{' '}
          {Number.isFinite(staleSince) && (
            <>
              {' '}
              Last updated <Age since={staleSince} /> ago.{' '}
            </>
          )}
        </Banner>
      )}
    </>
  )
}

/** A banner for a shorter wait would only shift the layout. */
const loadingBannerDelayMs = 2000

function LoadingBanner({ sources }: Pick<SourceBannersProps, 'sources'>): ReactNode {
  if (!useDelay(loadingBannerDelayMs)) return null
  return (
    <Banner tone="unknown">Still loading {formatKinds(sources)} objects. The results are incomplete.</Banner>
  )
}

function formatKinds(sources: readonly SourceLoadState[]): string {
  const kinds = sources.map(source => source.kind)
  return formatNameList(kinds, 6)
}

export interface SourceEmptyStateProps {
  readonly sources: readonly SourceLoadState[]
  /** The plural name of the items, e.g. `policies`. */
  readonly plural: string
  /** The text shown if the list is known to be empty. */
  readonly emptyDetail: string
  /** Shown only when the list is known to be empty. */
  readonly actions?: ReactNode
}

/** A view's empty state, which distinguishes loading, load errors, unserved kinds and an empty list. */
export function SourceEmptyState({ sources, plural, emptyDetail, actions }: SourceEmptyStateProps) {
  const required = sources.filter(source => source.kind !== 'Namespace')
  if (required.some(source => source.state === 'loading')) return <EmptyState title={`Loading ${plural}…`} />
  const unreadable = required.filter(source => source.state === 'unreadable')
  const permissions = listSourcePermissions(unreadable)
  if (permissions.length > 0)
    return (
      <ForbiddenState
        title={`No permission to view ${plural}`}
        permissions={permissions}
        alternative={<DenialHint sources={unreadable} />}
      />
    )
  if (unreadable.length > 0) {
    const detail = unreadable.every(source => isNotInSnapshot(source.error))
      ? `The snapshot includes no ${plural}. The cluster may still have some.`
      : `The cluster may still have active ${plural}.`
    const causes = [...new Set(unreadable.map(source => source.error?.message ?? ''))]
    return <EmptyState tone="unknown" title={`Could not load ${plural}`} detail={detail} causes={causes} />
  }
  if (required.every(source => source.state === 'notServed')) {
    return (
      <EmptyState
        title={`This cluster does not support ${plural}`}
        detail={`The API server does not serve ${required.map(source => source.kind).join(', ')}. A newer Kubernetes version is required.`}
      />
    )
  }
  return <EmptyState title={`No ${plural}`} detail={emptyDetail} actions={actions} />
}

/** Admission applies to a user who cannot read its configuration, and a dry run still shows the result. */
function DenialHint({ sources }: Pick<SourceEmptyStateProps, 'sources'>): ReactNode {
  const context = sources.find(({ kind }) => /AdmissionPolicy|WebhookConfiguration/.test(kind))?.error
    ?.context
  if (context === undefined) return 'The cluster may still have some.'
  return (
    <>
      Policies and webhooks still apply to your requests. To see why a request is denied, paste its error into
      the search field, or send a dry run from <a href={urlFor.trace(context)}>Trace</a>.
    </>
  )
}
