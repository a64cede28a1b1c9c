import { useState } from 'react'
import { getStreamDisabledReason } from '#renderer/components/panels/streamAccess.ts'
import { announceError, Banner, Button, ConfirmDialog, useAction } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import {
  changeSettings,
  getPodContainers,
  useContextEntry,
  useSettings,
  useStream,
} from '#renderer/platform/live/index.ts'
import { type DebugPlan, type DebugTarget, defaultSettings } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { DebugFields, type DebugOptions } from './DebugFields.tsx'
import { DebugPlanView } from './DebugPlanView.tsx'
import { LeftoverPods } from './LeftoverPods.tsx'
import { openDebugTerminal } from './openTerminal.ts'

export interface DebugDialogProps extends ContextProps {
  /** The Pod or node to debug. */
  readonly objectRef: ObjectRef
  readonly onClose: () => void
}

/** Configures, previews and creates a debug container in a Pod or a debug Pod on a node. */
export function DebugDialog({ context, objectRef, onClose }: DebugDialogProps) {
  const contextEntry = useContextEntry(context)
  const blockedReason = getStreamDisabledReason(contextEntry)
  const isNode = objectRef.resource.resource === 'nodes'
  const savedOptions = useSettings()?.debug ?? defaultSettings.debug
  const podWatch = useStream(
    'objects.watch',
    isNode || blockedReason !== null ? null : { context, ref: objectRef },
  )
  const podObject = podWatch.value?.object ?? null
  const containers =
    podObject === null ? [] : getPodContainers(podObject).filter(({ kind }) => kind === 'container')
  const [overrides, setOverrides] = useState<Partial<DebugOptions>>({})
  const options: DebugOptions = {
    ...savedOptions,
    target: containers[0]?.name ?? '',
    namespace: 'default',
    command: '',
    ...overrides,
  }
  const [plan, setPlan] = useState<DebugPlan | null>(null)
  const { error, ...action } = useAction()
  const runIfIdle = (task: () => Promise<void>) => action.isBusy || action.run(task)
  const preview = () =>
    runIfIdle(async () => {
      const { image, profile } = options
      changeSettings({ debug: { image, profile } }).catch(announceError)
      setPlan(
        await engine.call('terminals.planDebug', { context, target: toDebugTarget(objectRef, options) }),
      )
    })
  const applyPlan = (debugPlan: DebugPlan) => runIfIdle(() => openDebugTerminal(debugPlan).then(onClose))
  const contextName = contextEntry?.label ?? context
  const canCreate = plan !== null && plan.problem === undefined
  return (
    <ConfirmDialog
      title={`Debug ${isNode ? 'node' : 'Pod'} ${objectRef.name}`}
      isWide
      onClose={onClose}
      actions={
        plan !== null && (
          <Button autoFocus onPress={() => setPlan(null)}>
            Back
          </Button>
        )
      }
      primary={
        plan === null
          ? { text: 'Preview', isDisabled: blockedReason !== null || options.image === '', onPress: preview }
          : { text: `Create in ${contextName}`, isDisabled: !canCreate, onPress: () => applyPlan(plan) }
      }
    >
      <div className="stack gap-3" data-context-color={contextEntry?.color ?? 0}>
        {blockedReason !== null && <Banner tone="warning">{blockedReason}</Banner>}
        {error !== null && (
          <div role="alert">
            <Banner tone="bad">{[error.message, ...(error.causes ?? [])].join(' ')}</Banner>
          </div>
        )}
        {isNode && plan === null && <LeftoverPods context={context} node={objectRef.name} />}
        {blockedReason === null && plan === null && (
          <DebugFields
            options={options}
            containers={isNode ? null : containers}
            onChange={patch => setOverrides({ ...overrides, ...patch })}
            onSubmit={preview}
          />
        )}
        {plan !== null && <DebugPlanView plan={plan} />}
      </div>
    </ConfirmDialog>
  )
}

function toDebugTarget({ resource, namespace, name }: ObjectRef, options: DebugOptions): DebugTarget {
  const { image, profile } = options
  const command = options.command.split(/\s+/).filter(word => word !== '')
  return resource.resource === 'nodes'
    ? { kind: 'node', node: name, namespace: options.namespace, image, profile, command }
    : { kind: 'container', namespace, pod: name, target: options.target, image, profile, command }
}
