import type { ReactNode } from 'react'
import { useWebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { kindOf } from '#shared/kinds/index.ts'
import { fieldsOf, isSet } from '#shared/kube/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import { BackendSection } from './BackendSection.tsx'
import { CrdSections } from './definition/CrdSections.tsx'
import { TableSection } from './FieldView.tsx'
import { NamespaceSections } from './NamespaceSections.tsx'
import { buildHealthTable, isWebhookConfiguration } from './webhookHealth.ts'

/** The parts of a summary that are interactive or need data from other objects. */
export function KindSections(): ReactNode {
  const { object } = useCurrentObject()
  const { group, kind } = kindOf(object)
  switch (`${group}/${kind}`) {
    case '/Namespace':
      return <NamespaceSections />
    case 'apiextensions.k8s.io/CustomResourceDefinition':
      return <CrdSections />
    case 'apiregistration.k8s.io/APIService':
      return (
        isSet(object, 'spec', 'service') && (
          <BackendSection title="Aggregated API server" clientConfig={fieldsOf(object.spec)} />
        )
      )
    default:
      return isWebhookConfiguration(object) && <WebhookHealth />
  }
}

/** Summarizes the health of this configuration's webhooks. */
export function WebhookHealth() {
  const { context, ref } = useCurrentObject()
  const { value } = useStream('admission.webhooks', { context })
  const statuses = useWebhookStatuses(context)
  if (value === null) return null
  return (
    <TableSection
      table={buildHealthTable(value.webhooks, ref, statuses)}
      actions={<a href={urlFor.webhooks(context)}>All webhooks</a>}
    />
  )
}
