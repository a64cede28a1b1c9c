import type { ReactNode } from 'react'
import {
  buildDefinitions,
  Chip,
  type Definition,
  DefinitionList,
  Section,
} from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { buildRuleMatrix } from '#shared/admission/model/format.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { createNamespaceResolver } from '#shared/policy/catalog/coverage.ts'
import type { CatalogBinding, CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import styles from '../detail/Detail.module.css'
import { ProblemChips } from '../detail/ProblemList.tsx'
import { RuleMatrix } from '../detail/RuleMatrix.tsx'
import { namespaceRef } from '../namespaceRef.ts'
import { formatBindingScope } from './policyPaths.ts'

const maxLinks = 12
const titlesByRole: Readonly<Record<string, string>> = { Constraint: 'Constraints', Rule: 'Scopes' }

interface BindingListProps extends ContextProps {
  readonly bindings: readonly CatalogBinding[]
  readonly namespaces: PolicyCatalog['namespaces']
  readonly selected: string | undefined
}

export function BindingList({ context, bindings, namespaces, selected }: BindingListProps): ReactNode {
  if (bindings.length === 0) return null
  const resolveNamespaces = createNamespaceResolver(namespaces)
  return (
    <Section title={titlesByRole[bindings[0]?.caption ?? ''] ?? 'Bindings'} subtitle={bindings.length}>
      <ul className="spaced-column">
        {bindings.map(binding => (
          <li
            key={binding.id}
            className={`stack gap-1 ${binding.id === selected ? styles.marked : ''}`}
            aria-current={binding.id === selected || undefined}
          >
            <div className={styles.row}>
              {binding.ref === null ? binding.name : <ObjectLink context={context} target={binding.ref} />}
              {binding.actions.map(action => (
                <Chip key={action}>{action}</Chip>
              ))}
              <ProblemChips problems={binding.problems} max={2} />
            </div>
            <DefinitionList items={getBindingDetails(context, binding, resolveNamespaces(binding))} />
            <ResourceRules name={binding.name} source={binding} />
          </li>
        ))}
      </ul>
    </Section>
  )
}

function getBindingDetails(
  context: ContextId,
  binding: CatalogBinding,
  namespaceNames: readonly string[] | null,
): Definition[] {
  const { namespaces, parameter, restrictions } = binding
  const renderLinks = (refs: readonly ObjectRef[]) => <ObjectLinks context={context} refs={refs} />
  const details = buildDefinitions({
    Scope: formatBindingScope(binding),
    Namespaces:
      namespaces?.length &&
      (namespaceNames === null ? 'Unknown' : renderLinks(namespaceNames.map(namespaceRef))),
    Limits: restrictions.join(' '),
    Parameter: parameter?.refs.length
      ? renderLinks(parameter.refs)
      : parameter && `${parameter.kind} ${parameter.name} (${parameter.state})`,
  })
  return [...details, ...toDefinitions(binding.fields)]
}

export function toDefinitions(details: CatalogPolicy['fields']): Definition[] {
  return details.map(({ label, text }) => ({ term: label, description: text }))
}

interface ObjectLinksProps extends ContextProps {
  readonly refs: readonly ObjectRef[]
}

function ObjectLinks({ context, refs }: ObjectLinksProps): ReactNode {
  if (refs.length === 0) return 'None'
  return (
    <span className={styles.row}>
      {refs.slice(0, maxLinks).map(ref => (
        <ObjectLink key={`${ref.namespace}/${ref.name}`} context={context} target={ref} />
      ))}
      {refs.length > maxLinks && `and ${refs.length - maxLinks} more`}
    </span>
  )
}

interface ResourceRulesProps {
  readonly name: string
  readonly source: CatalogPolicy | CatalogBinding
}

export function ResourceRules({ name, source }: ResourceRulesProps): ReactNode {
  // The API server never calls a mutating policy for DELETE.
  const skippedOperations = 'kind' in source && source.kind === 'MutatingAdmissionPolicy' ? ['DELETE'] : []
  return (
    <>
      {source.resourceRules.length > 0 && (
        <RuleMatrix
          label={`Resources of ${name}`}
          rows={buildRuleMatrix(source.resourceRules, skippedOperations)}
        />
      )}
      {source.excludedRules.length > 0 && (
        <>
          <p className="note-text">Excluded</p>
          <RuleMatrix
            label={`Resources excluded by ${name}`}
            rows={buildRuleMatrix(source.excludedRules)}
            isExclusion
          />
        </>
      )}
    </>
  )
}
