import { type ReactNode, useMemo } from 'react'
import { ViolationLine } from '#renderer/components/problems/ViolationLine.tsx'
import { Age, Button, Section } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { type ContextId, escapeHidden } from '#shared/kube/index.ts'
import type { CatalogPolicy } from '#shared/policy/catalog/types.ts'
import { cancelAudit, startAudit, useAuditRun } from '../audit/runs.ts'
import styles from '../detail/Detail.module.css'
import {
  canAudit,
  formatViolationCount,
  getPolicyViolations,
  type PolicyResults,
  type Violations,
} from './violations.ts'

const query = { start: 0, count: 5 }

/** The key of the audit run, which is shared with the Violations view. */
const getAuditKey = (context: ContextId): string => `${context} view`

export function usePolicyResults(context: ContextId): PolicyResults {
  const run = useAuditRun(getAuditKey(context))
  const summary = useStream('violations.summary', { context }).value
  // biome-ignore lint/correctness/useExhaustiveDependencies: progress updates do not affect the results
  return useMemo(() => ({ run, summary }), [run?.request, run?.endedAt, run?.error, summary])
}

interface PolicyViolationsProps extends ContextProps {
  readonly policy: CatalogPolicy
  readonly results: PolicyResults | null
  readonly constraint: string | undefined
}

export function PolicyViolations(props: PolicyViolationsProps): ReactNode {
  const { context, policy, results, constraint } = props
  const policies = [constraint ?? policy.name]
  const violations = getPolicyViolations(policy, results, constraint)
  const namespaces = policy.ref?.namespace ? [policy.ref.namespace] : []
  const hasRows = violations !== null && (violations.count > 0 || violations.isPartial)
  const scope = { context, policies, policyKind: policy.kind, namespaces }
  const view = useStream('violations.view', hasRows ? { ...scope, query } : null).value
  if (!policy.supportedTools.includes('audit') && violations === null) return null
  const run = results?.run ?? null
  const isRunning = run !== null && run.error === null && run.endedAt === null
  const auditKey = getAuditKey(context)
  const auditButton = (
    <Button onPress={() => (isRunning ? cancelAudit(auditKey) : startAudit(auditKey, { context }))}>
      {isRunning ? 'Cancel audit' : 'Run audit'}
    </Button>
  )
  return (
    <Section
      title="Violations"
      subtitle={violations === null ? undefined : formatViolationCount(violations)}
      actions={canAudit(policy) ? auditButton : undefined}
    >
      {view?.rows.map(violation => (
        <ViolationLine
          key={JSON.stringify(violation)}
          context={context}
          violation={violation}
          omit="policy"
        />
      ))}
      <p className="note-text">
        {isRunning ? 'Auditing…' : <AuditStatus run={run} violations={violations} />}
      </p>
      <a className={styles.text} href={urlFor.audit(context, { policies, namespaces })}>
        Open in Violations
      </a>
    </Section>
  )
}

function AuditStatus({
  run,
  violations,
}: Pick<PolicyResults, 'run'> & { readonly violations: Violations | null }): ReactNode {
  const failure = run?.view?.error ?? run?.error
  if (failure) return escapeHidden(`The audit failed: ${failure.message}`)
  if (violations === null) return 'Not checked.'
  if (!violations.isAudited || run?.endedAt == null) return 'Reported by the engine. Not audited.'
  return (
    <>
      {violations.isPartial && 'Some objects could not be checked. '}
      Audited <Age since={run.endedAt} /> ago.
    </>
  )
}
