import { type ReactNode, useMemo } from 'react'
import { type SearchOption, SearchSelect, TextField } from '#renderer/components/ui/index.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import {
  useContextList,
  useDiscovery,
  useNamespaces,
  useReadyContexts,
} from '#renderer/platform/live/index.ts'
import type { AccessQuery } from '#shared/ipc/index.ts'
import { apiVerbs } from '#shared/rbac/scope.ts'
import { formatAccessResource, parseSubject, type RbacSubject, subjectId } from '#shared/rbac/subjects.ts'
import styles from './Access.module.css'
import { readVerbs, type TabProps } from './tab.ts'

interface QueryBarProps extends Pick<TabProps<null>, 'context' | 'params' | 'onChange'> {
  readonly query: AccessQuery
  readonly subjects: readonly RbacSubject[]
}

const toOption = (id: string): SearchOption => ({ id, label: id })
const subjectOption = (subject: RbacSubject): SearchOption => ({
  id: subjectId(subject),
  label: [subject.namespace, subject.name].filter(Boolean).join('/'),
  detail: subject.kind,
  aliases: [subject.name],
})
const subjectIdToOption = (id: string): SearchOption => subjectOption(parseSubject(id))
const verbOptions = [...apiVerbs, 'bind', 'escalate', 'impersonate', 'approve', '*'].map(toOption)
const whoCanVerbOptions = [
  { id: readVerbs, label: 'read', detail: 'get, list or watch' },
  { id: 'create,update,patch,delete,deletecollection', label: 'write', detail: 'create, change or delete' },
  ...verbOptions,
]

function compareSubjects(a: SearchOption, b: SearchOption): number {
  const isSystem = ({ label }: SearchOption): boolean => /^(kube-)?system/.test(label)
  return Number(isSystem(a)) - Number(isSystem(b)) || a.label.localeCompare(b.label)
}

export function QueryBar(props: QueryBarProps): ReactNode {
  const { context, params, query, subjects, onChange } = props
  const { names } = useNamespaces([context])
  const subjectOptions = useMemo(() => subjects.map(subjectOption).sort(compareSubjects), [subjects])
  const allowsAnyNamespace = query.type === 'whoCan' || query.type === 'permissions'
  const namespaceOptions = [
    ...(allowsAnyNamespace ? [{ id: '', label: 'any' }] : []),
    { id: '*', label: 'cluster-wide' },
    ...names.map(toOption),
  ]
  return (
    <div className={viewStyles.toolbar}>
      {query.type !== 'whoCan' && (
        <SearchSelect
          label="Subject:"
          options={[{ id: '', label: 'you' }, ...subjectOptions]}
          value={params.subject}
          onChange={subject => onChange({ subject })}
          placeholder="you"
          describeValue={subjectIdToOption}
          note="Or type a user name, or Group:NAME."
          allowsCustomValue
        />
      )}
      {query.type !== 'permissions' && <RequestFields {...props} />}
      {(query.type === 'permissions' || !query.resource.startsWith('/')) && (
        <SearchSelect
          label="Namespace:"
          options={namespaceOptions}
          value={params.namespace || (allowsAnyNamespace ? '' : '*')}
          onChange={namespace => onChange({ namespace })}
          placeholder="any"
          allowsCustomValue
        />
      )}
      {(query.type === 'whoCan' || query.type === 'check') && !query.resource.startsWith('/') && (
        <div className={styles.name}>
          <TextField
            label="Object name"
            isLabelHidden
            placeholder="Object name"
            value={params.name}
            onChange={name => onChange({ name: name.trim().slice(0, 253) })}
          />
        </div>
      )}
      {query.type === 'permissions' && <CompareFields {...props} options={subjectOptions} />}
    </div>
  )
}

function RequestFields({ context, query, onChange }: QueryBarProps): ReactNode {
  const apiResources = useDiscovery(context)?.resources
  const resourceOptions = useMemo(() => {
    const options = (apiResources ?? []).flatMap(({ group, resource, kind, shortNames, subresources }) => [
      {
        ...toOption(formatAccessResource({ group, resource })),
        aliases: [kind, kind.toLowerCase(), ...shortNames],
      },
      ...subresources.map(({ name }) =>
        toOption(formatAccessResource({ group, resource, subresource: name })),
      ),
    ])
    return [...new Map(options.map(option => [option.id, option])).values()]
  }, [apiResources])
  return (
    <>
      <SearchSelect
        label="Verb:"
        options={query.type === 'whoCan' ? whoCanVerbOptions : verbOptions}
        value={query.verb}
        onChange={verb => onChange({ verb })}
        placeholder="verb"
        allowsCustomValue
      />
      <SearchSelect
        label="Resource:"
        options={resourceOptions}
        value={query.resource}
        onChange={resource => onChange({ resource, name: '' })}
        placeholder="resource or URL"
        note="Or type RESOURCE.GROUP, or a URL such as /metrics."
        allowsCustomValue
      />
    </>
  )
}

function CompareFields({
  context,
  params,
  onChange,
  options,
}: QueryBarProps & { readonly options: readonly SearchOption[] }): ReactNode {
  const readyContexts = useReadyContexts()
  const clusterOptions = (useContextList()?.contexts ?? [])
    .filter(({ id }) => id !== context && readyContexts.includes(id))
    .map(({ id, label, name }) => ({ id, label, aliases: [name.toLowerCase()] }))
  return (
    <>
      <SearchSelect
        label="Compare with:"
        options={[{ id: '', label: 'none' }, ...options]}
        value={params.other}
        onChange={other => onChange({ other })}
        placeholder="none"
        describeValue={subjectIdToOption}
        allowsCustomValue
      />
      {(clusterOptions.length > 0 || params.cluster !== '') && (
        <SearchSelect
          label="In:"
          options={[{ id: '', label: 'this cluster' }, ...clusterOptions]}
          value={params.cluster}
          onChange={cluster => onChange({ cluster })}
          placeholder="this cluster"
        />
      )}
    </>
  )
}
