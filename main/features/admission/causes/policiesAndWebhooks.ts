import type { Sources } from '#main/cluster/live/index.ts'
import { matchRules } from '#shared/admission/matching/ruleMatch.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { type Denial, isMalfunction } from '#shared/admission/trace/denials.ts'
import type { CauseTarget, DenialCause } from '#shared/ipc/index.ts'
import { at, itemsOf, listAt, textAt } from '#shared/kube/index.ts'
import { readPolicies } from '../policies.ts'
import { describeStaleCache, findExistingParameter, isMissingParameterError } from '../staleParameters.ts'
import { getShortMessage, joinDetails, toLookupResult } from './lookup.ts'

const group = 'admissionregistration.k8s.io'
const toLinkedObject = (kind: string, name: string) => ({ kind, group, namespace: '', name, ref: null })

export function findPolicyCause(denial: Denial, sources: Sources): DenialCause {
  const { kind, name, phase, binding = '' } = denial.attribution
  const policies = sources.readKind(group, kind)
  const policy = itemsOf(policies).find(({ metadata }) => metadata.name === name)
  const label = `${kind} ${name}`
  if (policy === undefined) return toLookupResult(label, [policies], [])
  const toSelectionId = (objectName: string): string =>
    objectName === '' ? '' : `${phase === 'mutatingPolicy' ? 'mutating' : 'validating'}/${objectName}`
  const misconfiguredPart = /^failedtoconfigure(binding|policy)/.exec(denial.message.replaceAll(' ', ''))?.[1]
  const rules = matchRules(policy, denial.message)
  const titles = formatNameList(rules.map(({ title }) => title))
  const isBindingError = misconfiguredPart === 'binding' && binding !== ''
  const inventory = isMissingParameterError(denial.message) ? readPolicies(sources) : null
  if (
    inventory?.sources.some(({ state }) => state === 'loading') ||
    inventory?.bindings.some(({ params }) => params.type === 'loading')
  )
    return { state: 'loading', targets: [], note: '' }
  const parameter = inventory && findExistingParameter(denial, inventory, sources)
  const target: CauseTarget = {
    type: 'policy',
    object: isBindingError ? toLinkedObject(`${kind}Binding`, binding) : toLinkedObject(kind, name),
    title: isBindingError ? `Binding ${binding}` : `Policy ${name}`,
    detail: joinDetails(
      denial.isWarning ? 'Warning' : '',
      rules.length > 1 ? `Ambiguous: ${titles} can produce this message` : titles,
      rules.length === 0 && misconfiguredPart === undefined ? 'No current rule matches this message' : '',
      isBindingError ? `Policy ${name}` : binding && `Binding ${binding}`,
      parameter ? describeStaleCache(parameter.label) : getShortMessage(denial),
    ),
    selection: {
      policy: isBindingError ? '' : toSelectionId(name),
      binding: toSelectionId(binding),
      rules: rules.map(({ path }) => path),
    },
  }
  return toLookupResult(label, [policies], [target])
}

function readWebhooks(sources: Sources) {
  const phases = ['Mutating', 'Validating']
  const lists = phases.map(phase => sources.readKind(group, `${phase}WebhookConfiguration`))
  const webhooks = lists.flatMap((list, index) =>
    itemsOf(list).flatMap(object =>
      listAt(object, 'webhooks').map(entry => ({
        phase: phases[index] ?? '',
        name: object.metadata.name,
        webhook: textAt(entry, 'name'),
        timeoutSeconds: Number(at(entry, 'timeoutSeconds') ?? 10),
      })),
    ),
  )
  return { lists, webhooks }
}

export function toWebhookTarget(
  { phase, name, webhook }: Record<'phase' | 'name' | 'webhook', string>,
  detail: string,
): CauseTarget {
  return {
    type: 'webhook',
    object: toLinkedObject(`${phase}WebhookConfiguration`, name),
    title: `Webhook ${webhook}`,
    detail: joinDetails(`${phase}WebhookConfiguration ${name}`, detail),
    selection: { webhook, configuration: `${phase.toLowerCase()}/${name}` },
  }
}

const callErrorHints: readonly (readonly [RegExp, string])[] = [
  [/unknown authority/, 'caBundle lacks the CA that signed the webhook’s certificate'],
  [/x509/, 'The webhook’s certificate is expired or has the wrong DNS name'],
  [/deadline exceeded|Client\.Timeout/, 'The webhook did not respond within timeoutSeconds'],
  [/connection refused/, 'Nothing listens on the webhook’s port'],
]

export function findWebhookCause(denial: Denial, sources: Sources): DenialCause {
  const { lists, webhooks } = readWebhooks(sources)
  const matches = webhooks.filter(({ webhook }) => webhook === denial.attribution.webhook)
  const [, hint = ''] =
    callErrorHints.find(([pattern]) => isMalfunction(denial) && pattern.test(denial.message)) ?? []
  const detail = denial.compactPhrase.endsWith('doesnotsupportdryrun')
    ? 'The webhook does not support dry run, because its sideEffects is not None or NoneOnDryRun'
    : joinDetails(hint, getShortMessage(denial))
  const targets = matches.map(entry => toWebhookTarget(entry, detail))
  return toLookupResult(`Webhook ${denial.attribution.webhook}`, lists, targets)
}

/**
 * The API server times out a write after 34 s. Mutating webhooks run in sequence, so four default timeouts
 * exceed that.
 */
export function findTimeoutCause(sources: Sources): DenialCause {
  const { lists, webhooks } = readWebhooks(sources)
  const slowWebhooks = webhooks.filter(({ timeoutSeconds }) => timeoutSeconds > 10)
  const mutating = webhooks.filter(({ phase }) => phase === 'Mutating')
  const targets = (slowWebhooks.length > 0 || mutating.length < 4 ? slowWebhooks : mutating)
    .sort((a, b) => b.timeoutSeconds - a.timeoutSeconds)
    .map(entry => toWebhookTarget(entry, `Can delay a request by ${entry.timeoutSeconds} s`))
  const cause = toLookupResult('Webhook with a long timeout', lists, targets)
  const note = 'A timeout does not name its cause. Trace the request to see which webhooks it calls.'
  return cause.state === 'found' ? { ...cause, note } : cause
}
