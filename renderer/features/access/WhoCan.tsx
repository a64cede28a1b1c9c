import { Bot, Link, ListChecks, Shield, User, Users } from 'lucide-react'
import { type ReactNode, useCallback, useMemo, useState } from 'react'
import { GraphView } from '#renderer/components/graph/GraphView.tsx'
import type { GraphEdge, GraphGroup, GraphNode } from '#renderer/components/graph/model.ts'
import { column, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import { Banner, Button, Checkbox, EmptyState, SplitPane, StatusIcon } from '#renderer/components/ui/index.ts'
import { toAssumption, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { CsvMenu } from '#renderer/components/view/CsvMenu.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { AccessReview, AllowedSubject, WhoCanResult } from '#shared/ipc/index.ts'
import type { ManifestRef } from '#shared/kube/index.ts'
import type { TextTable } from '#shared/printing/csv.ts'
import { formatAccessRequest, rbacLabel, subjectId, subjectKey } from '#shared/rbac/subjects.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Access.module.css'
import { formatRuleTargets, formatRuleVerbs, toRbacObjectRef } from './grants.tsx'
import type { QueryTabProps } from './tab.ts'
import { readVerbs } from './tab.ts'

const columns = ['Name', 'Kind', 'Verbs', 'Where', 'Access review', 'Role'].map(name => column(name))
const reviewLabels: Readonly<Record<AccessReview['state'], string>> = {
  allowed: 'Confirmed',
  denied: 'Denied by the server',
  pending: 'Checking…',
  failed: 'Not checked',
  skipped: 'Not checked',
}
const icons = { User, Group: Users, ServiceAccount: Bot }
const maxGrants = 12

function summarizeList(values: readonly string[]): string {
  const unique = [...new Set(values)]
  return unique.slice(0, 2).join(', ') + (unique.length > 2 ? ` +${unique.length - 2}` : '')
}

/** Returns one row per scope, keyed by `<scope index> <subject key>`. */
function toRows(subject: AllowedSubject, formatList = summarizeList): readonly LocalRow[] {
  const { kind, namespace, scopes } = subject
  const name = namespace === '' ? subject.name : `${namespace}/${subject.name}`
  return scopes.map(({ verbs, namespaces, roles, review }, index) => {
    const scopeLabel = formatList(namespaces) || 'cluster-wide'
    const roleLabel = formatList(roles) || 'built in'
    const cells = [name, kind, verbs.join(', '), scopeLabel, reviewLabels[review.state], roleLabel]
    return { key: `${index} ${subjectKey(subject)}`, namespace: '', name, cells }
  })
}

function toTable(result: WhoCanResult, action: string, gaps: readonly string[]): TextTable {
  const rows = result.subjects.flatMap(subject => toRows(subject, values => [...new Set(values)].join(', ')))
  const header = [...columns.map(({ name }) => name), 'Query']
  const body = rows.map(({ cells }) => [...cells.map(String), action])
  return { rows: [header, ...body], gaps: [...gaps, ...result.disagreements] }
}

export function WhoCan({ context, result, query, onChange, gaps }: QueryTabProps<WhoCanResult>): ReactNode {
  const { request, subjects, disagreements, notes, isUnknownResource } = result
  const warnings = [
    ...(isUnknownResource
      ? [`Resource ${query.resource} was not found in this context. It is used as typed: RESOURCE.GROUP.`]
      : []),
    ...result.warnings,
  ]
  useCaveats(
    [
      ...notes,
      query.verb === readVerbs && 'Read means get, list or watch: each returns the full object.',
      request.name === '' &&
        request.path === '' &&
        'Grants for a single object appear when you enter its name.',
      'Node and webhook authorizers can allow more.',
    ]
      .filter(text => text !== false)
      .map(toAssumption),
  )
  const [showDefaults, setShowDefaults] = useState(false)
  const [activeKey, setActiveKey] = useState<string | null>(null)
  const onActiveChange = useCallback((row: LocalRow | null) => setActiveKey(row?.key ?? null), [])
  const defaultCount = subjects.filter(({ isDefault }) => isDefault).length
  const includeDefaults = showDefaults || defaultCount === subjects.length
  const visibleSubjects = useMemo(
    () => subjects.filter(({ isDefault }) => includeDefaults || !isDefault),
    [subjects, includeDefaults],
  )
  const rows = useMemo(() => visibleSubjects.flatMap(subject => toRows(subject)), [visibleSubjects])
  const [reveal] = useState(() => ({
    key: rows.toSorted((a, b) => a.name.localeCompare(b.name))[0]?.key ?? '',
  }))
  const findSubject = (key: string | null): AllowedSubject | undefined =>
    visibleSubjects.find(candidate => subjectKey(candidate) === key?.replace(/^\d+ /, ''))
  const activeSubject = findSubject(activeKey) ?? findSubject(reveal.key) ?? visibleSubjects[0]
  const allowedCount = subjects.filter(({ review }) => review.state !== 'denied').length
  const isUncertain = gaps.length > 0 || disagreements.length > 0
  const verb = query.verb === readVerbs ? 'read' : query.verb.replaceAll(',', ' or ')
  const action = formatAccessRequest({ ...request, verb })
  const showPermissions = (subject: AllowedSubject | undefined): void => {
    if (subject !== undefined) onChange({ tab: 'permissions', subject: subjectId(subject) })
  }
  return (
    <>
      {[...disagreements, ...warnings].map(text => (
        <Banner key={text} tone={warnings.includes(text) ? 'unknown' : 'warning'}>
          {text}
        </Banner>
      ))}
      <div className={styles.summary}>
        <h2 className={styles.verdict} aria-live="polite">
          {isUncertain && <StatusIcon tone="unknown" />}
          {`${isUncertain ? 'Incomplete: ' : ''}${pluralize(allowedCount, isUncertain ? 'known subject' : 'subject')} can ${action}`}
        </h2>
        {defaultCount < subjects.length && (
          <Checkbox
            isChecked={showDefaults}
            onChange={setShowDefaults}
          >{`Show ${pluralize(defaultCount, 'Kubernetes default')}`}</Checkbox>
        )}
        {gaps.length > 0 && (
          <Button onPress={() => onChange({ tab: 'permissions', subject: '' })}>Show your permissions</Button>
        )}
        <CsvMenu name="subjects" getTable={() => toTable(result, action, [...gaps, ...warnings])} />
      </div>
      <SplitPane
        direction="rows"
        label="Size of the graph"
        initialPercent={45}
        first={
          <LocalTable
            label="Subjects"
            {...{ context, columns, rows, reveal, onActiveChange }}
            initialSort={{ column: 'Name', descending: false }}
            onOpen={({ key }) => showPermissions(findSubject(key))}
          />
        }
        second={
          activeSubject === undefined ? null : (
            <GrantGraph
              context={context}
              subject={activeSubject}
              onOpenSubject={() => showPermissions(activeSubject)}
            />
          )
        }
      />
    </>
  )
}

interface GrantGraphProps extends ContextProps {
  readonly subject: AllowedSubject
  readonly onOpenSubject: () => void
}

function GrantGraph({ context, subject, onOpenSubject }: GrantGraphProps): ReactNode {
  const [selected, setSelected] = useState<string | null>(null)
  const groups = useMemo(() => [buildGraphGroup(subject)], [subject])
  const openNode = (id: string): void => {
    const ref = subject.grants
      .flatMap(({ binding, role }) => [binding, role])
      .find(candidate => rbacLabel(candidate) === id.split('\n')[0])
    if (ref === undefined) onOpenSubject()
    else navigate(urlFor.object(context, toRbacObjectRef(ref)))
  }
  return (
    <GraphView
      label={`Grants of ${rbacLabel(subject)}`}
      {...{ groups, selected }}
      resetKey={groups[0]?.nodes.map(({ id }) => id).join() + subjectKey(subject)}
      isCompact
      fileName="grants"
      placeholder={<EmptyState title="No grants" />}
      onSelect={setSelected}
      onOpen={openNode}
    />
  )
}

/** Builds the graph: subject → binding → role → rule. */
function buildGraphGroup(subject: AllowedSubject): GraphGroup {
  const { kind, name, namespace, grants } = subject
  const createNode = (
    id: string,
    icon: GraphNode['icon'],
    caption: string,
    title: string,
    statusText: string,
  ): GraphNode => ({ id, icon, caption, title, status: { text: statusText, tone: null } })
  const createRefNode = (ref: ManifestRef, icon: GraphNode['icon']): GraphNode =>
    createNode(rbacLabel(ref), icon, ref.kind, ref.name, ref.namespace)
  const note =
    grants.length === 0
      ? 'Bypasses authorization'
      : grants.length > maxGrants
        ? `${maxGrants} of ${grants.length} grants shown`
        : namespace
  const root = { ...createNode('subject', icons[kind], kind, name, note), isHighlighted: true }
  const nodes = new Map<string, GraphNode>([[root.id, root]])
  const edges = new Map<string, GraphEdge>()
  for (const { binding, role, rule, aggregatedFrom } of grants.slice(0, maxGrants)) {
    const caption = aggregatedFrom === '' ? 'Rule' : `Rule of ${aggregatedFrom}`
    const ruleId = `${rbacLabel(role)}\n${JSON.stringify(rule)}`
    const ruleNode = createNode(ruleId, ListChecks, caption, formatRuleTargets(rule), formatRuleVerbs(rule))
    let from = root.id
    for (const next of [createRefNode(binding, Link), createRefNode(role, Shield), ruleNode]) {
      nodes.set(next.id, next)
      edges.set(`${from} ${next.id}`, { from, to: next.id, label: '', isDashed: false, isFailing: false })
      from = next.id
    }
  }
  return {
    id: 'grants',
    header: null,
    isExpanded: true,
    nodes: [...nodes.values()],
    edges: [...edges.values()],
  }
}
