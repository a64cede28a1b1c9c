import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { editObject } from '#renderer/components/panels/review.ts'
import { showRollout } from '#renderer/components/panels/rollout.ts'
import { Banner, Button, DefinitionList, ScrollRegion, Section } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { TryInClusterButton } from '#renderer/components/view/TryInClusterButton.tsx'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { type AdmissionQuery, navigate, urlFor } from '#renderer/routing/index.ts'
import { toneOfFinding } from '#shared/admission/findings/types.ts'
import type { PolicySelection } from '#shared/ipc/index.ts'
import { toResource } from '#shared/kube/index.ts'
import { actionsOf } from '#shared/policy/catalog/catalog.ts'
import type { CatalogBinding, CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { hasRollout, toRolloutPolicy } from '#shared/policy/rollout/types.ts'
import detailStyles from '../detail/Detail.module.css'
import { RequestLinks } from '../trace/RequestLinks.tsx'
import { getExampleRequests } from '../trace/ruleRequests.ts'
import { useCanWrite } from '../useCanWrite.ts'
import { BindingGraph } from './BindingGraph.tsx'
import { BindingList, ResourceRules, toDefinitions } from './BindingList.tsx'
import styles from './Policies.module.css'
import { PolicyCounts } from './PolicyCounts.tsx'
import { PolicyRules } from './PolicyRules.tsx'
import { PolicyViolations } from './PolicyViolations.tsx'
import type { PolicyResults } from './violations.ts'

interface PolicyDetailProps extends ContextProps {
  readonly policy: CatalogPolicy
  readonly namespaces: PolicyCatalog['namespaces']
  readonly results: PolicyResults | null
  /** The binding and rules that the URL selects. */
  readonly selection: PolicySelection | undefined
  readonly constraint: CatalogBinding | undefined
}

export function PolicyDetail({
  context,
  policy,
  namespaces,
  results,
  selection,
  constraint,
}: PolicyDetailProps): ReactNode {
  const scroller = useRef<HTMLElement>(null)
  const viewKey = `${constraint?.id ?? policy.id} ${JSON.stringify(selection)}`
  const [graphSelection, setGraphSelection] = useState<{
    readonly viewKey: string
    readonly node: string | null
  } | null>(null)
  const bindingId = constraint?.id ?? selection?.binding
  const node =
    graphSelection?.viewKey === viewKey ? graphSelection.node : bindingId ? `binding ${bindingId}` : null
  // biome-ignore lint/correctness/useExhaustiveDependencies: reset the scroll position whenever the selection changes
  useLayoutEffect(() => {
    scroller.current?.scrollTo(0, 0)
    scroller.current?.querySelector('[data-marked-rule]')?.scrollIntoView({ block: 'nearest' })
  }, [viewKey])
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
  const traceLinks = <RequestLinks context={context} rules={policy.resourceRules} />
  return (
    <>
      <Header context={context} policy={policy} constraint={constraint} />
      <ScrollRegion ref={scroller} className={styles.scroller} aria-label="Policy details">
        {problems.map(({ key, title, detail, ...finding }) => (
          <Banner key={key} tone={toneOfFinding(finding)}>
            {`${title}. ${detail}`}
          </Banner>
        ))}
        {policy.bindings.length > 0 && (
          <BindingGraph
            {...{ context, policy, namespaces, results }}
            selected={node}
            onSelect={next => setGraphSelection({ viewKey, node: next })}
          />
        )}
        <div className={styles.columns}>
          <div className="stack gap-4">
            <PolicyRules policy={policy} highlightedPaths={selection?.rules ?? []} />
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
            <PolicyViolations {...{ context, policy, results }} constraint={constraint?.name} />
            <PolicyCounts context={context} id={policy.id} />
            <RelatedObjects context={context} policy={policy} />
            <BindingList
              {...{ context, namespaces }}
              bindings={policy.bindings}
              selected={node?.replace(/^\w+ /, '')}
            />
          </div>
        </div>
      </ScrollRegion>
    </>
  )
}

function RelatedObjects({ context, policy }: Pick<PolicyDetailProps, 'context' | 'policy'>): ReactNode {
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

type HeaderProps = Pick<PolicyDetailProps, 'context' | 'policy' | 'constraint'>

function Header({ context, policy, constraint }: HeaderProps): ReactNode {
  const { id, name, kind, ref, supportedTools, resourceRules } = policy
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
    <div className={styles.header}>
      <h2 className={styles.name}>
        {ref === null ? name : <a href={urlFor.object(context, ref)}>{name}</a>}
      </h2>
      <span className="truncated hint-text grow">{kind}</span>
      {supportedTools.includes('playground') && <Button onPress={openPlayground}>Open in Playground</Button>}
      {canEnforce && <Button onPress={enforce}>Enforce…</Button>}
      {ref !== null && <TryInClusterButton context={context} object={ref} />}
      {ref !== null && canEdit && <Button onPress={() => editObject(context, ref)}>Edit</Button>}
    </div>
  )
}
