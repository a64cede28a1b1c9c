import { useEffect, useRef, useState } from 'react'
import { streamRefusal } from '#renderer/components/panels/streamAccess.ts'
import {
  announce,
  announceError,
  Chip,
  ConfirmDialog,
  Dialog,
  Select,
  useLater,
} from '#renderer/components/ui/index.ts'
import {
  containersOf,
  type PodContainer,
  useCall,
  useContextEntry,
  useStream,
} from '#renderer/platform/live/index.ts'
import { type ContextId, type ObjectRef, visibleText } from '#shared/kube/index.ts'
import { openTerminal } from './opening.ts'
import styles from './Terminal.module.css'

export interface ShellDialogProps {
  readonly kind: 'shell' | 'attach'
  readonly context: ContextId
  /** A Pod, or a workload from which to select a Pod. */
  readonly objectRef: ObjectRef
  /** If empty, uses the only container or lets the user choose. */
  readonly container: string
  readonly onClose: () => void
}

const verbs = { shell: 'Open a shell', attach: 'Attach to process' } as const

/** Prompts for a Pod and container, or opens the terminal immediately if there is only one option. */
export function ShellDialog(props: ShellDialogProps) {
  const { kind, context, objectRef, onClose } = props
  const entry = useContextEntry(context)
  const refusal = streamRefusal(entry)
  const isPod = objectRef.resource.group === '' && objectRef.resource.resource === 'pods'
  const choices = useCall('forwards.choices', isPod || refusal !== null ? null : { context, ref: objectRef })
  const pods = isPod ? [{ name: objectRef.name, isReady: true }] : (choices.value?.pods ?? [])
  const [chosen, choose] = useState('')
  const pod = pods.find(({ name }) => name === chosen) ?? pods[0]
  const problem =
    refusal ??
    choices.error?.message ??
    (choices.value !== null && pods.length === 0 ? `${objectRef.name} has no Pods.` : null)
  const title = `${verbs[kind]} in ${objectRef.name}`
  if (problem !== null) return <Refused title={title} problem={problem} onClose={onClose} />
  if (pod === undefined) return <Reading title={title} onClose={onClose} />
  return <InPod {...props} title={title} pod={pod.name} pods={pods} isChosen={chosen !== ''} onPod={choose} />
}

interface InPodProps extends ShellDialogProps {
  readonly title: string
  readonly pod: string
  readonly pods: readonly { readonly name: string; readonly isReady: boolean }[]
  /** The user has selected a Pod, so the terminal must not open automatically. */
  readonly isChosen: boolean
  readonly onPod: (name: string) => void
}

function InPod({
  kind,
  context,
  objectRef,
  container,
  title,
  pod,
  pods,
  isChosen,
  onPod,
  onClose,
}: InPodProps) {
  const { namespace } = objectRef
  const ref = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace, name: pod }
  const entry = useContextEntry(context)
  const { value, error } = useStream('objects.watch', { context, ref })
  const [chosen, choose] = useState(container)
  const isDone = useRef(false)
  const object = value?.object ?? null
  const containers = object === null ? null : containersOf(object).filter(one => isUsable(one, kind))
  const one = containers?.find(({ name }) => name === chosen) ?? containers?.[0]
  const open = (to: PodContainer) => {
    if (isDone.current) return
    isDone.current = true
    onClose()
    const target = { namespace, pod, container: to.name }
    openTerminal(
      context,
      kind === 'shell' ? { kind, ...target, command: [] } : { kind, ...target },
      kind === 'shell' || to.isTty,
    ).then(
      () => announce(`${kind === 'shell' ? 'Opened a shell in' : 'Attached to'} ${pod}, ${to.name}`),
      announceError,
    )
  }
  const isClear =
    !isChosen && pods.length === 1 && one !== undefined && (container !== '' || containers?.length === 1)
  // biome-ignore lint/correctness/useExhaustiveDependencies: open once, as soon as the target is unambiguous
  useEffect(() => {
    if (isClear) open(one)
  }, [isClear])
  if (isClear) return null
  const failure = error ?? (value?.status.phase === 'failed' ? value.status.error : null)
  if (failure !== null) return <Refused title={title} problem={failure.message} onClose={onClose} />
  if (containers === null) return <Reading title={title} onClose={onClose} />
  if (one === undefined)
    return <Refused title={title} problem={`No container in ${pod} is running.`} onClose={onClose} />
  return (
    <ConfirmDialog
      title={title}
      onClose={onClose}
      primary={{ text: verbs[kind], autoFocus: true, onPress: () => open(one) }}
    >
      <div className={styles.body}>
        <p className={styles.where} data-context-colour={entry?.colour ?? 0}>
          {visibleText(`In ${entry?.label ?? context}, namespace ${namespace}.`)}
        </p>
        {pods.length > 1 && (
          <Select
            label="Pod"
            options={pods.map(({ name, isReady }) => ({
              id: name,
              label: visibleText(name),
              ...(isReady ? {} : { detail: 'not ready' }),
            }))}
            value={pod}
            onChange={onPod}
          />
        )}
        <Select
          label="Container"
          options={containers.map(({ name, image, isRunning }) => ({
            id: name,
            label: visibleText(name),
            detail: `${visibleText(image)}${isRunning ? '' : ', not running'}`,
          }))}
          value={one.name}
          onChange={choose}
        />
        {!one.isRunning && <Chip meaning="warning">not running</Chip>}
        {kind === 'attach' && !one.hasInput && (
          <p className={styles.quiet}>
            This container does not have stdin: true, so you can only view its output.
          </p>
        )}
      </div>
    </ConfirmDialog>
  )
}

/** Init containers have usually exited, so they are offered only while running. */
function isUsable({ kind, isRunning }: PodContainer, how: 'shell' | 'attach'): boolean {
  return isRunning || (kind === 'container' && how === 'shell')
}

function Refused({
  title,
  problem,
  onClose,
}: {
  readonly title: string
  readonly problem: string
  readonly onClose: () => void
}) {
  return (
    <Dialog
      title={visibleText(title)}
      onClose={onClose}
      primary={{ text: 'Close', autoFocus: true, onPress: onClose }}
    >
      <p>{visibleText(problem)}</p>
    </Dialog>
  )
}

function Reading({ title, onClose }: { readonly title: string; readonly onClose: () => void }) {
  const isLate = useLater(200)
  if (!isLate) return null
  return (
    <ConfirmDialog title={visibleText(title)} onClose={onClose}>
      <p>Loading Pod…</p>
    </ConfirmDialog>
  )
}
