import type { ReactNode } from 'react'
import { openReview } from '#renderer/components/panels/review.ts'
import { announceError, Button, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Finding } from '#shared/admission/findings/types.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface ReviewCrdButtonProps {
  readonly context: ContextId
  readonly finding: Finding
}

/** For an outdated CRD, opens the CRD of its Helm release in the review. Snapshots are read-only. */
export function ReviewCrdButton({ context, finding }: ReviewCrdButtonProps): ReactNode {
  const { run, isBusy } = useAction(announceError)
  const isSnapshot = useContextEntry(context)?.origin === 'snapshot'
  const [crd, release] = finding.objects
  if (isSnapshot || finding.id !== 'crd-outdated' || !crd || !release) return null
  const review = async (): Promise<void> => {
    const plan = await engine.call('writes.plan', {
      context,
      text: await engine.call('helm.crd', { context, storage: release.ref, name: crd.ref.name }),
      draft: null,
      // Helm owns `spec.versions` from the first install, and never updates it.
      method: { type: 'apply', manager: 'gatehouse', force: true },
      namespace: '',
      fieldValidation: 'Strict',
      leave: [],
    })
    openReview(plan)
  }
  return (
    <Button variant="primary" onPress={() => isBusy || run(review)}>
      {isBusy ? 'Running dry run…' : 'Review upgrade…'}
    </Button>
  )
}
