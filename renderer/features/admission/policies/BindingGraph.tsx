import { type ReactNode, useMemo } from 'react'
import { GraphView } from '#renderer/components/graph/GraphView.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { buildBindingGraph } from './bindingGroup.ts'
import styles from './Policies.module.css'
import { getPolicyViolations, type PolicyResults } from './violations.ts'

interface BindingGraphProps extends ContextProps {
  readonly policy: CatalogPolicy
  readonly namespaces: PolicyCatalog['namespaces']
  readonly results: PolicyResults | null
  readonly selected: string | null
  readonly onSelect: (node: string | null) => void
}

const rowHeightPx = 78
/** Limits the height. The user pans to see further rows. */
const maxRows = 4

export function BindingGraph({
  context,
  policy,
  namespaces,
  results,
  ...selectionProps
}: BindingGraphProps): ReactNode {
  const groups = useMemo(
    () => [buildBindingGraph(policy, namespaces, getPolicyViolations(policy, results))],
    [policy, namespaces, results],
  )
  const rowCount = Math.min(policy.bindings.length, maxRows)
  const open = (nodeId: string): void => {
    const binding = policy.bindings.find(({ id }) => nodeId.endsWith(` ${id}`))
    const { ref } = binding ?? policy
    if (ref) navigate(urlFor.object(context, ref))
  }
  return (
    <div className={styles.graph} style={{ height: rowCount * rowHeightPx + 42 }}>
      <GraphView
        {...selectionProps}
        isCompact
        label="Binding graph"
        groups={groups}
        resetKey={policy.id}
        fileName={policy.name}
        onOpen={open}
      />
    </div>
  )
}
