import { type ReactNode, useMemo } from 'react'
import { type SearchOption, SearchSelect, Select } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useNamespaces } from '#renderer/platform/live/index.ts'
import type { AdmissionQuery } from '#renderer/routing/index.ts'
import type { Discovery, TraceQuery } from '#shared/ipc/index.ts'
import { apiVersionOf, type ResourceInfo } from '#shared/kube/index.ts'
import { NameSelect, ObjectSelect } from './ObjectSelect.tsx'
import styles from './RequestBar.module.css'
import { UserSelect } from './UserSelect.tsx'

export interface RequestBarProps extends ContextProps {
  readonly discovery: Discovery | null
  readonly query: AdmissionQuery
  /** The request, completed from the manifest and the context. */
  readonly request: TraceQuery | null
  readonly kind: ResourceInfo | null
  readonly onChange: (patch: Partial<AdmissionQuery>) => void
  /** Shows the "Assume webhooks" menu. */
  readonly hasWebhooks?: boolean
  /** Action buttons, aligned to the right. */
  readonly children?: ReactNode
}

const operations = [
  { id: 'CREATE', label: 'create', detail: 'POST (RBAC verb: create)' },
  {
    id: 'UPDATE',
    label: 'update',
    detail: 'PUT of the whole object, authorized as update',
  },
  {
    id: 'PATCH',
    label: 'patch or apply',
    detail:
      'PATCH that results in this object, authorized as patch. In admission, the operation is UPDATE, or CREATE if the object does not exist.',
  },
  { id: 'DELETE', label: 'delete', detail: 'DELETE of one object, authorized as delete' },
  { id: 'CONNECT', label: 'connect', detail: 'exec, attach, port-forward or proxy' },
] as const

const webhookAssumptions = [
  { id: 'unknown', label: 'unknown' },
  { id: 'allow', label: 'allow' },
  { id: 'deny', label: 'deny' },
] as const

/** The controls that define a request. */
export function RequestBar(props: RequestBarProps) {
  const { context, query, kind, onChange, hasWebhooks = true, children } = props
  const operation = query.isPatch === true ? 'PATCH' : query.operation
  return (
    <div className="toolbar tight-row">
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot use `display: contents` */}
      <div className={styles.controls} role="group" aria-label="Request">
        <Select
          label="Operation"
          options={operations}
          value={operation}
          onChange={id => onChange(withOperation(query, kind, id))}
        />
        <ObjectSelect {...props} />
        <KindSelect {...props} />
        {kind?.namespaced !== false && <NamespaceSelect {...props} />}
        {query.object.type === 'stored' && <NameSelect {...props} />}
        <UserSelect context={context} user={query.user} onChange={user => onChange({ user })} />
        {hasWebhooks && (
          <Select
            label="Assume webhooks"
            options={webhookAssumptions}
            value={query.assumeWebhooks}
            onChange={id => onChange({ assumeWebhooks: id })}
          />
        )}
      </div>
      <div className={styles.actions}>{children}</div>
    </div>
  )
}

/** Subresources whose requests have the operation CONNECT. */
const connectSubresources = ['exec', 'attach', 'portforward', 'proxy']

function withOperation(
  { subresource }: AdmissionQuery,
  kind: ResourceInfo | null,
  id: string,
): Partial<AdmissionQuery> {
  const selected = operations.find(option => option.id === id)?.id ?? 'CREATE'
  const isConnectSubresource = connectSubresources.includes(subresource)
  const isPatch = selected === 'PATCH' ? true : undefined
  const operation = selected === 'PATCH' ? 'UPDATE' : selected
  if (operation !== 'CONNECT')
    return isConnectSubresource ? { operation, isPatch, subresource: '' } : { operation, isPatch }
  const first = kind?.subresources.find(({ name }) => connectSubresources.includes(name))?.name
  return isConnectSubresource ? { operation, isPatch } : { operation, isPatch, subresource: first ?? '' }
}

function KindSelect({ discovery, kind, request, query, onChange }: RequestBarProps) {
  const options = useMemo(() => kindOptions(discovery?.resources ?? []), [discovery])
  const value = kind ?? request?.resource ?? null
  const selectKind = (id: string) => {
    const [group = '', version = '', resource = '', subresource = ''] = id.split('/')
    const isConnectSubresource = connectSubresources.includes(subresource)
    const writeOperation = query.operation === 'CONNECT' ? 'CREATE' : query.operation
    const operation = isConnectSubresource ? 'CONNECT' : writeOperation
    const isPatch = operation === 'UPDATE' ? query.isPatch : undefined
    onChange({ resource: { group, version, resource }, subresource, operation, isPatch, name: '' })
  }
  return (
    <SearchSelect
      label="Kind"
      options={options}
      value={value === null ? '' : kindId(value, query.subresource)}
      placeholder="choose"
      onChange={selectKind}
    />
  )
}

/** Every writable kind, followed by the subresources. */
function kindOptions(resources: readonly ResourceInfo[]): readonly SearchOption[] {
  const writable = resources.filter(isWritable)
  return [...writable.map(info => kindOption(info, '')), ...resources.flatMap(subresourceOptions)]
}

function isWritable({ verbs }: ResourceInfo): boolean {
  return ['create', 'update', 'patch', 'delete'].some(verb => verbs.includes(verb))
}

function subresourceOptions(info: ResourceInfo): readonly SearchOption[] {
  return info.subresources.map(({ name }) => kindOption(info, name))
}

function kindId(
  { group, version, resource }: Pick<ResourceInfo, 'group' | 'version' | 'resource'>,
  subresource: string,
): string {
  return [group, version, resource, ...(subresource === '' ? [] : [subresource])].join('/')
}

function kindOption(info: ResourceInfo, subresource: string): SearchOption {
  const names = [info.resource, info.singular, ...info.shortNames]
  return {
    id: kindId(info, subresource),
    label: subresource === '' ? info.kind : `${info.kind}/${subresource}`,
    detail: apiVersionOf(info),
    aliases: subresource === '' ? names : names.map(name => `${name}/${subresource}`),
  }
}

function NamespaceSelect({ context, query, request, onChange }: RequestBarProps) {
  const { names, incompleteContexts } = useNamespaces([context])
  return (
    <SearchSelect
      label="Namespace"
      options={names.map(name => ({ id: name, label: name }))}
      value={request?.namespace ?? query.namespace}
      placeholder="choose"
      onChange={namespace => onChange({ namespace })}
      allowsCustomValue
      note={
        incompleteContexts.length > 0
          ? 'Cannot list namespaces. Type the name of the namespace that you need.'
          : undefined
      }
    />
  )
}
