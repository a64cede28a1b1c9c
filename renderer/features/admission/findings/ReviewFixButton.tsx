import type { ReactNode } from 'react'
import { openReview } from '#renderer/components/panels/review.ts'
import { announceError, Button, useAction } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { FixDiff } from '#shared/admission/findings/types.ts'
import type { Plan } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface ReviewFixButtonProps extends ContextProps {
  readonly diff: FixDiff
}

/** Opens a finding's fix in the review dialog. Renders nothing for snapshots, which are read-only. */
export function ReviewFixButton({ context, diff }: ReviewFixButtonProps): ReactNode {
  const { run, isBusy } = useAction(announceError)
  if (useContextEntry(context)?.origin === 'snapshot') return null
  const review = () => isBusy || run(() => planFix(context, diff).then(openReview))
  return (
    <Button variant="primary" onPress={review}>
      {isBusy ? 'Running dry run…' : 'Review fix…'}
    </Button>
  )
}

function planFix(context: ContextId, { object: { kind, ref }, operations }: FixDiff): Promise<Plan> {
  const rootOperation = operations.find(({ path }) => path === '')
  if (rootOperation === undefined)
    return engine.call('writes.planPatch', { context, kind, ref, patch: JSON.stringify(operations) })
  return engine.call('writes.plan', {
    context,
    text: JSON.stringify(rootOperation.value),
    draft: null,
    method: { type: 'create' },
    namespace: ref.namespace,
    fieldValidation: 'Strict',
    leave: [], // No fields are left to other field managers.
  })
}
