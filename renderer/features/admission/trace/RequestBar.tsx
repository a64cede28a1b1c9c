import { type ReactNode, useMemo } from 'react'
import { type SearchOption, SearchSelect, Select } from '#renderer/components/ui/index.ts'
import { useNamespaces } from '#renderer/platform/live/index.ts'
import type { AdmissionQuestion } from '#renderer/routing/index.ts'
import type { Discovery, TraceQuestion } from '#shared/ipc/index.ts'
import { apiVersionOf, type ContextId, type ResourceInfo } from '#shared/kube/index.ts'
import { NameSelect, ObjectSelect } from './ObjectSelect.tsx'
import styles from './RequestBar.module.css'
import { UserSelect } from './UserSelect.tsx'

export interface RequestBarProps {
  readonly context: ContextId
  readonly discovery: Discovery | null
  readonly question: AdmissionQuestion
  /** The request, completed from the manifest and the context. */
  readonly asked: TraceQuestion | null
  readonly kind: ResourceInfo | null
  readonly onChange: (part: Partial<AdmissionQuestion>) => void
  /** Shows the controls that select an object. */
  readonly hasObject: boolean
  /** Shows the "Assume webhooks" menu. */
  readonly hasWebhooks?: boolean
  /** Action buttons, aligned to the right. */
  readonly children: ReactNode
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

const assumptions = [
  { id: 'unknown', label: 'unknown' },
  { id: 'allow', label: 'allow' },
  { id: 'deny', label: 'deny' },
] as const

/** The controls that define a request. */
export function RequestBar(props: RequestBarProps) {
  const {
    context,
    discovery,
    question,
    asked,
    kind,
    onChange,
    hasObject,
    hasWebhooks = true,
    children,
  } = props
  const operation = question.isPatch === true ? 'PATCH' : question.operation
  return (
    <div className={styles.bar}>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot use `display: contents` */}
      <div className={styles.controls} role="group" aria-label="Request">
        <Select
          label="Operation"
          options={operations}
          value={operation}
          onChange={id => onChange(withOperation(question, kind, id))}
        />
        {hasObject && <ObjectSelect question={question} onChange={onChange} />}
        <KindSelect discovery={discovery} kind={kind} asked={asked} question={question} onChange={onChange} />
        {kind?.namespaced !== false && (
          <NamespaceSelect context={context} asked={asked} question={question} onChange={onChange} />
        )}
        {hasObject && question.object.type === 'stored' && (
          <NameSelect context={context} kind={kind} asked={asked} question={question} onChange={onChange} />
        )}
        <UserSelect context={context} user={question.user} onChange={user => onChange({ user })} />
        {hasWebhooks && (
          <Select
            label="Assume webhooks"
            options={assumptions}
            value={question.assumeWebhooks}
            onChange={id =>
              onChange({ assumeWebhooks: assumptions.find(one => one.id === id)?.id ?? 'unknown' })
            }
          />
        )}
      </div>
      <div className={styles.actions}>{children}</div>
    </div>
  )
}

/** Subresources whose requests have the operation CONNECT. */
const connecting = ['exec', 'attach', 'portforward', 'proxy']

function withOperation(
  { subresource }: AdmissionQuestion,
  kind: ResourceInfo | null,
  id: string,
): Partial<AdmissionQuestion> {
  const chosen = operations.find(one => one.id === id)?.id ?? 'CREATE'
  const isConnecting = connecting.includes(subresource)
  const isPatch = chosen === 'PATCH' ? true : undefined
  const operation = chosen === 'PATCH' ? 'UPDATE' : chosen
  if (operation !== 'CONNECT')
    return isConnecting ? { operation, isPatch, subresource: '' } : { operation, isPatch }
  const first = kind?.subresources.find(({ name }) => connecting.includes(name))?.name
  return isConnecting ? { operation, isPatch } : { operation, isPatch, subresource: first ?? '' }
}

interface PartProps {
  readonly onChange: (part: Partial<AdmissionQuestion>) => void
}

function KindSelect({
  discovery,
  kind,
  asked,
  question,
  onChange,
}: PartProps & Pick<RequestBarProps, 'discovery' | 'kind' | 'asked' | 'question'>) {
  const options = useMemo(() => kindOptions(discovery?.resources ?? []), [discovery])
  const value = kind ?? asked?.resource ?? null
  const choose = (id: string) => {
    const [group = '', version = '', resource = '', subresource = ''] = id.split('/')
    const isConnecting = connecting.includes(subresource)
    const operation = isConnecting
      ? 'CONNECT'
      : question.operation === 'CONNECT'
        ? 'CREATE'
        : question.operation
    const isPatch = operation === 'UPDATE' ? question.isPatch : undefined
    onChange({ resource: { group, version, resource }, subresource, operation, isPatch, name: '' })
  }
  return (
    <SearchSelect
      label="Kind"
      options={options}
      value={value === null ? '' : kindId(value, question.subresource)}
      noneText="choose"
      onChange={choose}
    />
  )
}

/** Every writable kind, followed by the subresources. */
function kindOptions(resources: readonly ResourceInfo[]): readonly SearchOption[] {
  const written = resources.filter(isWritten)
  return [...written.map(info => kindOption(info, '')), ...resources.flatMap(subresourceOptions)]
}

function isWritten({ verbs }: ResourceInfo): boolean {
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
    words: subresource === '' ? names : names.map(name => `${name}/${subresource}`),
  }
}

interface NamespaceSelectProps extends PartProps {
  readonly context: ContextId
  readonly question: AdmissionQuestion
  readonly asked: TraceQuestion | null
}

function NamespaceSelect({ context, question, asked, onChange }: NamespaceSelectProps) {
  const { names, incomplete } = useNamespaces([context])
  return (
    <SearchSelect
      label="Namespace"
      options={names.map(name => ({ id: name, label: name }))}
      value={asked?.namespace ?? question.namespace}
      noneText="choose"
      onChange={namespace => onChange({ namespace })}
      allowsOthers
      note={
        incomplete.length > 0
          ? 'Cannot list namespaces. Type the name of the namespace that you need.'
          : undefined
      }
    />
  )
}
