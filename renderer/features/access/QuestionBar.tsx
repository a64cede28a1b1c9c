import { type ReactNode, useMemo } from 'react'
import { type SearchOption, SearchSelect, TextField } from '#renderer/components/ui/index.ts'
import { default as viewStyles } from '#renderer/components/view/View.module.css'
import { useContextList, useDiscovery, useNamespaces, useSessions } from '#renderer/platform/live/index.ts'
import type { AccessQuery } from '#shared/ipc/index.ts'
import { apiVerbs } from '#shared/rbac/scope.ts'
import { parseSubject, type RbacSubject, resourceText, subjectId } from '#shared/rbac/subjects.ts'
import styles from './Access.module.css'
import { readVerbs, type TabProps } from './parts.tsx'

interface QuestionBarProps extends Pick<TabProps<null>, 'context' | 'place' | 'change'> {
  readonly query: AccessQuery
  readonly subjects: readonly RbacSubject[]
}

const plain = (id: string): SearchOption => ({ id, label: id })
const subjectOption = (subject: RbacSubject): SearchOption => ({
  id: subjectId(subject),
  label: [subject.namespace, subject.name].filter(Boolean).join('/'),
  detail: subject.kind,
  words: [subject.name],
})
const describeSubject = (id: string): SearchOption => subjectOption(parseSubject(id))
const verbs = [...apiVerbs, 'bind', 'escalate', 'impersonate', 'approve', '*'].map(plain)
const whoCanVerbs = [
  { id: readVerbs, label: 'read', detail: 'get, list or watch' },
  { id: 'create,update,patch,delete,deletecollection', label: 'write', detail: 'create, change or delete' },
  ...verbs,
]

export function QuestionBar(props: QuestionBarProps): ReactNode {
  const { context, place, query, subjects, change } = props
  const { names } = useNamespaces([context])
  const subjectOptions = useMemo(
    () =>
      subjects
        .map(subjectOption)
        .sort(
          (a, b) =>
            Number(/^(kube-)?system/.test(a.label)) - Number(/^(kube-)?system/.test(b.label)) ||
            a.label.localeCompare(b.label),
        ),
    [subjects],
  )
  const allowsAny = query.type === 'whoCan' || query.type === 'permissions'
  const namespaces = [
    ...(allowsAny ? [{ id: '', label: 'any' }] : []),
    { id: '*', label: 'cluster-wide' },
    ...names.map(plain),
  ]
  return (
    <div className={viewStyles.toolbar}>
      {query.type !== 'whoCan' && (
        <SearchSelect
          label="Subject:"
          options={[{ id: '', label: 'you' }, ...subjectOptions]}
          value={place.subject}
          onChange={subject => change({ subject })}
          noneText="you"
          describeValue={describeSubject}
          note="Or type a user name, or Group:NAME."
          allowsOthers
        />
      )}
      {query.type !== 'permissions' && <RequestFields {...props} />}
      {(query.type === 'permissions' || !query.resource.startsWith('/')) && (
        <SearchSelect
          label="Namespace:"
          options={namespaces}
          value={place.namespace || (allowsAny ? '' : '*')}
          onChange={namespace => change({ namespace })}
          noneText="any"
          allowsOthers
        />
      )}
      {(query.type === 'whoCan' || query.type === 'check') && !query.resource.startsWith('/') && (
        <div className={styles.name}>
          <TextField
            label="Object name"
            isLabelHidden
            placeholder="Object name"
            value={place.name}
            onChange={name => change({ name: name.trim().slice(0, 253) })}
          />
        </div>
      )}
      {query.type === 'permissions' && <CompareFields {...props} options={subjectOptions} />}
    </div>
  )
}

function RequestFields({ context, query, change }: QuestionBarProps): ReactNode {
  const served = useDiscovery(context)?.resources
  const resources = useMemo(() => {
    const options = (served ?? []).flatMap(({ group, resource, kind, shortNames, subresources }) => [
      { ...plain(resourceText({ group, resource })), words: [kind, kind.toLowerCase(), ...shortNames] },
      ...subresources.map(({ name }) => plain(resourceText({ group, resource, subresource: name }))),
    ])
    return [...new Map(options.map(option => [option.id, option])).values()]
  }, [served])
  return (
    <>
      <SearchSelect
        label="Verb:"
        options={query.type === 'whoCan' ? whoCanVerbs : verbs}
        value={query.verb}
        onChange={verb => change({ verb })}
        noneText="verb"
        allowsOthers
      />
      <SearchSelect
        label="Resource:"
        options={resources}
        value={query.resource}
        onChange={resource => change({ resource, name: '' })}
        noneText="resource or URL"
        note="Or type RESOURCE.GROUP, or a URL such as /metrics."
        allowsOthers
      />
    </>
  )
}

function CompareFields({
  context,
  place,
  change,
  options,
}: QuestionBarProps & { readonly options: readonly SearchOption[] }): ReactNode {
  const open = (useSessions() ?? []).filter(
    session => session.phase === 'ready' && session.context !== context,
  )
  const clusters = (useContextList()?.contexts ?? [])
    .filter(({ id }) => open.some(session => session.context === id))
    .map(({ id, label, name }) => ({ id, label, words: [name.toLowerCase()] }))
  return (
    <>
      <SearchSelect
        label="Compare with:"
        options={[{ id: '', label: 'none' }, ...options]}
        value={place.other}
        onChange={other => change({ other })}
        noneText="none"
        describeValue={describeSubject}
        allowsOthers
      />
      {(clusters.length > 0 || place.cluster !== '') && (
        <SearchSelect
          label="In:"
          options={[{ id: '', label: 'this cluster' }, ...clusters]}
          value={place.cluster}
          onChange={cluster => change({ cluster })}
          noneText="this cluster"
        />
      )}
    </>
  )
}
