import { Button, EmptyState } from '#renderer/components/ui/index.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { kindKey } from '#shared/diff/index.ts'
import type { ObjectDifference } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { Comparison } from './Comparison.tsx'
import { getWatchError } from './useSide.ts'

export interface RowComparisonProps {
  readonly before: ContextId
  readonly after: ContextId
  readonly objectRef: ObjectRef
  readonly state: ObjectDifference['state']
}

/** A live comparison of one object in two contexts. */
export function RowComparison({ before, after, objectRef, state }: RowComparisonProps) {
  const labels = [useContextEntry(before)?.label ?? before, useContextEntry(after)?.label ?? after] as const
  const beforeStream = useStream(
    'objects.watch',
    state === 'onlyAfter' ? null : { context: before, ref: objectRef },
  )
  const afterStream = useStream(
    'objects.watch',
    state === 'onlyBefore' ? null : { context: after, ref: objectRef },
  )
  if (state !== 'different') {
    const [presentIn, missingIn] = state === 'onlyBefore' ? labels : [labels[1], labels[0]]
    return (
      <EmptyState
        title={`Exists only in ${presentIn}`}
        detail={`${objectRef.resource.resource} “${objectRef.name}” was not found in ${missingIn}.`}
        actions={
          <Button onPress={() => navigate(urlFor.object(state === 'onlyBefore' ? before : after, objectRef))}>
            Open
          </Button>
        }
      />
    )
  }
  const error = getWatchError(beforeStream) || getWatchError(afterStream)
  if (error !== '') return <EmptyState tone="bad" title="Could not load the object" detail={error} />
  const [beforeObject, afterObject] = [beforeStream.value?.object ?? null, afterStream.value?.object ?? null]
  if (beforeObject === null || afterObject === null) return null
  return (
    <Comparison
      context={after}
      kind={kindKey(objectRef.resource)}
      before={beforeObject}
      after={afterObject}
      beforeLabel={labels[0]}
      afterLabel={labels[1]}
    />
  )
}
