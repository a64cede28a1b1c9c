import type { ReactNode } from 'react'
import { buildDefinitions, type Definition, DefinitionList, Section } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { type Certificate, commonName } from '#shared/admission/model/certificates.ts'
import { buildRuleMatrix } from '#shared/admission/model/format.ts'
import {
  describeNamespaceSelector,
  describeObjectSelector,
  isEmptySelector,
} from '#shared/admission/model/selectors.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { FieldManagers, MatchConditions, NameList, SettingValue } from '../detail/fields.tsx'
import { RuleMatrix } from '../detail/RuleMatrix.tsx'
import styles from './WebhookDetail.module.css'

const maxItems = 6

/** Every setting of a webhook, folded. */
export function WebhookSettings({
  context,
  entry,
}: ContextProps & { readonly entry: WebhookEntry }): ReactNode {
  const { webhook } = entry
  return (
    <details>
      <summary className="note-text">All settings</summary>
      <div className={styles.settings}>
        <Section title="Rules">
          <RuleMatrix label={`Rules of ${webhook.name}`} rows={buildRuleMatrix(webhook.rules)} />
          <DefinitionList items={getSettings(context, entry)} />
          <MatchConditions conditions={webhook.matchConditions} />
        </Section>
        <Section title="Client configuration">
          <DefinitionList items={getClientSettings(context, entry)} />
        </Section>
      </div>
    </details>
  )
}

function getSettings(
  context: ContextId,
  { ref, webhook, wildcardResources }: WebhookEntry,
): readonly Definition[] {
  const emptyNote = ' (empty selector)'
  return buildDefinitions({
    Configuration: <ObjectLink context={context} target={ref} />,
    'Failure policy': <SettingValue setting={webhook.failurePolicy} />,
    Timeout: <SettingValue setting={webhook.timeoutSeconds} unit=" s" />,
    'Match policy': <SettingValue setting={webhook.matchPolicy} />,
    Namespaces: `${describeNamespaceSelector(webhook.namespaceSelector)}${isEmptySelector(webhook.namespaceSelector) ? emptyNote : ''}`,
    Objects: `${describeObjectSelector(webhook.objectSelector)}${isEmptySelector(webhook.objectSelector) ? emptyNote : ''}`,
    'Matching resources': wildcardResources.length > 0 && <NameList names={wildcardResources} />,
    Conditions: webhook.matchConditions.length === 0 && 'none',
    Reinvocation: webhook.reinvocationPolicy && <SettingValue setting={webhook.reinvocationPolicy} />,
    'Side effects': <SettingValue setting={webhook.sideEffects} />,
    'AdmissionReview versions': webhook.reviewVersions.value.join(', ') || 'not set',
    'Field managers': <FieldManagers managers={webhook.managers} />,
  })
}

function getClientSettings(
  context: ContextId,
  { path, bundle, webhook }: WebhookEntry,
): readonly Definition[] {
  const { slices = [], pods = [] } = path.service ?? {}
  const renderLink = (ref: ObjectRef, state: string): ReactNode => (
    <div key={ref.name}>
      <ObjectLink context={context} target={ref}>
        {ref.name}
      </ObjectLink>{' '}
      {state}
    </div>
  )
  return buildDefinitions({
    Address: path.address || 'Neither clientConfig.service nor clientConfig.url is set.',
    Conflict:
      webhook.client.type === 'both' && 'clientConfig sets both url and service, but only one is allowed.',
    'Required DNS name': path.serverName,
    'CA bundle':
      bundle === null
        ? 'None. The API server uses its system roots.'
        : limit(bundle.certificates.map(renderCertificate)),
    'Invalid data':
      bundle !== null && bundle.invalidCount > 0 && pluralize(bundle.invalidCount, 'invalid PEM block'),
    EndpointSlices: limit(slices.map(({ ref, ready, total }) => renderLink(ref, `${ready}/${total} ready`))),
    Pods: limit(
      pods.map(pod =>
        renderLink(pod.ref, pod.isTerminating ? 'terminating' : pod.isReady ? 'ready' : 'not ready'),
      ),
    ),
  })
}

function limit(items: readonly ReactNode[]): ReactNode {
  return (
    items.length > 0 && (
      <>
        {items.slice(0, maxItems)}
        {items.length > maxItems && `and ${items.length - maxItems} more`}
      </>
    )
  )
}

const dateFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium' })

function renderCertificate(certificate: Certificate): ReactNode {
  const { subject, issuer, fingerprint, serial, notBefore, notAfter, isCertificateAuthority } = certificate
  const facts = [
    issuer === subject ? 'self-signed' : `issued by ${commonName(issuer)}`,
    ...(isCertificateAuthority ? [] : ['not a CA']),
    `${dateFormat.format(notBefore)} – ${dateFormat.format(notAfter)}`,
  ]
  return (
    <div key={fingerprint} title={`serial ${serial}\nSHA-256 ${fingerprint}`}>
      <span className="mono-text">{subject}</span> <span className="secondary-text">{facts.join(' · ')}</span>
    </div>
  )
}
