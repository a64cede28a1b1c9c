import type { ReactNode } from 'react'
import { ViolationLine } from '#renderer/components/problems/ViolationLine.tsx'
import { Section } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useSelectedNamespaces, useStream, withClusterScope } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import styles from '../detail/Detail.module.css'
import type { PolicyRow } from './policyRows.ts'
import { getRunScope, type PolicyAudit } from './usePolicyAudit.ts'
import { describeBlindSpot, formatViolations } from './violations.ts'

const query = { start: 0, count: 5 }

interface PolicyViolationsProps extends ContextProps {
  readonly row: PolicyRow
  readonly audit: PolicyAudit
}

/** The first few violations of a policy. Hidden if there are none. */
export function PolicyViolations({ context, row, audit }: PolicyViolationsProps): ReactNode {
  const { policy, constraint, violations } = row
  const policies = [constraint?.name ?? policy.name]
  const selected = useSelectedNamespaces(context)
  const namespaces = policy.ref?.namespace ? [policy.ref.namespace] : []
  const hasRows = violations !== null && (violations.count > 0 || violations.isPartial)
  const scope = {
    context,
    policies,
    policyKind: policy.kind,
    namespaces: namespaces.length > 0 ? namespaces : withClusterScope(selected),
    ...getRunScope(audit.run),
  }
  const view = useStream('violations.view', hasRows ? { ...scope, query } : null).value
  if (!hasRows) return null
  return (
    <Section title="Violations" subtitle={formatViolations(violations)}>
      {view?.rows.map(violation => (
        <ViolationLine
          key={JSON.stringify(violation)}
          context={context}
          violation={violation}
          omit="policy"
        />
      ))}
      <p className="hide-empty note-text">{describeBlindSpot(policy)}</p>
      {!violations.isAudited && <p className="note-text">Reported by the engine. Not audited.</p>}
      <a className={styles.text} href={urlFor.audit(context, { policies, namespaces })}>
        Open in Violations
      </a>
    </Section>
  )
}
