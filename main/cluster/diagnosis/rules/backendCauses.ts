/** Finds the network policy that keeps the API server from reaching a failing webhook or aggregated API. */

import { linkByName, toLinkedObject } from '#main/cluster/model/index.ts'
import { type Failure, kinds } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { createExplanation, type Explanation, type RuleContext, toLink } from './causes.ts'
import { RouteCauses } from './routeCauses.ts'

/** These errors show that the backend was reached, or that the call failed before a connection. */
const otherErrorPattern =
  /x509|certificate|caBundle|tls:|bad status|invalid|error on the server|could not find|json/i

export function explainIsolatedBackend(failure: Failure, { model }: RuleContext): Explanation | null {
  const { code, responsibleObject, errorKey, detail } = failure
  const wasCalled = code === 'webhook' ? !!failure.service : code === 'apiService' || code === 'conversion'
  if (!wasCalled || otherErrorPattern.test(detail.replace(/^Webhook \S+|https:\S+/g, ''))) return null
  const object = model.readObject(toLink(model, responsibleObject))
  const webhook =
    listAt(object, 'webhooks').find(item => `webhook|${textAt(item, 'name')}` === errorKey) ??
    at(object, 'spec', 'conversion', 'webhook')
  const target = at(webhook, 'clientConfig', 'service') ?? at(object, 'spec', 'service')
  if (!target) return null
  const [service] = model.find(
    linkByName(model, kinds.service, textAt(target, 'namespace'), textAt(target, 'name')),
  ).resources
  const blocker = service && new RouteCauses(model).findApiServerBlocker(service, at(target, 'port') ?? 443)
  if (!service || !blocker) return null
  const { policy, ports } = blocker
  const explanation = createExplanation('networkPolicy', policy, {
    title: `${policy.kind.kind} ${policy.name} cuts off Service ${service.name} from the API server`,
    detail: `No ingress rule lets the API server reach ${ports} on the Pods. Allow this port in the policy.`,
  })
  return { ...explanation, chain: [toLinkedObject(service)] }
}
