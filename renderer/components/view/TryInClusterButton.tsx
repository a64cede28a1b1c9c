import type { ReactNode } from 'react'
import { reviewDraft } from '#renderer/components/panels/review.ts'
import {
  announceError,
  Button,
  DropdownButton,
  Menu,
  useAction,
  useRequestSignal,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useOpenContexts } from '#renderer/platform/live/index.ts'
import { isCanceled } from '#shared/errors/index.ts'
import { type ContextId, type ObjectRef, toRef } from '#shared/kube/index.ts'

interface TryInClusterButtonProps {
  /** The context that has the object. */
  readonly context: ContextId
  readonly object: ObjectRef
  /** By default, a menu offers the other open contexts. */
  readonly target?: ContextId
}

const copyablePattern =
  /^(customresourcedefinitions\.apiextensions\.k8s\.io|\w+admissionpolic\w+\.admissionregistration\.k8s\.io|.+\.(kyverno\.io|gatekeeper\.sh))$/

/** Opens a policy or a CRD in the review of another cluster. Renders nothing for other kinds or a snapshot as target. */
export function TryInClusterButton({ context, object, target }: TryInClusterButtonProps): ReactNode {
  const { run, isBusy } = useAction(error => isCanceled(error) || announceError(error))
  const nextSignal = useRequestSignal()
  const targets = useOpenContexts().filter(({ id, origin }) => id !== context && origin !== 'snapshot')
  const { resource, namespace, name } = object
  if (!copyablePattern.test(`${resource.resource}.${resource.group}`)) return null
  const open = (id: ContextId): void =>
    void run(async () => {
      const params = { context, object: toRef(resource, namespace, name), target: id }
      reviewDraft(id, (await engine.call('promotion.openDraft', params, nextSignal())).id)
    })
  if (target !== undefined) {
    const entry = targets.find(({ id }) => id === target)
    const text = isBusy ? 'Reading…' : `Try in ${entry?.label}…`
    return entry && <Button onPress={() => isBusy || open(target)}>{text}</Button>
  }
  const entries = targets.map(({ id, label }) => ({ id, label, isDisabled: isBusy, run: () => open(id) }))
  const placeholder = { id: '', label: 'Open another context first', isDisabled: true, run: () => undefined }
  const trigger = <DropdownButton>{isBusy ? 'Reading…' : 'Try in another cluster'}</DropdownButton>
  return <Menu label="Target cluster" trigger={trigger} entries={entries[0] ? entries : [placeholder]} />
}
