import type { ReactNode } from 'react'
import { EmptyState, Tabs } from '#renderer/components/ui/index.ts'
import { CaveatScope, ScopeCaveatChip, toGap, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners } from '#renderer/components/view/SourceBanners.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import { useStream } from '#renderer/platform/live/index.ts'
import { type AccessParams, navigate, urlFor } from '#renderer/routing/index.ts'
import type { AccessQuery, AccessResult } from '#shared/ipc/index.ts'
import { getSourceWarnings } from '#shared/kube/index.ts'
import styles from './Access.module.css'
import { FlowControl } from './FlowControl.tsx'
import { Permissions } from './Permissions.tsx'
import { QueryBar } from './QueryBar.tsx'
import { RequestCheck } from './RequestCheck.tsx'
import { Risks } from './Risks.tsx'
import type { QueryTabProps } from './tab.ts'
import { readVerbs } from './tab.ts'
import { WhoCan } from './WhoCan.tsx'

const tabs: readonly { readonly id: AccessQuery['type']; readonly title: string }[] = [
  { id: 'whoCan', title: 'Who can' },
  { id: 'permissions', title: 'Permissions' },
  { id: 'check', title: 'Check request' },
  { id: 'risks', title: 'Risks' },
  { id: 'flow', title: 'Flow control' },
]
const noSubjects = [] as const

function toQuery({ tab, verb, resource, name, namespace, subject }: AccessParams): AccessQuery {
  const type = tabs.find(({ id }) => id === tab)?.id ?? 'whoCan'
  const verbs = verb || readVerbs
  return {
    type,
    verb: type === 'whoCan' ? verbs : (verbs.split(',')[0] ?? ''),
    resource: resource || 'secrets',
    name,
    namespace,
    subject,
  }
}

interface AccessViewProps extends ContextProps {
  /** The route parameters. */
  readonly params: AccessParams
}

/** The Access view, with tabs for RBAC queries, escalation risks and flow control. */
export function AccessView(props: AccessViewProps): ReactNode {
  return (
    <CaveatScope>
      <AccessTabs {...props} />
    </CaveatScope>
  )
}

function AccessTabs({ context, params }: AccessViewProps): ReactNode {
  const query = toQuery(params)
  const { value, error } = useStream('access.view', { context, query }, { updateWith: 'query' })
  const isCurrent =
    value !== null &&
    Object.entries(query).every(([key, expected]) => value.query[key as keyof AccessQuery] === expected)
  const onChange = (changes: Partial<AccessParams>): void =>
    navigate(urlFor.access(context, { ...params, ...changes }), { replace: changes.tab === undefined })
  const sources = value?.sources ?? []
  const malformedMessages = query.type === 'flow' ? [] : (value?.malformed ?? [])
  const gaps = [...(error ? [error.message] : []), ...malformedMessages, ...getSourceWarnings(sources)]
  const result = isCurrent ? value.result : null
  // The user's own permissions come from the API server, so unreadable roles do not matter.
  const isFromRulesReview =
    typeof result === 'object' && result?.type === 'permissions' && result.isFromRulesReview
  const usedSources = isFromRulesReview ? [] : sources
  const caveats = [...getSourceCaveats(usedSources), ...malformedMessages.map(toGap)]
  useCaveats(caveats)
  return (
    <div className={viewStyles.view} aria-busy={result === null}>
      <Tabs
        label="Access"
        items={tabs}
        selected={query.type}
        onSelect={tab => onChange({ tab: tab === 'whoCan' ? '' : tab })}
        end={
          <>
            {(caveats.length > 0 || isFromRulesReview) && (
              <span className="hint-text">Results are incomplete</span>
            )}
            <ScopeCaveatChip />
          </>
        }
      >
        <div className={styles.panel}>
          {query.type !== 'risks' && (
            <QueryBar {...{ context, params, query, onChange }} subjects={value?.subjects ?? noSubjects} />
          )}
          {value !== null && <ConnectionBanners context={context} sources={usedSources} error={error} />}
          {result === null ? (
            <LoadingOrError noun="permissions" loadingTitle="Loading…" error={error} />
          ) : typeof result === 'string' ? (
            <EmptyState title={result} />
          ) : (
            <TabContent {...{ context, params, onChange, result, gaps, query }} />
          )}
        </div>
      </Tabs>
    </div>
  )
}

function TabContent({ result, query, ...props }: QueryTabProps<AccessResult>): ReactNode {
  switch (result.type) {
    case 'whoCan':
      return <WhoCan {...props} result={result} query={query} />
    case 'permissions':
      return <Permissions {...props} result={result} query={query} />
    case 'check':
      return <RequestCheck {...props} result={result} />
    case 'risks':
      return <Risks {...props} result={result} />
    case 'flow':
      return <FlowControl {...props} result={result} />
  }
}
