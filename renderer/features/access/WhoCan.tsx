import { Bot, Link, ListChecks, Shield, User, Users } from 'lucide-react'
import { type ReactNode, useCallback, useMemo, useState } from 'react'
import { GraphView } from '#renderer/components/graph/GraphView.tsx'
import type { GraphEdge, GraphGroup, GraphNode } from '#renderer/components/graph/model.ts'
import { type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import {
  Banner,
  Button,
  Checkbox,
  EmptyState,
  MeaningMark,
  SplitPane,
} from '#renderer/components/ui/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { AccessQuery, AccessReview, AllowedSubject, WhoCanAnswer } from '#shared/ipc/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import type { RbacRef } from '#shared/rbac/model.ts'
import { rbacLabel, requestText, subjectId, subjectKey } from '#shared/rbac/subjects.ts'
import { counted } from '#shared/text/index.ts'
import styles from './Access.module.css'
import { column, objectRefOf, readVerbs, ruleTargets, ruleVerbs, type TabProps } from './parts.tsx'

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
const ignore = (): void => undefined

function someOf(values: readonly string[]): string {
  const unique = [...new Set(values)]
  return unique.slice(0, 2).join(', ') + (unique.length > 2 ? ` +${unique.length - 2}` : '')
}

/** Returns one row per scope. */
function rowsOf(subject: AllowedSubject): readonly LocalRow[] {
  const { kind, namespace, scopes } = subject
  const name = namespace === '' ? subject.name : `${namespace}/${subject.name}`
  return scopes.map(({ verbs, namespaces, roles, review }, index) => {
    const where = someOf(namespaces) || 'cluster-wide'
    const cells = [
      name,
      kind,
      verbs.join(', '),
      where,
      reviewLabels[review.state],
      someOf(roles) || 'built in',
    ]
    return { key: `${index} ${subjectKey(subject)}`, namespace: '', name, cells, figures: {} }
  })
}

export function WhoCan({
  context,
  answer,
  query,
  change,
  isIncomplete,
}: TabProps<WhoCanAnswer> & { readonly query: AccessQuery }): ReactNode {
  const { request, subjects, disagreements, notes, isUnknownResource } = answer
  const warnings = [
    ...(isUnknownResource
      ? [`Resource ${query.resource} was not found in this context. It is used as typed: RESOURCE.GROUP.`]
      : []),
    ...answer.warnings,
  ]
  const [showsDefaults, setShowsDefaults] = useState(false)
  const [activeKey, setActiveKey] = useState<string | null>(null)
  const onActive = useCallback((row: LocalRow | null) => setActiveKey(row?.key ?? null), [])
  const defaults = subjects.filter(({ isDefault }) => isDefault).length
  const isUnfolded = showsDefaults || defaults === subjects.length
  const shown = useMemo(
    () => subjects.filter(({ isDefault }) => isUnfolded || !isDefault),
    [subjects, isUnfolded],
  )
  const rows = useMemo(() => shown.flatMap(rowsOf), [shown])
  const [reveal] = useState(() => ({
    key: rows.toSorted((a, b) => a.name.localeCompare(b.name))[0]?.key ?? '',
  }))
  const subjectOf = (key: string | null): AllowedSubject | undefined =>
    shown.find(each => subjectKey(each) === key?.replace(/^\d+ /, ''))
  const active = subjectOf(activeKey) ?? subjectOf(reveal.key) ?? shown[0]
  const allowed = subjects.filter(({ review }) => review.state !== 'denied').length
  const isUncertain = isIncomplete || disagreements.length > 0
  const action = requestText({
    ...request,
    verb: query.verb === readVerbs ? 'read' : query.verb.replaceAll(',', ' or '),
  })
  const showPermissions = (subject: AllowedSubject | undefined): void => {
    if (subject !== undefined) change({ tab: 'permissions', subject: subjectId(subject) })
  }
  return (
    <>
      {[...disagreements, ...warnings].map(text => (
        <Banner key={text} meaning={warnings.includes(text) ? 'unknown' : 'warning'}>
          {visibleText(text)}
        </Banner>
      ))}
      <div className={styles.summary}>
        <h2 className={styles.verdict} aria-live="polite">
          {isUncertain && <MeaningMark meaning="unknown" />}
          {visibleText(
            `${isUncertain ? 'Incomplete: ' : ''}${counted(allowed, isUncertain ? 'known subject' : 'subject')} can ${action}`,
          )}
        </h2>
        {defaults < subjects.length && (
          <Checkbox
            isChecked={showsDefaults}
            onChange={setShowsDefaults}
          >{`Show ${counted(defaults, 'Kubernetes default')}`}</Checkbox>
        )}
        {isIncomplete && (
          <Button onPress={() => change({ tab: 'permissions', subject: '' })}>Show your permissions</Button>
        )}
      </div>
      <SplitPane
        direction="rows"
        label="Size of the graph"
        share={45}
        first={
          <LocalTable
            label="Subjects"
            {...{ context, columns, rows, reveal, onActive }}
            firstSort={{ column: 'Name', descending: false }}
            onOpen={({ key }) => showPermissions(subjectOf(key))}
          />
        }
        second={
          active === undefined ? null : (
            <GrantGraph context={context} subject={active} onOpenSubject={() => showPermissions(active)} />
          )
        }
      />
      <p className={styles.footnote}>
        {notes.map(note => `${visibleText(note)} `)}
        {query.verb === readVerbs && 'Read means get, list or watch: each returns the full object. '}
        {request.name === '' &&
          request.path === '' &&
          'Grants for a single object appear when you enter its name. '}
        Node and webhook authorizers can allow more.
      </p>
    </>
  )
}

interface GrantGraphProps {
  readonly context: ContextId
  readonly subject: AllowedSubject
  readonly onOpenSubject: () => void
}

function GrantGraph({ context, subject, onOpenSubject }: GrantGraphProps): ReactNode {
  const [selected, setSelected] = useState<string | null>(null)
  const groups = useMemo(() => [groupOf(subject)], [subject])
  const open = (id: string): void => {
    const ref = subject.grants
      .flatMap(({ binding, role }) => [binding, role])
      .find(each => rbacLabel(each) === id.split('\n')[0])
    if (ref === undefined) onOpenSubject()
    else navigate(addressOf.object(context, objectRefOf(ref)))
  }
  return (
    <GraphView
      label={`Grants of ${rbacLabel(subject)}`}
      {...{ groups, selected }}
      resetKey={groups[0]?.nodes.map(({ id }) => id).join() + subjectKey(subject)}
      isLoading={false}
      isCompact
      fileName="grants"
      toolbar={null}
      banners={null}
      placeholder={<EmptyState title="No grants" />}
      details={null}
      onSelect={setSelected}
      onOpen={open}
      onToggle={ignore}
      onMenu={ignore}
    />
  )
}

/** Builds the graph: subject → binding → role → rule. */
function groupOf(subject: AllowedSubject): GraphGroup {
  const { kind, name, namespace, grants } = subject
  const node = (
    id: string,
    icon: GraphNode['icon'],
    caption: string,
    title: string,
    text: string,
  ): GraphNode => ({ id, icon, caption, title, status: { text, meaning: null } })
  const refNode = (ref: RbacRef, icon: GraphNode['icon']): GraphNode =>
    node(rbacLabel(ref), icon, ref.kind, ref.name, ref.namespace)
  const note =
    grants.length === 0
      ? 'Bypasses authorization'
      : grants.length > maxGrants
        ? `${maxGrants} of ${grants.length} grants shown`
        : namespace
  const root = { ...node('subject', icons[kind], kind, name, note), isHighlighted: true }
  const nodes = new Map<string, GraphNode>([[root.id, root]])
  const edges = new Map<string, GraphEdge>()
  for (const { binding, role, rule, aggregatedFrom } of grants.slice(0, maxGrants)) {
    const caption = aggregatedFrom === '' ? 'Rule' : `Rule of ${aggregatedFrom}`
    const ruleNode = node(
      `${rbacLabel(role)}\n${JSON.stringify(rule)}`,
      ListChecks,
      caption,
      ruleTargets(rule),
      ruleVerbs(rule),
    )
    let from = root.id
    for (const next of [refNode(binding, Link), refNode(role, Shield), ruleNode]) {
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
