import { type ReactNode, Suspense, use } from 'react'
import { Section } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { ObjectRef, Resource } from '#shared/kube/index.ts'
import { FeatureSlots } from '../../featureSlots.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { FieldGrid, FieldList } from './FieldView.tsx'
import { summarizeLimitRange, summarizeQuota } from './namespace.ts'
import { summarizeNetworkPolicy } from './networkPolicy.ts'
import type { Summary } from './summaryFields.ts'
import { useObjectList } from './useObjectList.ts'

/** Limits the objects per section, because each one opens its own watch. */
const maxObjects = 8

interface KindSectionProps {
  readonly title: string
  readonly resource: Resource
  readonly emptyText: string
  readonly summarize: typeof summarizeQuota
}

const sections: readonly KindSectionProps[] = [
  {
    title: 'ResourceQuotas',
    resource: { group: '', version: 'v1', resource: 'resourcequotas' },
    emptyText: 'None',
    summarize: summarizeQuota,
  },
  {
    title: 'LimitRanges',
    resource: { group: '', version: 'v1', resource: 'limitranges' },
    emptyText: 'None',
    summarize: summarizeLimitRange,
  },
  {
    title: 'NetworkPolicies',
    resource: { group: 'networking.k8s.io', version: 'v1', resource: 'networkpolicies' },
    emptyText: 'None. No NetworkPolicy restricts the Pods in this namespace.',
    summarize: (policy): Summary => ({ ...summarizeNetworkPolicy(policy), tables: [] }),
  },
]

/** Shows the policies, quotas and limits that apply to a namespace. */
export function NamespaceSections(): ReactNode {
  const { context, object } = useCurrentObject()
  const { Coverage } = use(FeatureSlots)
  return (
    <>
      <Suspense>
        <Coverage context={context} object={object} />
      </Suspense>
      {sections.map(section => (
        <KindSection key={section.title} {...section} />
      ))}
    </>
  )
}

function KindSection({ title, resource, emptyText, summarize }: KindSectionProps): ReactNode {
  const { context, ref } = useCurrentObject()
  const { rows, total, gap } = useObjectList(resource, ref.name)
  const allLink = <a href={urlFor.list(context, resource, { namespaces: [ref.name] })}>{`All ${title}`}</a>
  return (
    <Section
      title={title}
      subtitle={total > 0 ? total : undefined}
      actions={total > maxObjects ? allLink : undefined}
    >
      {(gap !== null || total === 0) && <p className="help-text">{gap ?? emptyText}</p>}
      {rows.slice(0, maxObjects).map(({ key, namespace, name }) => (
        <ObjectSummary key={key} target={{ resource, namespace, name }} summarize={summarize} />
      ))}
    </Section>
  )
}

function ObjectSummary({
  target,
  summarize,
}: { readonly target: ObjectRef } & Pick<KindSectionProps, 'summarize'>): ReactNode {
  const { context } = useCurrentObject()
  const { value } = useStream('objects.watch', { context, ref: target })
  const summary = value?.object ? summarize(value.object) : null
  return (
    <div className={styles.timelineContent}>
      <a className={styles.mono} href={urlFor.object(context, target)}>
        {target.name}
      </a>
      {value?.status.phase === 'failed' && <p className="help-text">{value.status.error.message}</p>}
      {summary !== null && summary.fields.length > 0 && <FieldList fields={summary.fields} />}
      {summary?.tables.map(table => (
        <FieldGrid key={table.title} table={{ ...table, title: `${table.title}: ${target.name}` }} />
      ))}
    </div>
  )
}
