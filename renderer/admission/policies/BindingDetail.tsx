import type { ReactNode } from 'react'
import {
  type BindingEntry,
  namespacesInWords,
  objectsInWords,
  type ParamResolution,
  type PolicyInventory,
  ruleMatrix,
  type TargetEntry,
} from '../../../shared/admission/index.ts'
import { assertNever, isNotInDump } from '../../../shared/errors/index.ts'
import type { ContextId, ObjectRef } from '../../../shared/kube/index.ts'
import { Chip, type Definition, DefinitionList, Section } from '../../ui/index.ts'
import styles from '../parts/Detail.module.css'
import { Names, SettingValue, Writers } from '../parts/facts.tsx'
import { ObjectLink } from '../parts/ObjectLink.tsx'
import { ProblemList } from '../parts/ProblemList.tsx'
import { RuleMatrix } from '../parts/RuleMatrix.tsx'
import { ActionChips } from './cards.tsx'

export interface BindingDetailProps {
  readonly context: ContextId
  readonly entry: BindingEntry
  readonly inventory: PolicyInventory
}

/** Everything of one binding: how it narrows its policy, its parameters, what it reaches today. */
export function BindingDetail({ context, entry, inventory }: BindingDetailProps) {
  const { binding, reach } = entry
  const rules = binding.match?.rules ?? []
  const excluded = binding.match?.excludeRules ?? []
  return (
    <div className={styles.detail}>
      <div className={styles.part}>
        <Section title={binding.name}>
          <DefinitionList items={factsOf(context, entry, inventory)} />
          {rules.length > 0 && <RuleMatrix label="Binding rules" rows={ruleMatrix(rules)} />}
          {excluded.length > 0 && (
            <>
              <p className={styles.caption}>Excluded</p>
              <RuleMatrix label="Excluded rules" rows={ruleMatrix(excluded)} excludes />
            </>
          )}
        </Section>
      </div>
      <div className={styles.part}>
        {(entry.params.type !== 'none' || entry.policy === null) && (
          <Section title="Parameters">
            <DefinitionList items={parameterFacts(context, entry)} />
          </Section>
        )}
        {reach !== null && (
          <Section title="Applies to" aside={reach.today}>
            <p className={styles.text}>{reach.where}</p>
            {reach.namespaces !== null && reach.namespaces.length > 0 && (
              <p className={styles.text}>
                <Names names={reach.namespaces} limit={40} />
              </p>
            )}
          </Section>
        )}
      </div>
      {entry.problems.length > 0 && (
        <div className={styles.part}>
          <ProblemList problems={entry.problems} />
        </div>
      )}
    </div>
  )
}

function factsOf(context: ContextId, entry: BindingEntry, inventory: PolicyInventory): readonly Definition[] {
  const { binding } = entry
  const policy = inventory.policies.find(each => each.id === entry.policy)
  const facts: Definition[] = [
    { term: 'Object', description: <ObjectLink context={context} target={entry.ref} /> },
    {
      term: 'Policy',
      description:
        policy === undefined ? (
          <code>{binding.policyName || 'not set'}</code>
        ) : (
          <ObjectLink context={context} target={policy.ref} />
        ),
    },
  ]
  if (binding.flavour === 'validating') {
    const actions = binding.validationActions
    facts.push({
      term: 'Actions',
      description:
        actions.length === 0 ? (
          'not set'
        ) : (
          <span className={styles.row}>
            <ActionChips actions={actions} />
          </span>
        ),
    })
  }
  if (binding.match !== null) {
    facts.push(
      { term: 'Match policy', description: <SettingValue setting={binding.match.matchPolicy} /> },
      { term: 'Namespaces', description: namespacesInWords(binding.match.namespaceSelector) },
      { term: 'Objects', description: objectsInWords(binding.match.objectSelector) },
    )
  } else facts.push({ term: 'Matches', description: 'everything the policy matches' })
  facts.push({ term: 'Field managers', description: <Writers writers={binding.writers} /> })
  return facts
}

function parameterFacts(
  context: ContextId,
  { binding, params, policy }: BindingEntry,
): readonly Definition[] {
  // Only the policy says whether it takes a parameter.
  const state = policy === null ? 'unknown (policy not available)' : stateOf(params)
  const facts: Definition[] = [{ term: 'State', description: state }]
  const { paramRef } = binding
  if (paramRef !== null) {
    facts.push({
      term: paramRef.selector === null ? 'Name' : 'Selector',
      description:
        paramRef.selector === null ? <code>{paramRef.name}</code> : objectsInWords(paramRef.selector),
    })
    facts.push({
      term: 'Namespace',
      description: <code>{paramRef.namespace || 'same as the request namespace'}</code>,
    })
    facts.push({ term: 'If parameter not found', description: paramRef.notFoundAction || 'not set' })
  }
  if (params.type === 'resolved' && params.found.length > 0) {
    facts.push({
      term: 'Found',
      description: <Links context={context} refs={params.found} />,
    })
  }
  return facts
}

function Links({ context, refs }: { readonly context: ContextId; readonly refs: readonly ObjectRef[] }) {
  if (refs.length === 0) return 'none'
  return (
    <span className={styles.row}>
      {refs.slice(0, 12).map(ref => (
        <ObjectLink key={`${ref.namespace}/${ref.name}`} context={context} target={ref} />
      ))}
      {refs.length > 12 && `and ${refs.length - 12} more`}
    </span>
  )
}

function stateOf(params: ParamResolution): ReactNode {
  switch (params.type) {
    case 'none':
      return 'not used by the policy'
    case 'ignored':
      return <Chip meaning="warning">ignored</Chip>
    case 'null':
      return <Chip meaning="warning">params is null</Chip>
    case 'kindNotServed':
      return <Chip meaning="bad">kind not served</Chip>
    case 'invalid':
      return <Chip meaning="bad">invalid reference</Chip>
    case 'loading':
      return 'loading…'
    case 'unreadable':
      return <Chip meaning="unknown">{isNotInDump(params.error) ? 'not in snapshot' : 'unknown'}</Chip>
    case 'resolved': {
      const isMissing = params.missingIn === null ? params.found.length === 0 : params.missingIn.length > 0
      return <Chip meaning={isMissing ? 'bad' : 'good'}>{isMissing ? 'missing' : 'found'}</Chip>
    }
    default:
      return assertNever(params)
  }
}

export interface TargetDetailProps {
  readonly context: ContextId
  readonly entry: TargetEntry
}

/** A parameter with its state, or the namespaces that are reached. */
export function TargetDetail({ context, entry }: TargetDetailProps) {
  if (entry.type === 'parameter') {
    return (
      <div className={styles.detail}>
        <div className={styles.part}>
          <Section title={`${entry.kind} ${entry.name}`}>
            <DefinitionList
              items={[
                { term: 'Kind', description: entry.kind },
                { term: 'Namespace', description: <code>{entry.namespace || entry.note || 'none'}</code> },
                { term: 'Objects', description: <Links context={context} refs={entry.refs} /> },
              ]}
            />
          </Section>
        </div>
        {entry.problem !== null && (
          <div className={styles.part}>
            <ProblemList problems={[entry.problem]} />
          </div>
        )}
      </div>
    )
  }
  const { reach } = entry
  return (
    <div className={styles.detail}>
      <div className={styles.part}>
        <Section title="Scope" aside={reach.today}>
          <DefinitionList
            items={[
              { term: 'Selectors', description: reach.where },
              { term: 'Resources', description: reach.what },
              {
                term: 'Cluster-scoped',
                description: reach.clusterScopedKinds ? 'yes' : 'no',
              },
            ]}
          />
        </Section>
      </div>
      <div className={styles.wide}>
        <Section title="Matching namespaces" aside={reach.namespaces?.length}>
          <p className={styles.text}>
            {reach.namespaces === null ? 'unknown' : <Names names={reach.namespaces} limit={200} />}
          </p>
        </Section>
      </div>
    </div>
  )
}
