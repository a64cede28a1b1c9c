import type { ReactNode } from 'react'
import { Chip } from '#renderer/components/ui/index.ts'
import {
  deliveryKindOf,
  type Health,
  healthLabel,
  healthOf,
  healthTone,
  isFluxObject,
} from '#shared/kinds/index.ts'
import { useCurrentObject } from './currentObject.ts'
import { useObjectMapStream } from './tree/useObjectMap.ts'

export function HealthChip(): ReactNode {
  const { object } = useCurrentObject()
  const health = healthOf(object)
  const needsSource = health.state === 'healthy' && isFluxObject(object) && deliveryKindOf(object) !== null
  return needsSource ? <DiagnosedChip health={health} /> : renderChip(health)
}

/** Flux keeps a delivery Ready while its source fails, which only the diagnosis can see. */
function DiagnosedChip({ health }: { readonly health: Health }): ReactNode {
  const node = useObjectMapStream().value?.groups[0]?.nodes.find(({ isFocused }) => isFocused)
  return renderChip(node?.cause ? node.health : health)
}

function renderChip(health: Health): ReactNode {
  const label = healthLabel(health)
  return label !== '' && <Chip tone={healthTone(health.state) ?? undefined}>{label}</Chip>
}
