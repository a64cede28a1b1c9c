import { buildDefinitions, type Definition, DefinitionList, Section } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { buildRuleMatrix } from '#shared/admission/model/format.ts'
import {
  describeNamespaceSelector,
  describeObjectSelector,
  isEmptySelector,
} from '#shared/admission/model/selectors.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from '../detail/Detail.module.css'
import { FieldManagers, MatchConditions, NameList, SettingValue } from '../detail/fields.tsx'
import { ProblemList } from '../detail/ProblemList.tsx'
import { RuleMatrix } from '../detail/RuleMatrix.tsx'
import { RequestLinks } from '../trace/RequestLinks.tsx'
import { ConnectionPath } from './ConnectionPath.tsx'
import { WebhookPolicyLinks } from './WebhookPolicyLinks.tsx'
import { WebhookStatus } from './WebhookStatus.tsx'

export interface WebhookDetailProps extends ContextProps {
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
          <RuleMatrix label={`Rules of ${webhook.name}`} rows={buildRuleMatrix(webhook.rules)} />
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
  const { webhook, matchScope: scope, wildcardResources: matchedResources } = entry
  const emptySelectorNote = ' (empty selector)'
  const isPolicyEngineWebhook = /^kyverno-resource-|^(validation|mutation)\.gatekeeper\.sh$/m.test(
    `${webhook.configuration}\n${webhook.name}`,
  )
  return buildDefinitions({
    Policies: isPolicyEngineWebhook && <WebhookPolicyLinks context={context} webhook={entry.id} />,
    Configuration: <ObjectLink context={context} target={entry.ref} />,
    'Failure policy': <SettingValue setting={webhook.failurePolicy} />,
    Timeout: <SettingValue setting={webhook.timeoutSeconds} unit=" s" />,
    'Match policy': <SettingValue setting={webhook.matchPolicy} />,
    Namespaces: `${describeNamespaceSelector(webhook.namespaceSelector)}${isEmptySelector(webhook.namespaceSelector) ? emptySelectorNote : ''}`,
    Objects: `${describeObjectSelector(webhook.objectSelector)}${isEmptySelector(webhook.objectSelector) ? emptySelectorNote : ''}`,
    'Matching resources': matchedResources.length > 0 && <NameList names={matchedResources} />,
    'Applies to': (
      <>
        {scope.currentSummary}
        {scope.namespaces !== null && !scope.isAllNamespaces && scope.namespaces.length > 0 && (
          <>
            : <NameList names={scope.namespaces} />
          </>
        )}
      </>
    ),
    Conditions: webhook.matchConditions.length === 0 && 'none',
    Reinvocation: webhook.reinvocationPolicy && <SettingValue setting={webhook.reinvocationPolicy} />,
    'Side effects': <SettingValue setting={webhook.sideEffects} />,
    'AdmissionReview versions': webhook.reviewVersions.value.join(', ') || 'not set',
    Trace: <RequestLinks context={context} rules={webhook.rules} />,
    'Field managers': <FieldManagers managers={webhook.managers} />,
  })
}
