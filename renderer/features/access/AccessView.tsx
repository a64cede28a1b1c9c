import type { ReactNode } from 'react'
import { Banner, EmptyState, Tabs } from '#renderer/components/ui/index.ts'
import { Pending } from '#renderer/components/view/Pending.tsx'
import { SourceBanners } from '#renderer/components/view/SourceBanners.tsx'
import { default as viewStyles } from '#renderer/components/view/View.module.css'
import { useStream } from '#renderer/platform/live/index.ts'
import { type AccessPlace, addressOf, navigate } from '#renderer/routing/index.ts'
import type { AccessAnswer, AccessQuery } from '#shared/ipc/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import styles from './Access.module.css'
import { Check } from './Check.tsx'
import { FlowControl } from './FlowControl.tsx'
import { Permissions } from './Permissions.tsx'
import { readVerbs, type TabProps } from './parts.tsx'
import { QuestionBar } from './QuestionBar.tsx'
import { Risks } from './Risks.tsx'
import { WhoCan } from './WhoCan.tsx'

const tabs: readonly { readonly id: AccessQuery['type']; readonly title: string }[] = [
  { id: 'whoCan', title: 'Who can' },
  { id: 'permissions', title: 'Permissions' },
  { id: 'check', title: 'Check request' },
  { id: 'risks', title: 'Risks' },
  { id: 'flow', title: 'Flow control' },
]
const noSubjects = [] as const

function queryOf({ tab, verb, resource, name, namespace, subject }: AccessPlace): AccessQuery {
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

export function AccessView({
  context,
  place,
}: {
  readonly context: ContextId
  readonly place: AccessPlace
}): ReactNode {
  const query = queryOf(place)
  const { value, error } = useStream('access.view', { context, query }, { updateWith: 'query' })
  const isCurrent =
    value !== null &&
    Object.entries(query).every(([key, field]) => value.query[key as keyof AccessQuery] === field)
  const change = (changes: Partial<AccessPlace>): void =>
    navigate(addressOf.access(context, { ...place, ...changes }), { replace: changes.tab === undefined })
  const sources = value?.sources ?? []
  const malformed = query.type === 'flow' ? [] : (value?.malformed ?? [])
  const isIncomplete = error !== null || malformed.length > 0 || sources.some(({ state }) => state !== 'live')
  const answer = isCurrent ? value.answer : null
  // The user's own permissions come from the API server, so unreadable roles do not matter.
  const isFromReview = typeof answer === 'object' && answer?.type === 'permissions' && answer.isFromReview
  return (
    <div className={viewStyles.view} aria-busy={answer === null}>
      <Tabs
        label="Access"
        items={tabs}
        selected={query.type}
        onSelect={tab => change({ tab: tab === 'whoCan' ? '' : tab })}
      >
        <div className={styles.panel}>
          {query.type !== 'risks' && (
            <QuestionBar {...{ context, place, query, change }} subjects={value?.subjects ?? noSubjects} />
          )}
          {value !== null && (
            <SourceBanners context={context} sources={isFromReview ? [] : sources} error={error} />
          )}
          {malformed.length > 0 && (
            <Banner meaning="unknown">
              Results are incomplete. {visibleText(malformed.slice(0, 3).join(' '))}
            </Banner>
          )}
          {answer === null ? (
            <Pending what="permissions" loadingTitle="Loading…" error={error} />
          ) : typeof answer === 'string' ? (
            <EmptyState title={answer} />
          ) : (
            <Answer {...{ context, place, change, answer, isIncomplete, query }} />
          )}
        </div>
      </Tabs>
    </div>
  )
}

function Answer({
  answer,
  query,
  ...props
}: TabProps<AccessAnswer> & { readonly query: AccessQuery }): ReactNode {
  switch (answer.type) {
    case 'whoCan':
      return <WhoCan {...props} answer={answer} query={query} />
    case 'permissions':
      return <Permissions {...props} answer={answer} query={query} />
    case 'check':
      return <Check {...props} answer={answer} />
    case 'risks':
      return <Risks {...props} answer={answer} />
    case 'flow':
      return <FlowControl {...props} answer={answer} />
  }
}
