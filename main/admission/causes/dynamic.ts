/** Causes in admission policies and webhooks. */
import { type Denial, matchRules, namesInWords } from '../../../shared/admission/index.ts'
import type { CauseTarget, DenialCause } from '../../../shared/ipc/index.ts'
import { itemsOf, listAt, textAt } from '../../../shared/kube/index.ts'
import type { Sources } from '../../live/index.ts'
import { joinDetails, lookupResult, shortMessage } from './lookup.ts'

const group = 'admissionregistration.k8s.io'

export function policyCause(denial: Denial, sources: Sources): DenialCause {
  const { kind, name, phase, binding = '' } = denial.who
  const policies = sources.readKind(group, kind)
  const policy = itemsOf(policies).find(({ metadata }) => metadata.name === name)
  const subject = `${kind} ${name}`
  if (policy === undefined) return lookupResult(subject, [policies], [])
  const idOf = (object: string): string =>
    object === '' ? '' : `${phase === 'mutatingPolicy' ? 'mutating' : 'validating'}/${object}`
  const faultyPart = /^failedtoconfigure(binding|policy)/.exec(denial.message.replaceAll(' ', ''))?.[1]
  const rules = matchRules(policy, denial.message)
  const titles = namesInWords(rules.map(({ title }) => title))
  const isBindingFault = faultyPart === 'binding' && binding !== ''
  const target: CauseTarget = {
    type: 'policy',
    title: isBindingFault ? `Binding ${binding}` : `Policy ${name}`,
    detail: joinDetails(
      denial.isWarning ? 'Warning' : '',
      rules.length > 1 ? `Ambiguous: ${titles} can produce this message` : titles,
      rules.length === 0 && faultyPart === undefined ? 'No current rule matches this message' : '',
      isBindingFault ? `Policy ${name}` : binding && `Binding ${binding}`,
      shortMessage(denial),
    ),
    selection: {
      policy: isBindingFault ? '' : idOf(name),
      binding: idOf(binding),
      rules: rules.map(({ path }) => path),
    },
  }
  return lookupResult(subject, [policies], [target])
}

export function webhookCause(denial: Denial, sources: Sources): DenialCause {
  const { webhook = '' } = denial.who
  const lists = (['Mutating', 'Validating'] as const).map(phase => ({
    phase,
    known: sources.readKind(group, `${phase}WebhookConfiguration`),
  }))
  const targets = lists.flatMap(({ phase, known }) =>
    itemsOf(known)
      .filter(object => listAt(object, 'webhooks').some(each => textAt(each, 'name') === webhook))
      .map(
        ({ metadata: { name } }): CauseTarget => ({
          type: 'webhook',
          title: `Webhook ${webhook}`,
          detail: joinDetails(`${phase}WebhookConfiguration ${name}`, shortMessage(denial)),
          selection: { webhook, configuration: `${phase.toLowerCase()}/${name}` },
        }),
      ),
  )
  return lookupResult(
    `Webhook ${webhook}`,
    lists.map(({ known }) => known),
    targets,
  )
}
