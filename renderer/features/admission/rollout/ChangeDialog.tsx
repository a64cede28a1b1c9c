import { type ReactNode, useState } from 'react'
import { CommitDialog } from '#renderer/components/panels/CommitDialog.tsx'
import { openReview } from '#renderer/components/panels/review.ts'
import { showRollout } from '#renderer/components/panels/rollout.ts'
import { SaveMenu } from '#renderer/components/panels/SaveMenu.tsx'
import {
  Banner,
  Button,
  ConfirmDialog,
  FormError,
  useAction,
  useRequestSignal,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useCall, useContextEntry } from '#renderer/platform/live/index.ts'
import type { RolloutCommits, RolloutRequest } from '#shared/ipc/index.ts'
import { truncate } from '#shared/text/index.ts'

/** `request` is null while the form is incomplete. */
type ChangeDialogProps = Readonly<{ title: string; request: RolloutRequest | null; children: ReactNode }>

/** Shows a form with the warnings about its change, and opens the review or saves the change as YAML. */
export function ChangeDialog({ title, request, children }: ChangeDialogProps): ReactNode {
  // The reason does not affect the warnings, so typing it repeats no request.
  const change = request?.change.type === 'exempt' ? { ...request.change, reason: '' } : request?.change
  const check = useCall('rollout.check', request && change ? { ...request, change } : null)
  const isSnapshot = useContextEntry(request?.context ?? '')?.origin === 'snapshot'
  const { run, isBusy, error } = useAction()
  const nextSignal = useRequestSignal()
  const review = async (): Promise<void> => {
    if (request !== null) openReview(await engine.call('rollout.plan', request, nextSignal()))
    showRollout(null)
  }
  const [result, setResult] = useState<RolloutCommits | null>(null)
  const showCommits = async (): Promise<void> => {
    if (request !== null) setResult(await engine.call('rollout.commits', request, nextSignal()))
  }
  const startReview = (): void => {
    setResult(null)
    void run(review)
  }
  const format = request && {
    ...{ label: 'YAML…', title: 'Save the change as YAML' },
    save: (folder: string) => engine.call('rollout.save', { ...request, folder }),
  }
  const failure = check.error ?? error
  const isDisabled = request === null || check.error !== null || isBusy || isSnapshot
  const saveMenu = format && check.error === null && <SaveMenu label="Save the change" formats={[format]} />
  const buttons = check.value?.hasCommits
    ? {
        actions: (
          <>
            {saveMenu}
            <Button isDisabled={isDisabled} onPress={startReview}>
              Apply to cluster…
            </Button>
          </>
        ),
        primary: { text: 'Show patch…', isDisabled: request === null, onPress: () => run(showCommits) },
      }
    : {
        actions: saveMenu,
        primary: { text: isBusy ? 'Running dry run…' : 'Review…', isDisabled, onPress: startReview },
      }
  return (
    <ConfirmDialog {...{ title, isWide: true, onClose: () => showRollout(null) }} {...buttons}>
      {children}
      {check.value?.warnings.map(text => (
        <Banner key={text} tone="warning">
          {text}
        </Banner>
      ))}
      {failure !== null && <FormError error={failure} />}
      {result !== null && (
        <CommitDialog
          title="Patch to commit"
          commits={result.commits}
          onApply={isSnapshot ? undefined : startReview}
          onClose={() => setResult(null)}
        >
          {result.omitted.length > 0 && (
            <Banner tone="warning">{`The patch is incomplete. Flux and Argo CD do not update these objects, so also apply the change to the cluster: ${truncate(result.omitted.join(', '), 300)}`}</Banner>
          )}
        </CommitDialog>
      )}
    </ConfirmDialog>
  )
}
