import { type ReactNode, useMemo, useState } from 'react'
import { type Mark, Matrix, type MatrixCell } from '#renderer/components/matrix/Matrix.tsx'
import { MatrixFooter } from '#renderer/components/matrix/MatrixFooter.tsx'
import { Banner, Button, Checkbox, EmptyState } from '#renderer/components/ui/index.ts'
import { FilterText } from '#renderer/components/view/FilterText.tsx'
import { useContextEntry, useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import type { AccessQuery, PermissionsAnswer } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { parseSubject, rbacLabel, requestText, resourceText } from '#shared/rbac/subjects.ts'
import styles from './Access.module.css'
import { GrantLinks, type TabProps } from './parts.tsx'
import { allowingRules, type PermissionRow, permissionGrid } from './permissionGrid.ts'

type State = 'both' | 'first' | 'second' | 'neither' | 'unknown'

const marks: Readonly<Record<State, Mark>> = {
  both: 'dot',
  first: 'half',
  second: 'plus',
  neither: 'dash',
  unknown: 'diamond',
}

export function Permissions(props: TabProps<PermissionsAnswer> & { readonly query: AccessQuery }): ReactNode {
  const { context, place, query, answer } = props
  const isComparing = place.other + place.cluster !== ''
  const otherContext = place.cluster || context
  const subject = place.other || place.subject
  const { value, error } = useStream(
    'access.view',
    isComparing ? { context: otherContext, query: { ...query, subject } } : null,
  )
  const clusterName = useContextEntry(otherContext)?.label ?? otherContext
  if (!isComparing)
    return (
      <PermissionMatrix
        {...props}
        other={null}
        labels={{ both: 'Allowed', neither: 'Not allowed', unknown: 'Unknown' }}
      />
    )
  const other = error?.message ?? value?.answer ?? 'Loading…'
  if (typeof other === 'string') return <EmptyState title={other} />
  if (other.type !== 'permissions') return null
  const [one, two] = [parseSubject(place.subject), parseSubject(subject)]
  const isAmbiguous = one.name === two.name && rbacLabel(one) !== rbacLabel(two)
  const nameOf = (id: string): string =>
    id === '' ? 'you' : isAmbiguous ? rbacLabel(parseSubject(id)) : parseSubject(id).name
  const where = (name: string): string => (place.cluster === '' ? '' : ` in ${name}`)
  const labels = {
    both: 'Both',
    first: `Only ${nameOf(place.subject)}${where('this cluster')}`,
    second: `Only ${nameOf(subject)}${where(clusterName)}`,
    neither: 'Neither',
    unknown: 'Unknown',
  }
  return (
    <>
      {!other.isComplete && (
        <Banner meaning="unknown">The permissions to compare with could not be read completely.</Banner>
      )}
      {other.note !== '' && (
        <Banner meaning="unknown">
          {visibleText(place.cluster === '' ? other.note : `${clusterName}: ${other.note}`)}
        </Banner>
      )}
      <PermissionMatrix {...props} answer={answer} other={other} labels={labels} />
    </>
  )
}

interface PermissionMatrixProps extends TabProps<PermissionsAnswer> {
  readonly other: PermissionsAnswer | null
  readonly labels: Readonly<Partial<Record<State, string>>>
}

function stateOf(
  answer: PermissionsAnswer,
  other: PermissionsAnswer | null,
  row: PermissionRow,
  verb: string,
): State {
  // A rules review covers only one namespace.
  const covers = ({ isFromReview, rules }: PermissionsAnswer): boolean =>
    !isFromReview || rules.some(({ namespace }) => namespace === row.target.namespace)
  const holds = (side: PermissionsAnswer): boolean | null =>
    allowingRules(side, row, verb).length > 0 || (side.isComplete && covers(side) ? false : null)
  const first = holds(answer)
  const second = other === null ? first : holds(other)
  if (first === null || second === null) return 'unknown'
  return first ? (second ? 'both' : 'first') : second ? 'second' : 'neither'
}

/** Formats a cell's description, such as `Neither subject can get pods.` */
function cellText(state: State, label: string, isComparing: boolean, request: string): string {
  if (!isComparing || state === 'unknown') return `${label}: ${request}.`
  if (state === 'both') return `Both subjects can ${request}.`
  return state === 'neither' ? `Neither subject can ${request}.` : `${label} can ${request}.`
}

function PermissionMatrix({ context, answer, other, labels, change }: PermissionMatrixProps): ReactNode {
  const [filter, setFilter] = useState('')
  const [onlyDifferences, setOnlyDifferences] = useState(true)
  const [chosen, setActive] = useState<MatrixCell>({ row: 0, column: 0 })
  const resources = useDiscovery(context)?.resources
  const { rows: all, verbs } = useMemo(
    () => permissionGrid(other ? [answer, other] : [answer], resources ?? []),
    [answer, other, resources],
  )
  const rows = useMemo(() => {
    const differs = (row: PermissionRow): boolean =>
      verbs.some(verb => !['both', 'neither'].includes(stateOf(answer, other, row, verb)))
    return all.filter(
      row =>
        `${row.title} ${row.detail}`.includes(filter.trim()) &&
        (other === null || !onlyDifferences || differs(row)),
    )
  }, [all, verbs, answer, other, filter, onlyDifferences])
  const active = {
    row: Math.max(0, Math.min(chosen.row, rows.length - 1)),
    column: Math.min(chosen.column, verbs.length - 1),
  }
  const cellAt = (cell: MatrixCell) => {
    const row = rows[cell.row]
    const state = row === undefined ? 'unknown' : stateOf(answer, other, row, verbs[cell.column] ?? '')
    return { mark: marks[state], label: labels[state] ?? '', detail: '' }
  }
  const open = (cell: MatrixCell): void => {
    const target = rows[cell.row]?.target
    if (target !== undefined)
      change({
        tab: 'check',
        verb: verbs[cell.column] ?? '',
        resource: target.path === '*' ? '/*' : resourceText(target),
        name: target.name,
        namespace: target.namespace || '*',
      })
  }
  const [row, verb = ''] = [rows[active.row], verbs[active.column]]
  const state = row === undefined ? 'unknown' : stateOf(answer, other, row, verb)
  const grant = row && allowingRules(answer, row, verb).find(each => each.grant !== null)?.grant
  return (
    <>
      {answer.note !== '' && <Banner meaning="unknown">{visibleText(answer.note)}</Banner>}
      <div className={styles.summary}>
        <FilterText label="Filter resources" value={filter} onChange={setFilter} />
        {other !== null && (
          <Checkbox isChecked={onlyDifferences} onChange={setOnlyDifferences}>
            Only differences
          </Checkbox>
        )}
        <span className={styles.note}>
          {visibleText(
            `${answer.identity.username || 'Any member'}, with groups ${answer.identity.groups.join(', ')}`,
          )}
        </span>
      </div>
      {row === undefined ? (
        <EmptyState
          title={
            filter !== ''
              ? 'No resources match the filter'
              : other !== null && onlyDifferences
                ? 'No differences found'
                : 'No permissions found'
          }
        />
      ) : (
        <>
          <Matrix
            label="Permissions"
            corner="Resource"
            {...{ rows, cellAt, active }}
            columns={verbs.map(id => ({ id, title: id }))}
            onActive={setActive}
            onOpen={open}
          />
          <MatrixFooter
            legend={Object.entries(labels).map(([state, label]) => ({ mark: marks[state as State], label }))}
            actions={<Button onPress={() => open(active)}>Check request</Button>}
          >
            <div>
              <span>
                {visibleText(
                  cellText(state, labels[state] ?? '', other !== null, requestText({ ...row.target, verb })),
                )}
              </span>{' '}
              {grant && <GrantLinks context={context} grant={grant} />}
            </div>
          </MatrixFooter>
        </>
      )}
    </>
  )
}
