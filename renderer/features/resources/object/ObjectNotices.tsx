import { ClockSkewNotice } from '#renderer/components/table/index.ts'
import { Age, Banner, Button, ErrorState, Loading } from '#renderer/components/ui/index.ts'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import { useIsDisconnected } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ObjectState } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { useCurrentObject } from './currentObject.ts'
import { DeletionNotice } from './DeletionNotice.tsx'

/** Banners for clock skew, stale data and deletion. */
export function ObjectNotices({ state }: { readonly state: ObjectState }) {
  const { context, object } = useCurrentObject()
  return (
    <>
      <ClockSkewNotice context={context} />
      <WatchStatusNotice state={state} />
      <DeletionNotice object={object} isDeleted={state.status.phase === 'deleted'} />
    </>
  )
}

function WatchStatusNotice({ state: { status } }: { readonly state: ObjectState }) {
  const isDisconnected = useIsDisconnected(useCurrentObject().context)
  if (status.phase === 'deleted')
    return (
      <Banner tone="bad">
        <strong>Deleted</strong> <Age since={status.at} /> ago. Showing the last known version. This page
        updates if the object is recreated.
      </Banner>
    )
  if (status.phase === 'stale' && !isDisconnected)
    return (
      <Banner tone="warning">
        <strong>Not live</strong> for <Age since={status.since} />. {status.reason.message}
      </Banner>
    )
  if (status.phase === 'failed')
    return (
      <Banner tone="bad">
        <strong>Could not refresh.</strong> {status.error.message} Showing the last known version.
      </Banner>
    )
  return null
}

interface ObjectPlaceholderProps extends ObjectProps {
  readonly state: ObjectState | null
  readonly error: AppErrorBody | null
}

/** Shown instead of the page while the object is loading, forbidden or not found. */
export function ObjectPlaceholder({ context, objectRef, state, error }: ObjectPlaceholderProps) {
  const { resource, namespace, name } = objectRef
  const failure = error ?? (state?.status.phase === 'failed' ? state.status.error : null)
  const listUrl = urlFor.list(context, resource, namespace === '' ? {} : { namespaces: [namespace] })
  const listButton = <Button onPress={() => navigate(listUrl)}>{`All ${resource.resource}`}</Button>
  if (failure === null) return <Loading title={`Loading ${name}…`} detail={describeLocation(objectRef)} />
  const title = {
    denied: `No permission to get ${name}`,
    gone: `${name} not found`,
    notOpen: 'The context is not open',
  }[failure.kind as string]
  return (
    <ErrorState
      tone={failure.kind === 'gone' || failure.kind === 'notOpen' ? 'unknown' : 'bad'}
      title={title ?? `Could not load ${name}`}
      actions={
        failure.kind === 'invalid' ? undefined : (
          <>
            {failure.kind === 'denied' && (
              <Button onPress={() => navigate(urlFor.forbidden(context, 'get', objectRef))}>
                Check permissions
              </Button>
            )}
            {listButton}
          </>
        )
      }
      error={failure}
    />
  )
}

function describeLocation({ resource, namespace }: ObjectRef): string {
  return namespace === '' ? resource.resource : `${resource.resource} in namespace ${namespace}`
}
