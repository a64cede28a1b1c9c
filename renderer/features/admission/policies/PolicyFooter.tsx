import { ChevronDown, ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { Age, Button } from '#renderer/components/ui/index.ts'
import { type Caveat, CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import { useSelectedNamespaces } from '#renderer/platform/live/index.ts'
import { formatAddress } from '#renderer/routing/index.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { getAuditCaveats } from '../audit/auditCaveats.ts'
import styles from './Policies.module.css'
import type { PolicyAudit } from './usePolicyAudit.ts'

interface PolicyFooterProps extends ContextProps {
  readonly unusedCount: number
  readonly showsUnused: boolean
  readonly onToggle: () => void
  readonly audit: PolicyAudit
  readonly sources: readonly SourceLoadState[]
}

/** The folded policies, the state of the audit and the view's caveats. */
export function PolicyFooter({
  context,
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
    ...(results.isSnapshot
      ? [{ type: 'gap', text: 'Objects that the snapshot does not include were not audited.' } as const]
      : []),
    ...getAuditCaveats(run?.view ?? null, results.summary),
  ]
  const [first, ...others] = useSelectedNamespaces(context)
  const location = others.length > 0 ? 'the selected namespaces' : first
  const unusedText = location
    ? `${pluralize(unusedCount, 'policy does', 'policies do')} not apply in ${location}`
    : `${pluralize(unusedCount, 'policy applies', 'policies apply')} nowhere`
  const Chevron = showsUnused ? ChevronDown : ChevronRight
  return (
    <div className={styles.footer}>
      {unusedCount > 0 && (
        <Button variant="quiet" isPressed={showsUnused} onPress={onToggle}>
          <Chevron size={12} aria-hidden="true" />
          {unusedText}
        </Button>
      )}
      {unusedCount > 0 && first !== undefined && (
        <a href={formatAddress({ view: 'coverage', context, namespace: others.length > 0 ? '' : first })}>
          See why
        </a>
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
