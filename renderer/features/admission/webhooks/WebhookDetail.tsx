import { type Definition, DefinitionList, Section } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { isEmptySelector, namespacesInWords, objectsInWords } from '#shared/admission/model/selectors.ts'
import { ruleMatrix } from '#shared/admission/model/words.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from '../detail/Detail.module.css'
import { MatchConditions, Names, SettingValue, Writers } from '../detail/facts.tsx'
import { ProblemList } from '../detail/ProblemList.tsx'
import { RuleMatrix } from '../detail/RuleMatrix.tsx'
import { RequestLinks } from '../trace/RequestLinks.tsx'
import { CallStations } from './CallStations.tsx'
import { ServedPolicies } from './ServedPolicies.tsx'
import { WebhookStatus } from './WebhookStatus.tsx'

export interface WebhookDetailProps {
  readonly context: ContextId
  readonly entry: WebhookEntry
}

/** Shows a webhook's status, problems, rules and connection path. */
export function WebhookDetail({ context, entry }: WebhookDetailProps) {
  const { webhook } = entry
  return (
    <div className={styles.detail}>
      <div className={styles.part}>
        <WebhookStatus key={entry.id} context={context} entry={entry} />
        <ProblemList problems={entry.problems} />
      </div>
      <div className={styles.part}>
        <Section title={`${webhook.name} · rules`}>
          <RuleMatrix label={`Rules of ${webhook.name}`} rows={ruleMatrix(webhook.rules)} />
          <DefinitionList items={factsOf(context, entry)} />
          <MatchConditions conditions={webhook.matchConditions} />
        </Section>
      </div>
      <div className={styles.part}>
        <Section title="Connection path">
          <CallStations context={context} entry={entry} />
        </Section>
      </div>
    </div>
  )
}

function factsOf(context: ContextId, entry: WebhookEntry): readonly Definition[] {
  const { webhook, reach, covers } = entry
  const any = ' (empty selector)'
  const facts: Definition[] = [
    { term: 'Configuration', description: <ObjectLink context={context} target={entry.ref} /> },
    { term: 'Failure policy', description: <SettingValue setting={webhook.failurePolicy} /> },
    { term: 'Timeout', description: <SettingValue setting={webhook.timeoutSeconds} unit=" s" /> },
    { term: 'Match policy', description: <SettingValue setting={webhook.matchPolicy} /> },
    {
      term: 'Namespaces',
      description: `${namespacesInWords(webhook.namespaceSelector)}${isEmptySelector(webhook.namespaceSelector) ? any : ''}`,
    },
    {
      term: 'Objects',
      description: `${objectsInWords(webhook.objectSelector)}${isEmptySelector(webhook.objectSelector) ? any : ''}`,
    },
  ]
  if (
    /^kyverno-resource-|^(validation|mutation)\.gatekeeper\.sh$/m.test(
      `${webhook.configuration}\n${webhook.name}`,
    )
  )
    facts.unshift({ term: 'Policies', description: <ServedPolicies context={context} webhook={entry.id} /> })
  if (covers.length > 0) facts.push({ term: 'Matching resources', description: <Names names={covers} /> })
  facts.push({
    term: 'Applies to',
    description: (
      <>
        {reach.today}
        {reach.namespaces !== null && !reach.everyNamespace && reach.namespaces.length > 0 && (
          <>
            : <Names names={reach.namespaces} />
          </>
        )}
      </>
    ),
  })
  if (webhook.matchConditions.length === 0) facts.push({ term: 'Conditions', description: 'none' })
  if (webhook.reinvocationPolicy !== null) {
    facts.push({ term: 'Reinvocation', description: <SettingValue setting={webhook.reinvocationPolicy} /> })
  }
  facts.push(
    { term: 'Side effects', description: <SettingValue setting={webhook.sideEffects} /> },
    { term: 'AdmissionReview versions', description: webhook.reviewVersions.value.join(', ') || 'not set' },
    {
      term: 'Trace',
      description: <RequestLinks context={context} rules={webhook.rules} />,
    },
    { term: 'Field managers', description: <Writers writers={webhook.writers} /> },
  )
  return facts
}
