import { useEffect, useRef } from 'react'
import { openOperation } from '#renderer/components/panels/operationQuestion.ts'
import { Age, announce, Banner, Button, Consequences } from '#renderer/components/ui/index.ts'
import { useCall, useContextEntry } from '#renderer/platform/live/index.ts'
import { addressOf } from '#renderer/routing/index.ts'
import type { Consequence, StuckDeletion } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { type KubeObject, numberAt, visibleText } from '#shared/kube/index.ts'
import { writeRefusal } from '../operationActions.ts'
import styles from './Object.module.css'
import { useSubject } from './subject.ts'

export interface DeletionNoticeProps {
  readonly object: KubeObject
  readonly isGone: boolean
}

/** Shows that an object is terminating, and the finalizers or other causes that block its deletion. */
export function DeletionNotice({ object, isGone }: DeletionNoticeProps) {
  // `deletionTimestamp` is the end of the grace period.
  const grace = numberAt(object, 'metadata', 'deletionGracePeriodSeconds') ?? 0
  const since = Date.parse(String(object.metadata.deletionTimestamp)) - grace * 1000
  if (Number.isNaN(since) || isGone) return null
  return <StuckNotice object={object} since={since} />
}

function StuckNotice({ object, since }: { readonly object: KubeObject; readonly since: number }) {
  const { context, ref } = useSubject()
  const { value, error, again } = useCall('operations.stuck', { context, ref })
  useOnChange(object.metadata.resourceVersion, again)
  const reasons = value === null ? [] : reasonsOf(value)
  const finalizers = finalizersOf(object)
  return (
    <>
      <Banner
        meaning="warning"
        actions={
          <>
            <Button onPress={again}>Recheck</Button>
            {finalizers.length > 0 && <RemoveFinalizers />}
          </>
        }
      >
        <strong>Terminating</strong> for <Age since={since} />.
        {error !== null && (
          <>
            {finalizers.length > 0 && ` Waiting for finalizers: ${visibleText(finalizers.join(', '))}.`} Could
            not check what blocks the deletion. {visibleText(error.message)}
          </>
        )}
        {error === null && value === null && ' Checking what blocks the deletion…'}
        {value !== null &&
          (reasons.length === 0
            ? ' Nothing was found that blocks the deletion.'
            : ' Deletion is blocked by:')}
      </Banner>
      {reasons.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
        <section className={styles.reasons} aria-label="Deletion blockers" tabIndex={0}>
          <Consequences consequences={reasons} addressOf={other => addressOf.object(context, other)} />
        </section>
      )}
    </>
  )
}

/** Calls back when the object's version changes, because the blockers may have changed too. */
function useOnChange(version: unknown, again: () => void): void {
  const seen = useRef(version)
  useEffect(() => {
    if (seen.current === version) return
    seen.current = version
    again()
  }, [version, again])
}

function RemoveFinalizers() {
  const { context, ref } = useSubject()
  const refusal = writeRefusal(useContextEntry(context))
  const open = () =>
    refusal === null
      ? openOperation({ type: 'removeFinalizers', context, targets: [ref] })
      : announce(refusal)
  return (
    <Button look="quiet" onPress={open}>
      Remove finalizers…
    </Button>
  )
}

function reasonsOf({ finalizers, causes }: StuckDeletion): readonly Consequence[] {
  const texts = finalizers.map(
    ({ name, owner, state }) => `Finalizer ${name} (handled by ${owner}): ${state}`,
  )
  return [...causes, ...texts.map(text => ({ severity: 'info' as const, text, refs: [], total: 0 }))]
}
