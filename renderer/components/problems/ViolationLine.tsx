import type { ReactNode } from 'react'
import { showRollout, toExceptionSubject } from '#renderer/components/panels/rollout.ts'
import { Age, Button, Chip, type Tone } from '#renderer/components/ui/index.ts'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { formatAddress, urlFor } from '#renderer/routing/index.ts'
import type { Discovery, Violation } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, parseApiVersion } from '#shared/kube/index.ts'
import { getSourceRule, ruleLabel } from '#shared/policy/audit/labels.ts'
import type { AuditEffect } from '#shared/policy/audit/types.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './ViolationLine.module.css'

interface EffectDisplay {
  readonly label: string
  readonly tone: Tone | undefined
}

export const effectDisplay: Readonly<Record<AuditEffect, EffectDisplay>> = {
  denied: { label: 'denied', tone: 'bad' },
  reported: { label: 'failed', tone: 'bad' },
  error: { label: 'errored', tone: 'bad' },
  warned: { label: 'warned', tone: 'warning' },
  audited: { label: 'audited', tone: undefined },
  mutated: { label: 'mutated', tone: undefined },
  called: { label: 'calls webhook', tone: 'unknown' },
  unknown: { label: 'unknown', tone: 'unknown' },
}

const sourceLabels = { audit: 'Audit', report: 'Report', constraint: 'Constraint' } as const

export const getSourceLabel = ({ source }: Violation): string => sourceLabels[source ?? 'audit']

function EffectChip({ effect }: { readonly effect: AuditEffect | 'notEvaluated' }): ReactNode {
  if (effect === 'notEvaluated') return <Chip tone="unknown">not evaluated</Chip>
  return <Chip tone={effectDisplay[effect].tone}>{effectDisplay[effect].label}</Chip>
}

/** Null if the cluster does not serve the object's kind. */
export function resolveViolationRef(
  discovery: Discovery | null,
  { apiVersion, kind, namespace, name }: Violation['object'],
): ObjectRef | null {
  const { group, version } = parseApiVersion(apiVersion)
  const candidates = discovery?.resources.filter(
    info => info.kind === kind && (apiVersion === '' || info.group === group),
  )
  const info = candidates?.find(candidate => candidate.version === version) ?? candidates?.[0]
  if (info === undefined || name === '') return null
  return { resource: { group: info.group, version: info.version, resource: info.resource }, namespace, name }
}

/** Returns the URL of the violated policy, or null if it is not shown in the Policies view. */
function getPolicyUrl(context: ContextId, violation: Violation): string | null {
  const { engine = 'Kubernetes', kind, policy, binding: bindingName } = getSourceRule(violation)
  if (!['Kubernetes', 'Kyverno', 'Gatekeeper'].includes(engine) || kind.endsWith('WebhookConfiguration'))
    return null
  const namespace = /^(Policy$|Namespaced)/.test(kind) ? violation.object.namespace : ''
  const flavor =
    kind === podSecurityKind ? 'pod-security' : kind.startsWith('Mutating') ? 'mutating' : 'validating'
  const id =
    engine === 'Kubernetes' ? `${flavor}/${policy}` : [kind, namespace, policy].filter(Boolean).join('/')
  const binding = kind === 'ConstraintTemplate' && bindingName ? `${policy}/${bindingName}` : ''
  return formatAddress({ view: 'policies', context, selection: { policy: id, binding, rules: [] } })
}

interface ViolationLineProps {
  readonly context: ContextId
  readonly violation: Violation
  /** Hides the policy or object name if the surrounding page already shows it. */
  readonly omit?: 'policy' | 'object'
  readonly isMember?: boolean
}

/** Shows a violation with its full message and links to its policy and object. */
export function ViolationLine({ context, violation, omit, isMember }: ViolationLineProps): ReactNode {
  const { effect, object, objects: objectCount, message, time, change, members, count = 0 } = violation
  const ref = resolveViolationRef(useDiscovery(context), object)
  const policyUrl = change === undefined ? getPolicyUrl(context, violation) : null
  const label = ruleLabel(violation)
  const subject = isMember ? undefined : toExceptionSubject(violation)
  const objectLabel =
    objectCount === undefined
      ? [object.namespace, object.name].filter(Boolean).join('/')
      : pluralize(objectCount, 'object')
  return (
    <div className={styles.violation}>
      <div className="text-line">
        <EffectChip
          effect={effect === 'unknown' && violation.engine !== undefined ? 'notEvaluated' : effect}
        />
        {omit !== 'policy' && (policyUrl === null ? <span>{label}</span> : <a href={policyUrl}>{label}</a>)}
        {omit !== 'object' && (
          <span>
            {object.kind}{' '}
            {ref === null ? objectLabel : <a href={urlFor.object(context, ref)}>{objectLabel}</a>}
          </span>
        )}
        <span className="caption-text">
          {getSourceLabel(violation)}
          {time ? (
            <>
              , <Age since={time} /> ago
            </>
          ) : null}
        </span>
        {subject && (
          <Button variant="quiet" onPress={() => showRollout({ type: 'exempt', context, subject })}>
            Add exception…
          </Button>
        )}
      </div>
      {message}
      {members !== undefined && (
        <details className={styles.members} open={omit === undefined}>
          <summary>{count > 1 ? pluralize(count, 'result') : `1 ${members[0]?.object.kind}`}</summary>
          {members.map(member => (
            <ViolationLine
              key={JSON.stringify(member)}
              context={context}
              omit="policy"
              isMember
              violation={member.message === message ? { ...member, message: '' } : member}
            />
          ))}
          {count > members.length && 'To list all results, select “Group by nothing” in Violations.'}
        </details>
      )}
    </div>
  )
}
