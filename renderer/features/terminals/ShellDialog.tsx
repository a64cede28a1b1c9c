import { useEffect, useRef, useState } from 'react'
import { getStreamDisabledReason } from '#renderer/components/panels/streamAccess.ts'
import {
  announce,
  announceError,
  Chip,
  ConfirmDialog,
  MessageDialog,
  Select,
  useDelay,
} from '#renderer/components/ui/index.ts'
import {
  getPodContainers,
  getWatchFailure,
  type PodContainer,
  useCall,
  useContextEntry,
  useStream,
} from '#renderer/platform/live/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { openTerminal } from './openTerminal.ts'
import styles from './Terminal.module.css'

export interface ShellDialogProps {
  readonly kind: 'shell' | 'attach'
  readonly context: ContextId
  /** A Pod, or a workload from which to select a Pod. */
  readonly objectRef: ObjectRef
  readonly onClose: () => void
}

const actionLabels = { shell: 'Open a shell', attach: 'Attach to process' } as const

/** Prompts for a Pod and container, or opens the terminal immediately if there is only one option. */
export function ShellDialog(props: ShellDialogProps) {
  const { kind, context, objectRef, onClose } = props
  const entry = useContextEntry(context)
  const blockedReason = getStreamDisabledReason(entry)
  const isPod = objectRef.resource.group === '' && objectRef.resource.resource === 'pods'
  // Reuses the port forward lookup, which lists a workload's Pods in order of preference.
  const podChoices = useCall(
    'forwards.choices',
    isPod || blockedReason !== null ? null : { context, ref: objectRef },
  )
  const pods = isPod ? [{ name: objectRef.name, isReady: true }] : (podChoices.value?.pods ?? [])
  const [selectedName, setSelectedName] = useState('')
  const pod = pods.find(({ name }) => name === selectedName) ?? pods[0]
  const errorText =
    blockedReason ??
    podChoices.error?.message ??
    (podChoices.value !== null && pods.length === 0 ? `${objectRef.name} has no Pods.` : null)
  const title = `${actionLabels[kind]} in ${objectRef.name}`
  if (errorText !== null) return renderErrorDialog(title, errorText, onClose)
  if (pod === undefined) return <LoadingDialog title={title} onClose={onClose} />
  return (
    <ContainerPicker
      {...props}
      title={title}
      pod={pod.name}
      pods={pods}
      hasUserSelection={selectedName !== ''}
      onPodChange={setSelectedName}
    />
  )
}

interface ContainerPickerProps extends ShellDialogProps {
  readonly title: string
  readonly pod: string
  readonly pods: readonly { readonly name: string; readonly isReady: boolean }[]
  /** The user has selected a Pod, so the terminal must not open automatically. */
  readonly hasUserSelection: boolean
  readonly onPodChange: (name: string) => void
}

function ContainerPicker(props: ContainerPickerProps) {
  const { kind, context, objectRef, title, pod, pods, hasUserSelection, onPodChange, onClose } = props
  const { namespace } = objectRef
  const ref = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace, name: pod }
  const entry = useContextEntry(context)
  const { value, error } = useStream('objects.watch', { context, ref })
  const [selectedName, setSelectedName] = useState('')
  const hasOpened = useRef(false)
  const podObject = value?.object ?? null
  const containers =
    podObject === null ? null : getPodContainers(podObject).filter(container => isUsable(container, kind))
  const container = containers?.find(({ name }) => name === selectedName) ?? containers?.[0]
  const open = (podContainer: PodContainer) => {
    if (hasOpened.current) return
    hasOpened.current = true
    onClose()
    const target = { namespace, pod, container: podContainer.name }
    openTerminal(
      context,
      kind === 'shell' ? { kind, ...target, command: [] } : { kind, ...target },
      kind === 'shell' || podContainer.isTty,
    ).then(
      () =>
        announce(`${kind === 'shell' ? 'Opened a shell in' : 'Attached to'} ${pod}, ${podContainer.name}`),
      announceError,
    )
  }
  const isUnambiguous =
    !hasUserSelection && pods.length === 1 && container !== undefined && containers?.length === 1
  // biome-ignore lint/correctness/useExhaustiveDependencies: open once, as soon as the target is unambiguous
  useEffect(() => {
    if (isUnambiguous) open(container)
  }, [isUnambiguous])
  if (isUnambiguous) return null
  const failure = getWatchFailure({ value, error })
  if (failure !== null) return renderErrorDialog(title, failure.message, onClose)
  if (containers === null) return <LoadingDialog title={title} onClose={onClose} />
  if (container === undefined) return renderErrorDialog(title, `No container in ${pod} is running.`, onClose)
  return (
    <ConfirmDialog
      title={title}
      onClose={onClose}
      primary={{ text: actionLabels[kind], autoFocus: true, onPress: () => open(container) }}
    >
      <div className="stack gap-3">
        <p className="row">
          <span className="context-dot" data-context-color={entry?.color ?? 0} />
          {`In ${entry?.label ?? context}, namespace ${namespace}.`}
        </p>
        {pods.length > 1 && (
          <Select
            label="Pod"
            options={pods.map(({ name, isReady }) => ({
              id: name,
              label: name,
              ...(isReady ? {} : { detail: 'not ready' }),
            }))}
            value={pod}
            onChange={onPodChange}
          />
        )}
        <Select
          label="Container"
          options={containers.map(({ name, image, isRunning }) => ({
            id: name,
            label: name,
            detail: `${image}${isRunning ? '' : ', not running'}`,
          }))}
          value={container.name}
          onChange={setSelectedName}
        />
        {!container.isRunning && <Chip tone="warning">not running</Chip>}
        {kind === 'attach' && !container.hasInput && (
          <p className={styles.hint}>
            This container does not have stdin: true, so you can only view its output.
          </p>
        )}
      </div>
    </ConfirmDialog>
  )
}

/** A container must be running, except that regular containers are always offered for a shell. */
function isUsable({ kind, isRunning }: PodContainer, mode: 'shell' | 'attach'): boolean {
  return isRunning || (kind === 'container' && mode === 'shell')
}

function LoadingDialog({ title, onClose }: { readonly title: string; readonly onClose: () => void }) {
  const showLoading = useDelay(200)
  if (!showLoading) return null
  return (
    <ConfirmDialog title={title} onClose={onClose}>
      <p>Loading Pod…</p>
    </ConfirmDialog>
  )
}

function renderErrorDialog(title: string, message: string, onClose: () => void) {
  return (
    <MessageDialog title={title} onClose={onClose}>
      <p>{message}</p>
    </MessageDialog>
  )
}
