import { type ReactNode, useMemo, useState } from 'react'
import { type Mark, Matrix, type MatrixCell } from '#renderer/components/matrix/Matrix.tsx'
import { MatrixFooter } from '#renderer/components/matrix/MatrixFooter.tsx'
import { Button, Checkbox, EmptyState } from '#renderer/components/ui/index.ts'
import { toGap, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { CsvMenu } from '#renderer/components/view/CsvMenu.tsx'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import viewStyles from '#renderer/components/view/View.module.css'
import { useContextEntry, useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import type { PermissionsResult } from '#shared/ipc/index.ts'
import type { TextTable } from '#shared/printing/csv.ts'
import { formatAccessRequest, formatAccessResource, parseSubject, rbacLabel } from '#shared/rbac/subjects.ts'
import styles from './Access.module.css'
import { GrantLinks } from './grants.tsx'
import { buildPermissionGrid, findAllowingRules, type PermissionRow } from './permissionGrid.ts'
import type { QueryTabProps, TabProps } from './tab.ts'

/** Which of the two compared subjects has the permission. With one subject, `both` means allowed. */
type CellState = 'both' | 'first' | 'second' | 'neither' | 'unknown'

const stateMarks: Readonly<Record<CellState, Mark>> = {
  both: 'dot',
  first: 'half',
  second: 'plus',
  neither: 'dash',
  unknown: 'diamond',
}

const singleSubjectLabels = { both: 'Allowed', neither: 'Not allowed', unknown: 'Unknown' }

export function Permissions(props: QueryTabProps<PermissionsResult>): ReactNode {
  const { context, params, query } = props
  const isComparing = params.other !== '' || params.cluster !== ''
  const otherContext = params.cluster || context
  const subject = params.other || params.subject
  const { value, error } = useStream(
    'access.view',
    isComparing ? { context: otherContext, query: { ...query, subject } } : null,
  )
  const clusterName = useContextEntry(otherContext)?.label ?? otherContext
  if (!isComparing) return <PermissionMatrix {...props} other={null} labels={singleSubjectLabels} />
  const other = error?.message ?? value?.result ?? 'Loading…'
  if (typeof other === 'string') return <EmptyState title={other} />
  if (other.type !== 'permissions') return null
  const [firstSubject, secondSubject] = [parseSubject(params.subject), parseSubject(subject)]
  const isAmbiguous =
    firstSubject.name === secondSubject.name && rbacLabel(firstSubject) !== rbacLabel(secondSubject)
  const nameOf = (id: string): string =>
    id === '' ? 'you' : isAmbiguous ? rbacLabel(parseSubject(id)) : parseSubject(id).name
  const clusterSuffix = (name: string): string => (params.cluster === '' ? '' : ` in ${name}`)
  const labels = {
    both: 'Both',
    first: `Only ${nameOf(params.subject)}${clusterSuffix('this cluster')}`,
    second: `Only ${nameOf(subject)}${clusterSuffix(clusterName)}`,
    neither: 'Neither',
    unknown: 'Unknown',
  }
  const otherNote = other.note !== '' && params.cluster !== '' ? `${clusterName}: ${other.note}` : other.note
  return <PermissionMatrix {...props} other={{ ...other, note: otherNote }} labels={labels} />
}

interface PermissionMatrixProps extends TabProps<PermissionsResult> {
  readonly other: PermissionsResult | null
  readonly labels: Readonly<Partial<Record<CellState, string>>>
}

function getCellState(
  result: PermissionsResult,
  other: PermissionsResult | null,
  row: PermissionRow,
  verb: string,
): CellState {
  // A SelfSubjectRulesReview reports the permissions in only one namespace.
  const coversNamespace = ({ isFromRulesReview, rules }: PermissionsResult): boolean =>
    !isFromRulesReview || rules.some(({ namespace }) => namespace === row.target.namespace)
  const isAllowed = (permissions: PermissionsResult): boolean | null =>
    findAllowingRules(permissions, row, verb).length > 0 ||
    (permissions.isComplete && coversNamespace(permissions) ? false : null)
  const first = isAllowed(result)
  const second = other === null ? first : isAllowed(other)
  if (first === null || second === null) return 'unknown'
  return first ? (second ? 'both' : 'first') : second ? 'second' : 'neither'
}

function describeCell(state: CellState, label: string, isComparing: boolean, request: string): string {
  if (!isComparing || state === 'unknown') return `${label}: ${request}.`
  if (state === 'both') return `Both subjects can ${request}.`
  return state === 'neither' ? `Neither subject can ${request}.` : `${label} can ${request}.`
}

type Grid = ReturnType<typeof buildPermissionGrid>

function toTable({ result, other, labels, gaps }: PermissionMatrixProps, { rows, verbs }: Grid): TextTable {
  const getLabels = (row: PermissionRow): readonly string[] =>
    verbs.map(verb => labels[getCellState(result, other, row, verb)] ?? '')
  const body = rows.map(row => [row.title, row.detail ?? '', ...getLabels(row)])
  const notes = [result, other].flatMap(item =>
    item?.isComplete === false ? item.note || 'Some permissions could not be read.' : [],
  )
  return { rows: [['Resource', 'Scope', ...verbs], ...body], gaps: [...gaps, ...notes] }
}

/** Folds the limits of the results into the view's chip. Returns what belongs to the answer, such as an unbound subject. */
function useNotices(result: PermissionsResult, other: PermissionsResult | null): readonly string[] {
  const noted = [result, ...(other ? [other] : [])].filter(({ note }) => note !== '')
  const limited = noted.filter(({ isComplete, isFromRulesReview }) => !isComplete || isFromRulesReview)
  useCaveats([
    ...limited.map(({ note }) => toGap(note)),
    ...(other?.isComplete === false
      ? [toGap('The permissions to compare with could not be read completely.')]
      : []),
  ])
  return [...new Set(noted.filter(item => !limited.includes(item)).map(({ note }) => note))]
}

function PermissionMatrix(props: PermissionMatrixProps): ReactNode {
  const { context, result, other, labels, onChange } = props
  const [filter, setFilter] = useState('')
  const [onlyDifferences, setOnlyDifferences] = useState(true)
  const [selectedCell, setSelectedCell] = useState<MatrixCell>({ row: 0, column: 0 })
  const notices = useNotices(result, other)
  const resources = useDiscovery(context)?.resources
  const { rows: allRows, verbs } = useMemo(
    () => buildPermissionGrid(other ? [result, other] : [result], resources ?? []),
    [result, other, resources],
  )
  const rows = useMemo(() => {
    const differs = (row: PermissionRow): boolean =>
      verbs.some(verb => !['both', 'neither'].includes(getCellState(result, other, row, verb)))
    return allRows.filter(
      row =>
        `${row.title} ${row.detail}`.includes(filter.trim()) &&
        (other === null || !onlyDifferences || differs(row)),
    )
  }, [allRows, verbs, result, other, filter, onlyDifferences])
  const active = {
    row: Math.max(0, Math.min(selectedCell.row, rows.length - 1)),
    column: Math.min(selectedCell.column, verbs.length - 1),
  }
  const cellAt = (cell: MatrixCell) => {
    const row = rows[cell.row]
    const state = row === undefined ? 'unknown' : getCellState(result, other, row, verbs[cell.column] ?? '')
    return { mark: stateMarks[state], label: labels[state] ?? '', detail: '' }
  }
  const checkRequest = (cell: MatrixCell): void => {
    const target = rows[cell.row]?.target
    if (target !== undefined)
      onChange({
        tab: 'check',
        verb: verbs[cell.column] ?? '',
        resource: target.path === '*' ? '/*' : formatAccessResource(target),
        name: target.name,
        namespace: target.namespace || '*',
      })
  }
  const [row, verb = ''] = [rows[active.row], verbs[active.column]]
  const state = row === undefined ? 'unknown' : getCellState(result, other, row, verb)
  const grant = row && findAllowingRules(result, row, verb).find(rule => rule.grant !== null)?.grant
  const emptyTitle = other !== null && onlyDifferences ? 'No differences found' : 'No permissions found'
  return (
    <>
      {notices.map(notice => (
        <p key={notice} className={viewStyles.notice}>
          {notice}
        </p>
      ))}
      <div className={styles.summary}>
        <TextFilter label="Filter resources" value={filter} onChange={setFilter} />
        {other !== null && (
          <Checkbox isChecked={onlyDifferences} onChange={setOnlyDifferences}>
            Only differences
          </Checkbox>
        )}
        <span className="hint-text">
          {`${result.identity.username || 'Any member'}, with groups ${result.identity.groups.join(', ')}`}
        </span>
        <span className="spacer" />
        <CsvMenu name="permissions" getTable={() => toTable(props, { rows: allRows, verbs })} />
      </div>
      {row === undefined ? (
        <EmptyState title={filter === '' ? emptyTitle : 'No resources match the filter'} />
      ) : (
        <>
          <Matrix
            label="Permissions"
            cornerLabel="Resource"
            {...{ rows, cellAt, active }}
            columns={verbs.map(id => ({ id, title: id }))}
            onActiveChange={setSelectedCell}
            onOpen={checkRequest}
          />
          <MatrixFooter
            legend={Object.entries(labels).map(([state, label]) => ({
              mark: stateMarks[state as CellState],
              label,
            }))}
            actions={<Button onPress={() => checkRequest(active)}>Check request</Button>}
          >
            <div>
              <span>
                {describeCell(
                  state,
                  labels[state] ?? '',
                  other !== null,
                  formatAccessRequest({ ...row.target, verb }),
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
