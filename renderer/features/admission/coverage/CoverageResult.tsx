import type { ReactNode } from 'react'
import { type Mark, MarkLabel } from '#renderer/components/matrix/Matrix.tsx'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { type Coverage, coverageLabels } from '#shared/policy/catalog/coverage.ts'
import type { CoverageState } from '#shared/policy/catalog/types.ts'

export const stateMarks: Readonly<Record<CoverageState, Mark>> = {
  failing: 'failure',
  enforced: 'dot',
  unknown: 'diamond',
  warned: 'triangle',
  audited: 'square',
  mutated: 'plus',
  called: 'arrow',
  exempt: 'ring',
  inactive: 'dash',
}

export function StateLabel({ state }: { readonly state: CoverageState }): ReactNode {
  return <MarkLabel mark={stateMarks[state]} label={coverageLabels[state]} />
}

interface BindingReasonsProps extends ContextProps {
  /** The policy name. If the policy's only binding has the same name, the binding name is omitted. */
  readonly policy: string
  readonly results: Coverage['results']
}

/** Explains the coverage state of each binding, one per line. */
export function BindingReasons({ context, policy, results }: BindingReasonsProps): ReactNode {
  return results.map(({ binding, state, reason }) => (
    <div key={binding?.id ?? ''} className="underlined-links note-text">
      {binding && (results.length > 1 || binding.name !== policy) && (
        <>
          {binding.ref ? <ObjectLink context={context} target={binding.ref} /> : binding.name}
          {results.length > 1 ? ` (${coverageLabels[state]}): ` : ': '}
        </>
      )}
      {[reason, ...(state === 'exempt' || state === 'inactive' ? [] : (binding?.restrictions ?? []))].join(
        ' ',
      )}
    </div>
  ))
}
