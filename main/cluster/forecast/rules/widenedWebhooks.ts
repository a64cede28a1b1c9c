/** A webhook that already fails does new harm if a change sends it more requests. */

import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { type Webhook, webhookKind } from '#shared/admission/model/webhooks.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { listWebhooks } from './recovery.ts'
import type { Settlement } from './settle.ts'

/** Ignores namespaces, which `findNewFailures` compares. */
export function isWidened({ responsibleObject, errorKey }: Failure, { before, after }: Settlement): boolean {
  const isResponsible = ({ phase, configuration, name }: Webhook): boolean =>
    errorKey === `webhook|${name}` &&
    configuration === responsibleObject.name &&
    webhookKind(phase) === responsibleObject.kind
  const old = listWebhooks(before).find(isResponsible)
  const planned = listWebhooks(after).find(isResponsible)
  if (old === undefined || planned === undefined || old === planned) return false
  const filters = listFilters(planned)
  return (
    planned.rules.some(rule => !isCovered(rule, old.rules)) ||
    listFilters(old).some(filter => !filters.some(other => isEqual(filter, other)))
  )
}

function listFilters({ objectSelector, matchConditions }: Webhook): readonly unknown[] {
  return [...objectSelector.requirements, ...matchConditions.map(({ expression }) => expression)]
}

/** A wildcard in `rule` is matched as a name, so only another wildcard covers it. */
function isCovered(rule: Rule, others: readonly Rule[]): boolean {
  const candidates = others.filter(({ scope }) => scope === '*' || scope === rule.scope)
  return rule.resources.every(pattern => {
    const [resource = '', subresource = ''] = pattern.split('/')
    const request = { resource, subresource, version: '', namespaced: true }
    return rule.operations.every(operation =>
      rule.apiGroups.every(group =>
        candidates.some(other => ruleMatches({ ...other, scope: '*' }, { ...request, operation, group })),
      ),
    )
  })
}
