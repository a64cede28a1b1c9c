import { ChevronDown, ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { Age, Button } from '#renderer/components/ui/index.ts'
import { type Caveat, CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { getAuditCaveats } from '../audit/auditCaveats.ts'
import styles from './Policies.module.css'
import type { PolicyAudit } from './usePolicyAudit.ts'

interface PolicyFooterProps {
  readonly unusedCount: number
  readonly showsUnused: boolean
  readonly onToggle: () => void
  readonly audit: PolicyAudit
  readonly sources: readonly SourceLoadState[]
}

/** The folded policies, the state of the audit and the view's caveats. */
export function PolicyFooter({
  unusedCount,
  showsUnused,
  onToggle,
  audit,
  sources,
}: PolicyFooterProps): ReactNode {
  const { run, isRunning, results } = audit
  const failure = run?.view?.error ?? run?.error
  const caveats: readonly Caveat[] = [
    ...getSourceCaveats(sources),
    ...(failure
      ? [{ type: 'gap', text: 'Existing objects were not audited.', detail: failure.message } as const]
      : []),
    ...getAuditCaveats(run?.view ?? null, results.summary),
  ]
  const Chevron = showsUnused ? ChevronDown : ChevronRight
  return (
    <div className={styles.footer}>
      {unusedCount > 0 && (
        <Button variant="quiet" isPressed={showsUnused} onPress={onToggle}>
          <Chevron size={12} aria-hidden="true" />
          {`${pluralize(unusedCount, 'policy applies', 'policies apply')} nowhere`}
        </Button>
      )}
      <span className="spacer" />
      {isRunning && <span>Auditing…</span>}
      {run?.view?.state === 'done' && run.endedAt !== null && (
        <span>
          {`${pluralize(run.view.done, 'object')} audited `}
          <Age since={run.endedAt} /> ago
        </span>
      )}
      <Button variant="quiet" onPress={isRunning ? audit.cancel : audit.start}>
        {isRunning ? 'Cancel audit' : 'Run audit'}
      </Button>
      <CaveatChip caveats={caveats} />
    </div>
  )
}
