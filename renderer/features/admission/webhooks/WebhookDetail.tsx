import { type Definition, DefinitionList, Section } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { ruleMatrix } from '#shared/admission/model/format.ts'
import {
  describeNamespaceSelector,
  describeObjectSelector,
  isEmptySelector,
} from '#shared/admission/model/selectors.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from '../detail/Detail.module.css'
import { MatchConditions, NameList, SettingValue, Writers } from '../detail/facts.tsx'
import { ProblemList } from '../detail/ProblemList.tsx'
import { RuleMatrix } from '../detail/RuleMatrix.tsx'
import { RequestLinks } from '../trace/RequestLinks.tsx'
import { ConnectionPath } from './ConnectionPath.tsx'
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
      <div className="stack gap-4">
        <WebhookStatus key={entry.id} context={context} entry={entry} />
        <ProblemList problems={entry.problems} />
      </div>
      <div className="stack gap-4">
        <Section title={`${webhook.name} · rules`}>
          <RuleMatrix label={`Rules of ${webhook.name}`} rows={ruleMatrix(webhook.rules)} />
          <DefinitionList items={getDetails(context, entry)} />
          <MatchConditions conditions={webhook.matchConditions} />
        </Section>
      </div>
      <div className="stack gap-4">
        <Section title="Connection path">
          <ConnectionPath context={context} entry={entry} />
        </Section>
      </div>
    </div>
  )
}

function getDetails(context: ContextId, entry: WebhookEntry): readonly Definition[] {
  const { webhook, reach, covers } = entry
  const emptySelectorNote = ' (empty selector)'
  const details: Definition[] = [
    { term: 'Configuration', description: <ObjectLink context={context} target={entry.ref} /> },
    { term: 'Failure policy', description: <SettingValue setting={webhook.failurePolicy} /> },
    { term: 'Timeout', description: <SettingValue setting={webhook.timeoutSeconds} unit=" s" /> },
    { term: 'Match policy', description: <SettingValue setting={webhook.matchPolicy} /> },
    {
      term: 'Namespaces',
      description: `${describeNamespaceSelector(webhook.namespaceSelector)}${isEmptySelector(webhook.namespaceSelector) ? emptySelectorNote : ''}`,
    },
    {
      term: 'Objects',
      description: `${describeObjectSelector(webhook.objectSelector)}${isEmptySelector(webhook.objectSelector) ? emptySelectorNote : ''}`,
    },
  ]
  if (
    /^kyverno-resource-|^(validation|mutation)\.gatekeeper\.sh$/m.test(
      `${webhook.configuration}\n${webhook.name}`,
    )
  )
    details.unshift({
      term: 'Policies',
      description: <ServedPolicies context={context} webhook={entry.id} />,
    })
  if (covers.length > 0)
    details.push({ term: 'Matching resources', description: <NameList names={covers} /> })
  details.push({
    term: 'Applies to',
    description: (
      <>
        {reach.currentSummary}
        {reach.namespaces !== null && !reach.everyNamespace && reach.namespaces.length > 0 && (
          <>
            : <NameList names={reach.namespaces} />
          </>
        )}
      </>
    ),
  })
  if (webhook.matchConditions.length === 0) details.push({ term: 'Conditions', description: 'none' })
  if (webhook.reinvocationPolicy !== null) {
    details.push({ term: 'Reinvocation', description: <SettingValue setting={webhook.reinvocationPolicy} /> })
  }
  details.push(
    { term: 'Side effects', description: <SettingValue setting={webhook.sideEffects} /> },
    { term: 'AdmissionReview versions', description: webhook.reviewVersions.value.join(', ') || 'not set' },
    {
      term: 'Trace',
      description: <RequestLinks context={context} rules={webhook.rules} />,
    },
    { term: 'Field managers', description: <Writers writers={webhook.writers} /> },
  )
  return details
}
