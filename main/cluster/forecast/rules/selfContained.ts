/** Finds the changes whose forecast does not depend on cluster-scoped configuration. */

import type { ObjectChange } from '#shared/overlay/index.ts'
import { changedObject, hasFieldChanged } from './clusterSide.ts'
import type { Settlement } from './settle.ts'
import { isControllerKind } from './workloads.ts'

/** These are read only to find failing webhooks, policies and APIs, and to check the next Pod. */
export const platformKinds: ReadonlySet<string> = new Set([
  'APIService',
  'CustomResourceDefinition',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'Namespace',
  'Node',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
])

/** Whatever needs one of these already fails without it. ConfigMaps and Secrets are absent, because policies use them as parameters. */
const addableKinds: ReadonlySet<string> = new Set(['/Service', 'networking.k8s.io/Ingress'])

/**
 * Whether the changes start and stop no Pod, change no next Pod, and take nothing from the backend of a webhook
 * or API. The admission of the writes themselves is checked when they are planned.
 */
export function isSelfContained({ before, rollouts, workloadIds }: Settlement): boolean {
  const { changes } = before.context
  const linkOf = (change: ObjectChange) => before.linkTo(changedObject(change))
  const isHarmless = (change: ObjectChange): boolean => {
    const { kind } = linkOf(change)
    if (change.after === null) return false
    if (change.before === null) return addableKinds.has(kind.key)
    if (kind.key === 'networking.k8s.io/Ingress') return true
    return (isControllerKind(kind) || kind.key === '/Service') && !hasFieldChanged(change, 'spec')
  }
  const changedIds = new Set(changes.map(change => linkOf(change).id))
  return (
    rollouts.length === 0 && changes.every(isHarmless) && [...workloadIds].every(id => changedIds.has(id))
  )
}
