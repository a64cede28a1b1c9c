/** The sections of a report. Each one tabulates the streams of a view, and decides nothing itself. */
import { describeResources, formatNameList } from '#shared/admission/model/format.ts'
import type { Contract, HandlersOf, ParamsOf, ValueOf } from '#shared/ipc/index.ts'
import { type ContextId, getSourceGaps } from '#shared/kube/index.ts'
import { getEngineGaps } from '#shared/policy/audit/export.ts'
import { formatTruncationNotice, isViolation, ruleLabel } from '#shared/policy/audit/labels.ts'
import { describeOmittedFindings } from '#shared/policy/audit/omitted.ts'
import { actionsOf, getPolicyStatus, toListEntries } from '#shared/policy/catalog/catalog.ts'
import { computeCoverage, coverageLabels } from '#shared/policy/catalog/coverage.ts'
import type { CatalogBinding, CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { webhookAsPolicy } from '#shared/policy/catalog/webhooks.ts'
import { toFindingsTable } from '#shared/policy/findings/export.ts'
import { areFindingsSettled, type FindingsView } from '#shared/policy/findings/view.ts'
import type { TextTable } from '#shared/printing/csv.ts'
import { toEscalationTable } from '#shared/rbac/escalationTable.ts'
import { pluralize } from '#shared/text/index.ts'

export type Views = HandlersOf<'admission' | 'violations' | 'access' | 'apis' | 'drift'>

/** Waits for a stream to settle or time out. The stream stays open until the section is finished. */
export type Read = <Name extends keyof Views>(
  name: Name,
  params: ParamsOf<Contract[Name]>,
  isSettled: (value: ValueOf<Contract[Name]>) => boolean,
) => Promise<ValueOf<Contract[Name]>>

export interface Section extends Required<TextTable> {
  /** The number in the summary table. */
  readonly count: number
  /** The number of rows that exist, if `rows` lacks some. */
  readonly total?: number
}

export const maxRows = 1000
const runningStates: readonly string[] = ['loading', 'running']

const isLoaded = ({ sources }: Pick<PolicyCatalog, 'sources'>): boolean =>
  sources.every(({ state }) => state !== 'loading')

const hasUnreadParameter = ({ parameter, outcomeOverride }: CatalogBinding): boolean =>
  parameter?.state === 'unknown' && outcomeOverride?.state === 'unknown'

const readAdmissionFindings = (read: Read, context: ContextId): Promise<FindingsView> =>
  read('admission.findings', { context }, areFindingsSettled)

async function readPolicies(read: Read, context: ContextId): Promise<Section> {
  // The status of policies and webhooks depends on the findings.
  const findings = await readAdmissionFindings(read, context)
  const health = new Map(findings.webhooks.map(item => [item.id, item]))
  const catalog = await read('admission.catalog', { context }, isLoaded)
  const { webhooks, sources } = await read('admission.webhooks', { context }, isLoaded)
  const toRow = (name: string, policy: CatalogPolicy, status: string): readonly string[] => [
    ...[name, policy.engine, status, actionsOf(policy).join(', '), describeResources(policy.resourceRules)],
    describeCoverage(policy, catalog),
  ]
  const entries = catalog.policies.flatMap(toListEntries).sort((a, b) => (a.name < b.name ? -1 : 1))
  const unread = catalog.policies.flatMap(({ bindings }) => bindings).filter(hasUnreadParameter)
  const rows = [
    ...entries.map(({ name, policy }) => toRow(name, policy, getPolicyStatus(policy).label)),
    ...webhooks.map(entry => toRow(entry.webhook.name, webhookAsPolicy(entry, health.get(entry.id)), '–')),
  ]
  return {
    count: rows.length,
    rows: [['Name', 'Engine', 'Status', 'Action', 'Resources', 'Coverage'], ...rows],
    gaps: [
      ...getSourceGaps([...catalog.sources, ...sources]),
      ...(areFindingsSettled(findings) ? [] : ['Timed out checking the status of policies and webhooks.']),
      ...unread.map(({ name }) => `Could not check the parameter of binding ${name}.`),
      ...(catalog.isPartial ? ['The cluster may have policies that the snapshot does not include.'] : []),
    ],
    notes: ['Coverage is by namespace. Object selectors, match conditions and exceptions can narrow it.'],
  }
}

function describeCoverage(policy: CatalogPolicy, { namespaces }: PolicyCatalog): string {
  if (namespaces === null) return 'Unknown'
  const groups = Map.groupBy(namespaces, namespace => computeCoverage(policy, namespace).state)
  const parts = [...groups].map(([state, members]) => {
    const names = members.map(({ name }) => name)
    // A namespace without this level's label can have another level, or the cluster's default.
    const label = policy.engine === 'Pod Security' && state === 'inactive' ? 'Not set' : coverageLabels[state]
    return `${label}: ${groups.size === 1 ? 'all namespaces' : formatNameList(names, 5)}`
  })
  return parts.sort().join('. ')
}

async function readViolations(read: Read, context: ContextId): Promise<Section> {
  const request = { context, isPrivate: true } as const
  const audit = await read('admission.audit', request, ({ state }) => !runningStates.includes(state))
  const params = { context, run: audit.runId, query: { start: 0, count: maxRows } }
  const view = await read('violations.view', params, ({ isLoading }) => !isLoading)
  const { denied = 0, warned = 0, audited = 0, reported = 0, unknown = 0, error = 0 } = view.byEffect
  const count = denied + warned + audited + reported
  const rows = view.rows.flatMap(row => {
    const { effect, object, message } = row
    const isListed = isViolation(row) || effect === 'error' || effect === 'unknown'
    return isListed ? [[effect, ruleLabel(row), object.kind, object.namespace, object.name, message]] : []
  })
  return {
    count,
    total: count + unknown + error,
    rows: [['Result', 'Policy', 'Kind', 'Namespace', 'Name', 'Message'], ...rows],
    gaps: [
      ...(audit.state === 'done' && !view.isLoading ? [] : [audit.error?.message ?? 'The audit timed out.']),
      ...(unknown + error > 0 ? [`Could not evaluate ${pluralize(unknown + error, 'check')}.`] : []),
      ...audit.gaps.map(({ message }) => message),
      ...[getEngineGaps(audit.engines), describeOmittedFindings(audit.totals), view.gaps].flat(),
      ...view.truncations.map(formatTruncationNotice),
    ],
    notes: [`Audited ${pluralize(audit.done, 'object')}, grouped by owner.`, ...audit.assumptions],
  }
}

async function readFindings(read: Read, context: ContextId): Promise<Section> {
  const admission = await readAdmissionFindings(read, context)
  const scan = await read('apis.scan', { context, withCounts: false }, value => value.pendingCount === 0)
  const table = toFindingsTable(admission, scan)
  return { ...table, count: table.rows.length - 1 }
}

async function readAdministrators(read: Read, context: ContextId): Promise<Section> {
  const query = { type: 'risks', verb: 'get', resource: '*', name: '', namespace: '', subject: '' } as const
  const view = await read('access.view', { context, query }, value => !!value.result && isLoaded(value))
  const paths = typeof view.result === 'object' && view.result?.type === 'risks' ? view.result.paths : null
  return {
    count: paths?.length ?? 0,
    rows: toEscalationTable(paths ?? []),
    gaps: [...getSourceGaps(view.sources), ...view.malformed, ...(paths ? [] : ['Could not evaluate RBAC.'])],
    notes: ['The subjects that are cluster administrators, or can become one, according to RBAC alone.'],
  }
}

export const sections: Readonly<Record<string, (read: Read, context: ContextId) => Promise<Section>>> = {
  'Policies and webhooks': readPolicies,
  Violations: readViolations,
  Findings: readFindings,
  Administrators: readAdministrators,
}
