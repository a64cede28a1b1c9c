import { type ReactNode, useState } from 'react'
import { openOutage, outageLabel } from '#renderer/components/panels/outage.ts'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { Button, ScrollRegion, Section, Select, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { probeServersForFindings, useContextEntry, useFindings } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { WebhookTest } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { describeResources } from '#shared/admission/model/format.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import detailStyles from '../detail/Detail.module.css'
import { NamespaceLinks } from '../detail/NamespaceLinks.tsx'
import { ProblemList } from '../detail/ProblemList.tsx'
import { ReadSecretsButton } from '../findings/ReadSecretsButton.tsx'
import { RequestLinks } from '../trace/RequestLinks.tsx'
import { type Assessment, describeNamespaces } from './assessWebhook.ts'
import { ConnectionChain } from './ConnectionChain.tsx'
import { getConnection } from './connection.ts'
import { TestButton } from './TestButton.tsx'
import styles from './WebhookDetail.module.css'
import { WebhookPolicyLinks } from './WebhookPolicyLinks.tsx'
import { WebhookSettings } from './WebhookSettings.tsx'
import { WebhookStatus } from './WebhookStatus.tsx'

interface WebhookDetailProps extends ContextProps {
  readonly selected: Assessment
  /** The webhooks of the same configuration, including the selected one. */
  readonly siblings: readonly Assessment[]
  readonly onSelect: (id: string) => void
}

type EntryProps = ContextProps & { readonly entry: WebhookEntry }

/** Shows a webhook's effect, its connection, the cause of a failure and what the webhook checks. */
export function WebhookDetail({ context, selected, siblings, onSelect }: WebhookDetailProps): ReactNode {
  const { entry, health, tone } = selected
  const [test, setTest] = useState<{ readonly id: string; readonly result: WebhookTest | null } | null>(null)
  const cause = useCause(context, selected)
  const isCluster = useContextEntry(context)?.origin === 'kubeconfig'
  const options = siblings.map(item => ({
    id: item.entry.id,
    label: item.entry.webhook.name,
    detail: item.label,
  }))
  const headline = describeEffect(selected)
  return (
    <>
      <div className={detailStyles.header}>
        <StatusIcon tone={tone} />
        <h2 className={styles.title} title={headline}>
          {headline}
        </h2>
        {siblings.length > 1 && (
          <Select
            label={`${siblings.length} webhooks:`}
            options={options}
            value={entry.id}
            onChange={onSelect}
          />
        )}
        {isCluster && (
          <TestButton
            key={entry.id}
            context={context}
            entry={entry}
            onResult={result => setTest({ id: entry.id, result })}
          />
        )}
        <Button onPress={() => navigate(urlFor.object(context, entry.ref, 'yaml'))}>YAML</Button>
      </div>
      <ScrollRegion className={detailStyles.scroller} aria-label="Webhook details">
        <div className={styles.body}>
          <ConnectionChain context={context} connection={getConnection(selected, cause)} />
          <div className={styles.columns}>
            {health && (
              <WebhookStatus
                {...{ context, health, cause }}
                testResult={test?.id === entry.id ? test.result : null}
              />
            )}
            <Scope context={context} entry={entry} />
            <Outage context={context} entry={entry} />
          </div>
          <ProblemList problems={entry.problems} />
          <WebhookSettings context={context} entry={entry} />
        </div>
      </ScrollRegion>
    </>
  )
}

function useCause(context: ContextId, { entry: { ref }, health }: Assessment): ClusterProblem | undefined {
  const problems = useProblems(context)?.problems
  if (health?.status !== 'failing') return undefined
  return problems?.find(({ chain }) =>
    chain.some(item => item.ref?.name === ref.name && item.ref.resource.resource === ref.resource.resource),
  )
}

function describeEffect({ entry, state, label }: Assessment): string {
  const { name, rules } = entry.webhook
  const { hasNamespacedKinds, isNarrowed } = entry.matchScope
  const resources = `${isNarrowed ? 'some ' : ''}${describeResources(rules)}`
  const scope = hasNamespacedKinds ? `${resources} in ${describeNamespaces([entry])}` : resources
  if (state === 'blocked') return `${name} is blocking requests for ${scope}`
  return state === 'bypassed' ? `${name} is bypassed for ${scope}` : `${name}: ${label}`
}

function Scope({ context, entry }: EntryProps): ReactNode {
  const { id, webhook, matchScope, ruleSummary, scopeSummary } = entry
  const { namespaces, isAllNamespaces, currentSummary } = matchScope
  const isEngine = /^kyverno-resource-|^(validation|mutation)\.gatekeeper\.sh$/m.test(
    `${webhook.configuration}\n${webhook.name}`,
  )
  return (
    <Section title="Requests">
      <div className={detailStyles.text}>
        <p className="strong">{ruleSummary}</p>
        <p className="secondary-text">{scopeSummary}</p>
        <p className="underlined-links">
          {namespaces?.length && !isAllNamespaces ? (
            <NamespaceLinks key={id} context={context} names={namespaces} />
          ) : (
            `Now: ${currentSummary}`
          )}
        </p>
        {isEngine && (
          <div className={`underlined-links ${detailStyles.row}`}>
            Policies: <WebhookPolicyLinks context={context} webhook={id} />
          </div>
        )}
        <p className="underlined-links">
          Trace: <RequestLinks context={context} rules={webhook.rules} />
        </p>
      </div>
    </Section>
  )
}

function Outage({ context, entry: { webhook } }: EntryProps): ReactNode {
  const { phase, configuration, name, failurePolicy, timeoutSeconds } = webhook
  const { origin, isReadOnly } = useContextEntry(context) ?? {}
  const findings = useFindings(context).value
  return (
    <Section title="When it is down">
      <p className={detailStyles.text}>
        {failurePolicy.value === 'Ignore'
          ? `Requests continue without the webhook after at most ${timeoutSeconds.value} s.`
          : `Requests fail after at most ${timeoutSeconds.value} s.`}
      </p>
      <div className={detailStyles.row}>
        <Button onPress={() => openOutage(context, { type: 'webhook', phase, configuration, name })}>
          {outageLabel}
        </Button>
        {origin === 'kubeconfig' && !isReadOnly && (
          <span title="Performs a TLS handshake with one Pod of each webhook Service over a port forward">
            <Button onPress={() => probeServersForFindings(context)}>Check TLS</Button>
          </span>
        )}
        {findings && <ReadSecretsButton context={context} result={findings} />}
      </div>
    </Section>
  )
}
