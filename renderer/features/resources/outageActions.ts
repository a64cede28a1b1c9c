import { openOutage, outageLabel } from '#renderer/components/panels/outage.ts'
import { kindInfoForResource } from '#shared/kinds/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import type { StreamAction } from './streamActions.ts'

interface OutageAction extends Pick<StreamAction, 'label' | 'aliases' | 'run'> {
  readonly id: 'outage'
}

/** Empty unless the object is a node. The forecast only reads, so every context offers it. */
export function getOutageActions(context: ContextId, { resource, name }: ObjectRef): readonly OutageAction[] {
  if (kindInfoForResource(resource)?.kind !== 'Node') return []
  const run = (): void => openOutage(context, { type: 'node', name })
  return [{ id: 'outage', label: outageLabel, aliases: ['outage', 'forecast'], run }]
}
