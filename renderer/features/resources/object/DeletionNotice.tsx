import { useEffect, useRef } from 'react'
import { openOperation } from '#renderer/components/panels/operationDialog.ts'
import { getWriteDisabledReason } from '#renderer/components/panels/writeAccess.ts'
import { Age, announce, Banner, Button, Consequences, ScrollRegion } from '#renderer/components/ui/index.ts'
import { useCall, useContextEntry } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { Consequence, StuckDeletion } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { type KubeObject, numberAt } from '#shared/kube/index.ts'
import { useCurrentObject } from './currentObject.ts'
import styles from './Object.module.css'

export interface DeletionNoticeProps {
  readonly object: KubeObject
  readonly isDeleted: boolean
}

/** Shows that an object is terminating, and the finalizers or other causes that block its deletion. */
export function DeletionNotice({ object, isDeleted }: DeletionNoticeProps) {
  // `deletionTimestamp` is the end of the grace period.
  const graceSeconds = numberAt(object, 'metadata', 'deletionGracePeriodSeconds') ?? 0
  const since = Date.parse(String(object.metadata.deletionTimestamp)) - graceSeconds * 1000
  if (Number.isNaN(since) || isDeleted) return null
  return <TerminatingBanner object={object} since={since} />
}

function TerminatingBanner({ object, since }: { readonly object: KubeObject; readonly since: number }) {
  const { context, ref } = useCurrentObject()
  const { value, error, refetch } = useCall('operations.stuck', { context, ref })
  useOnVersionChange(object.metadata.resourceVersion, refetch)
  const blockers = value === null ? [] : getBlockers(value)
  const finalizers = finalizersOf(object)
  return (
    <>
      <Banner
        tone="warning"
        actions={
          <>
            <Button onPress={refetch}>Recheck</Button>
            {finalizers.length > 0 && <RemoveFinalizersButton />}
          </>
        }
      >
        <strong>Terminating</strong> for <Age since={since} />.
        {error !== null && (
          <>
            {finalizers.length > 0 && ` Waiting for finalizers: ${finalizers.join(', ')}.`} Could not check
            what blocks the deletion. {error.message}
          </>
        )}
        {error === null && value === null && ' Checking what blocks the deletion…'}
        {value !== null &&
          (blockers.length === 0
            ? ' Nothing was found that blocks the deletion.'
            : ' Deletion is blocked by:')}
      </Banner>
      {blockers.length > 0 && (
        <ScrollRegion className={styles.reasons} aria-label="Deletion blockers">
          <Consequences consequences={blockers} getUrl={blockerRef => urlFor.object(context, blockerRef)} />
        </ScrollRegion>
      )}
    </>
  )
}

/** Calls back when the object's version changes, because the blockers may have changed too. */
function useOnVersionChange(version: unknown, onChange: () => void): void {
  const previous = useRef(version)
  useEffect(() => {
    if (previous.current === version) return
    previous.current = version
    onChange()
  }, [version, onChange])
}

function RemoveFinalizersButton() {
  const { context, ref } = useCurrentObject()
  const disabledReason = getWriteDisabledReason(useContextEntry(context))
  const open = () =>
    disabledReason === null
      ? openOperation({ type: 'removeFinalizers', context, targets: [ref] })
      : announce(disabledReason)
  return (
    <Button variant="quiet" onPress={open}>
      Remove finalizers…
    </Button>
  )
}

function getBlockers({ finalizers, causes }: StuckDeletion): readonly Consequence[] {
  const texts = finalizers.map(
    ({ name, controller, state }) => `Finalizer ${name} (handled by ${controller}): ${state}`,
  )
  return [...causes, ...texts.map(text => ({ severity: 'info' as const, text, refs: [], total: 0 }))]
}
