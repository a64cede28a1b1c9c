import { type ReactNode, useState } from 'react'
import { Checkbox, EmptyState } from '#renderer/components/ui/index.ts'
import { toAssumption, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { CsvMenu } from '#renderer/components/view/CsvMenu.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import { urlFor } from '#renderer/routing/index.ts'
import type { RisksResult } from '#shared/ipc/index.ts'
import type { EscalationPath } from '#shared/rbac/escalation.ts'
import { describeStep, toEscalationTable } from '#shared/rbac/escalationTable.ts'
import { formatAccessResource, rbacLabel, subjectId, subjectKey } from '#shared/rbac/subjects.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Access.module.css'
import { RbacLink } from './grants.tsx'
import type { TabProps } from './tab.ts'

const maxItems = 100

export function Risks({ context, result, gaps }: TabProps<RisksResult>): ReactNode {
  const [showDefaults, setShowDefaults] = useState(false)
  const [filter, setFilter] = useState('')
  const isShown = (isDefault: boolean, text: string): boolean =>
    (showDefaults || !isDefault) && text.toLowerCase().includes(filter.trim().toLowerCase())
  const paths = result.paths.filter(({ isDefault, subject }) => isShown(isDefault, rbacLabel(subject)))
  const problems = result.problems.filter(({ isDefault, ref, message }) =>
    isShown(isDefault, `${rbacLabel(ref)} ${message}`),
  )
  const defaultCount = [...result.paths, ...result.problems].filter(({ isDefault }) => isDefault).length
  useCaveats([toAssumption('Paths follow RBAC only. Admission policies can block a step.')])
  const emptyTitle = gaps.length > 0 ? 'No risks found in what could be checked' : 'No risks found'
  const renderPath = (path: EscalationPath): ReactNode => (
    <PathItem key={subjectKey(path.subject)} context={context} path={path} />
  )
  return (
    <>
      <div className={styles.summary}>
        <TextFilter label="Filter risks" value={filter} onChange={setFilter} />
        <Checkbox
          isChecked={showDefaults}
          onChange={setShowDefaults}
        >{`Show ${pluralize(defaultCount, 'Kubernetes default')}`}</Checkbox>
        <span className="spacer" />
        <CsvMenu name="risks" getTable={() => ({ rows: toRows(result), gaps })} />
      </div>
      {paths.length + problems.length === 0 ? (
        <EmptyState
          title={filter === '' ? emptyTitle : 'No risks match the filter'}
          detail="Gatehouse checks for paths to cluster-admin, bindings to missing roles or ServiceAccounts, and anonymous access."
        />
      ) : (
        <div className={styles.page}>
          <RiskSection
            title="Can become cluster administrator"
            items={paths.filter(({ steps }) => steps.length > 0)}
            render={renderPath}
          />
          <RiskSection
            title="Binding problems"
            items={problems}
            render={({ ref, message }) => (
              <li key={rbacLabel(ref) + message}>
                <RbacLink context={context} target={ref} />: {message}
              </li>
            )}
          />
          <RiskSection
            title="Cluster administrators"
            items={paths.filter(({ steps }) => steps.length === 0)}
            render={renderPath}
          />
        </div>
      )}
    </>
  )
}

function toRows({ paths, problems }: RisksResult): readonly (readonly string[])[] {
  const rows = problems.map(item => [rbacLabel(item.ref), item.message, item.isDefault ? 'Yes' : 'No'])
  return [...toEscalationTable(paths), ...rows]
}

interface RiskSectionProps<Item> {
  readonly title: string
  readonly items: readonly Item[]
  readonly render: (item: Item) => ReactNode
}

function RiskSection<Item>({ title, items, render }: RiskSectionProps<Item>): ReactNode {
  if (items.length === 0) return null
  return (
    <>
      <h3>{`${title} (${items.length})`}</h3>
      <ul className={styles.list} aria-label={title}>
        {items.slice(0, maxItems).map(render)}
        {items.length > maxItems && (
          <li>{`${items.length - maxItems} more. Use the filter to find them.`}</li>
        )}
      </ul>
    </>
  )
}

interface PathItemProps extends ContextProps {
  readonly path: EscalationPath
}

function PathItem({ context, path: { subject, steps } }: PathItemProps): ReactNode {
  return (
    <li>
      <a href={urlFor.access(context, { tab: 'permissions', subject: subjectId(subject) })}>
        {rbacLabel(subject)}
      </a>
      {steps.length > 0 && (
        <ol className={styles.steps}>
          {steps.map((step, index) => (
            <li key={subjectKey(step.from)}>
              {describeStep(step, index === steps.length - 1)}
              {[...Map.groupBy(step.permissions, ({ grant }) => rbacLabel(grant.binding))].map(
                ([key, permissions]) => (
                  <div key={key} className="hint-text">
                    {permissions
                      .map(
                        ({ request }) => `${request.verb} ${formatAccessResource({ ...request, group: '' })}`,
                      )
                      .join(', ')}{' '}
                    through{' '}
                    {permissions[0] && <RbacLink context={context} target={permissions[0].grant.binding} />}
                  </div>
                ),
              )}
            </li>
          ))}
        </ol>
      )}
    </li>
  )
}
