import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { editObject } from '#renderer/components/panels/review.ts'
import { showRollout } from '#renderer/components/panels/rollout.ts'
import { CauseNotice } from '#renderer/components/problems/CauseNotice.tsx'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { Banner, Button, DefinitionList, ScrollRegion, Section } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { TryInClusterButton } from '#renderer/components/view/TryInClusterButton.tsx'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { type AdmissionQuery, navigate, urlFor } from '#renderer/routing/index.ts'
import { toneOfFinding } from '#shared/admission/findings/types.ts'
import type { PolicySelection } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { toResource } from '#shared/kube/index.ts'
import { actionsOf } from '#shared/policy/catalog/catalog.ts'
import { isActionable } from '#shared/policy/catalog/enforcement.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { hasRollout, toRolloutPolicy } from '#shared/policy/rollout/types.ts'
import detailStyles from '../detail/Detail.module.css'
import { RequestLinks } from '../trace/RequestLinks.tsx'
import { getExampleRequests } from '../trace/ruleRequests.ts'
import { useCanWrite } from '../useCanWrite.ts'
import { BindingList, ResourceRules, toDefinitions } from './BindingList.tsx'
import styles from './Policies.module.css'
import { PolicyCounts } from './PolicyCounts.tsx'
import { PolicyGraph } from './PolicyGraph.tsx'
import { PolicyRules } from './PolicyRules.tsx'
import { PolicyViolations } from './PolicyViolations.tsx'
import type { PolicyRow } from './policyRows.ts'
import type { PolicyAudit } from './usePolicyAudit.ts'

/** Leaves room for the heading above a rule that the URL selects. */
const ruleMarginPx = 28

interface PolicyDetailProps extends ContextProps {
  readonly row: PolicyRow
  readonly namespaces: PolicyCatalog['namespaces']
  readonly audit: PolicyAudit
  /** The binding and rules that the URL selects. */
  readonly selection: PolicySelection | undefined
}

export function PolicyDetail({ context, row, namespaces, audit, selection }: PolicyDetailProps): ReactNode {
  const { policy, summary } = row
  const scroller = useRef<HTMLElement>(null)
  const viewKey = `${row.key} ${JSON.stringify(selection)}`
  // biome-ignore lint/correctness/useExhaustiveDependencies: reset the scroll position whenever the selection changes
  useLayoutEffect(() => {
    scroller.current?.scrollTo(0, 0)
    const rule = scroller.current?.querySelector<HTMLElement>('[data-marked-rule]')
    if (rule) scroller.current?.scrollTo(0, rule.offsetTop - ruleMarginPx)
  }, [viewKey])
  const traceLinks = <RequestLinks context={context} rules={policy.resourceRules} />
  return (
    <>
      <Header context={context} row={row} />
      <ScrollRegion ref={scroller} className={detailStyles.scroller} aria-label="Policy details">
        {summary !== '' && <p className={styles.summary}>{summary}</p>}
        {policy.bindings.length > 0 && (
          <PolicyGraph key={row.key} name={row.shortName} {...{ context, policy, namespaces, audit }} />
        )}
        <Malfunctions context={context} policy={policy} />
        <Problems row={row} />
        <div className={styles.columns}>
          <div className={styles.rules}>
            <PolicyRules policy={policy} highlightedPaths={selection?.rules ?? []} />
          </div>
          <div className="stack gap-4">
            <PolicyViolations {...{ context, row, audit }} />
            {policy.resourceRules.length > 0 && (
              <Section title="Match">
                <ResourceRules name={policy.name} source={policy} />
                <DefinitionList
                  items={[{ term: 'Trace', description: traceLinks }, ...toDefinitions(policy.fields)]}
                />
              </Section>
            )}
          </div>
          <div className="stack gap-4">
            <PolicyCounts context={context} id={policy.id} />
            <RelatedObjects context={context} policy={policy} />
            <BindingList
              {...{ context, namespaces }}
              bindings={policy.bindings}
              selected={selection?.binding}
            />
          </div>
        </div>
      </ScrollRegion>
    </>
  )
}

const maxMalfunctions = 3

/** Overview's problems in which the policy or a binding is broken, with the same fixes. */
function Malfunctions({ context, policy }: ContextProps & { readonly policy: CatalogPolicy }): ReactNode {
  const refs = [policy, ...policy.bindings].flatMap(({ ref }) => ref ?? [])
  const isOwn = ({ ref }: LinkedObject): boolean =>
    refs.some(
      own =>
        own.name === ref?.name &&
        own.namespace === ref.namespace &&
        own.resource.resource === ref.resource.resource,
    )
  return useProblems(context)
    ?.problems.filter(
      ({ finding, blocksRequests, chain, affected }) =>
        (blocksRequests || finding !== '') && [...chain, ...affected].some(isOwn),
    )
    .slice(0, maxMalfunctions)
    .map(problem => <CauseNotice key={problem.id} context={context} cause={problem} />)
}

/** Problems that need action are banners. The graph and the rules already show the others. */
function Problems({ row: { policy, isUnused } }: Pick<PolicyDetailProps, 'row'>): ReactNode {
  const problems = [
    ...policy.problems.map(problem => ({ ...problem, key: `${problem.id} ${problem.detail}` })),
    ...policy.bindings.flatMap(({ id, name, caption, problems }) =>
      problems.map(problem => ({
        ...problem,
        key: `${id} ${problem.id} ${problem.label}`,
        title: `${caption} ${name}: ${problem.title}`,
      })),
    ),
  ]
  return problems
    .filter(({ id }) => id !== 'reaches-nothing')
    .map(problem => {
      const text = `${problem.title}. ${problem.detail}`
      if (isActionable(problem) && !isUnused)
        return (
          <Banner key={problem.key} tone={toneOfFinding(problem)}>
            {text}
          </Banner>
        )
      return (
        problem.id !== 'type-warnings' && (
          <p key={problem.key} className={styles.summary}>
            {text}
          </p>
        )
      )
    })
}

function RelatedObjects({ context, policy }: ContextProps & { readonly policy: CatalogPolicy }): ReactNode {
  return [...Map.groupBy(policy.related ?? [], ({ role }) => role)].map(([role, objects]) => (
    <Section key={role} title={role === 'Exception' ? 'Exceptions' : role}>
      <ul className="spaced-column">
        {objects.map(({ ref, note }) => (
          <li key={`${ref.namespace}/${ref.name}`} className={detailStyles.row}>
            <ObjectLink context={context} target={ref} />
            <span className="note-text">{note}</span>
          </li>
        ))}
      </ul>
    </Section>
  ))
}

function Header({ context, row }: Pick<PolicyDetailProps, 'context' | 'row'>): ReactNode {
  const { name, policy, constraint } = row
  const { id, kind, ref, supportedTools, resourceRules } = policy
  const canEdit = useCanWrite(context, ref, ['patch', 'update'])
  const [request] = getExampleRequests(resourceRules, useDiscovery(context), 1)
  const query: Partial<AdmissionQuery> = {
    object: { type: 'stored' },
    ...(request && {
      operation: request.operation,
      resource: toResource(request.info),
      subresource: request.subresource,
    }),
  }
  const openPlayground = () =>
    navigate(urlFor.playground(context, { type: 'policy', text: '', from: id }, query))
  const canEnforce = hasRollout(kind) && actionsOf(policy).some(action => /Deny|Warn|Audit/.test(action))
  const enforce = () => showRollout({ type: 'enforce', context, policy: toRolloutPolicy(policy, constraint) })
  return (
    <div className={detailStyles.header}>
      <h2 className={styles.name}>
        {ref === null ? name : <a href={urlFor.object(context, ref)}>{name}</a>}
      </h2>
      <span className="truncated hint-text fill">{kind}</span>
      {supportedTools.includes('playground') && <Button onPress={openPlayground}>Playground</Button>}
      {canEnforce && <Button onPress={enforce}>Enforce…</Button>}
      {ref !== null && <TryInClusterButton context={context} object={ref} />}
      {ref !== null && canEdit && <Button onPress={() => editObject(context, ref)}>Edit</Button>}
    </div>
  )
}
