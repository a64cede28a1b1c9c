/** Reads the violations that controllers report, and merges them with those of an audit. */
import { at, type KubeObject, listAt, textAt, timeAt } from '#shared/kube/index.ts'
import type { AuditEffect, AuditedObject, AuditFinding, EngineRuleId } from './types.ts'

/** The findings extracted from one report or constraint. */
export interface ReportedFindings {
  readonly findings: readonly AuditFinding[]
  /** Set if Gatekeeper found more violations than the constraint's status lists. */
  readonly truncation?: EngineRuleId & { readonly total: number }
}

const maxMessageLength = 2000
const maxInternedStrings = 5000
const internedStrings = new Map<string, string>()

/** Returns one copy of equal strings. Policy names and messages repeat in thousands of results. */
function intern(text: string): string {
  const cached = internedStrings.get(text)
  if (cached !== undefined) return cached
  if (internedStrings.size >= maxInternedStrings) internedStrings.clear()
  internedStrings.set(text, text)
  return text
}

/** Reduces a finding's memory use by interning its strings and truncating its message. */
export function compactFinding(finding: AuditFinding): AuditFinding {
  const { kind, policy, message, object } = finding
  return {
    ...finding,
    kind: intern(kind),
    policy: intern(policy),
    message: intern(message.length > maxMessageLength ? `${message.slice(0, maxMessageLength)}…` : message),
    object: {
      apiVersion: intern(object.apiVersion),
      kind: intern(object.kind),
      namespace: intern(object.namespace),
      name: object.name,
    },
  }
}

const reportEffects = new Map<string, AuditEffect>([
  ['fail', 'reported'],
  ['warn', 'warned'],
  ['error', 'error'],
])

/** Kyverno writes a namespaced policy as `namespace/name`, and its kind in `source`. */
function parseReportedRule(source: string, name: string, rule: string): EngineRuleId {
  const policy = name.replace(/^.*\//, '')
  const isNamespaced = policy !== name
  if (/^(Validating|Mutating)AdmissionPolicy$/.test(source))
    return { engine: 'Kubernetes', kind: source, policy }
  const [, kind] = /^Kyverno(\w+Policy)$/.exec(source) ?? []
  if (kind !== undefined)
    return {
      engine: 'Kyverno',
      kind: isNamespaced ? kind.replace(/^(Namespaced)?/, 'Namespaced') : kind,
      policy,
    }
  const ruleField = rule === '' ? {} : { rule: intern(rule) }
  return source.toLowerCase() === 'kyverno'
    ? { engine: 'Kyverno', kind: isNamespaced ? 'Policy' : 'ClusterPolicy', policy, ...ruleField }
    : { engine: intern(source || 'Unknown'), kind: source, policy: name, ...ruleField }
}

function parseObjectRef(reference: unknown, apiVersion = textAt(reference, 'apiVersion')): AuditedObject {
  const field = (name: string): string => textAt(reference, name)
  return { apiVersion, kind: field('kind'), namespace: field('namespace'), name: field('name') }
}

/** The results of a PolicyReport or Report that are not `pass` or `skip`. Null if there are none. */
export function readReport(report: KubeObject): ReportedFindings | null {
  const { apiVersion, kind, metadata } = report
  // If a result references no object, attribute it to the report itself.
  const scope = report.scope ?? { apiVersion, kind, namespace: metadata.namespace, name: metadata.name }
  const findings = listAt(report, 'results').flatMap(result => {
    const effect = reportEffects.get(textAt(result, 'result'))
    if (effect === undefined) return []
    const source = textAt(result, 'source') || textAt(report, 'source')
    const ruleId = parseReportedRule(source, textAt(result, 'policy'), textAt(result, 'rule'))
    const seconds = Number(at(result, 'timestamp', 'seconds'))
    const time = seconds > 0 && seconds < 1e11 ? seconds * 1000 : timeAt(metadata.creationTimestamp)
    const resources = listAt(result, 'resources')
    const message = textAt(result, 'message')
    return (resources.length > 0 ? resources : [scope]).map(resource =>
      compactFinding({
        ...ruleId,
        effect,
        message,
        object: parseObjectRef(resource),
        source: 'report',
        time,
      }),
    )
  })
  return findings.length === 0 ? null : { findings }
}

const constraintEffects = new Map<unknown, AuditEffect>([
  ['deny', 'denied'],
  ['warn', 'warned'],
])

/** The violations in the status of a Gatekeeper constraint. Null if there are none. */
export function readConstraint(constraint: KubeObject): ReportedFindings | null {
  // Gatekeeper requires a template's name to be its constraint kind in lower case.
  const policy = constraint.kind.toLowerCase()
  const ruleId = {
    engine: 'Gatekeeper',
    kind: 'ConstraintTemplate',
    policy,
    binding: constraint.metadata.name,
  }
  const time = timeAt(at(constraint, 'status', 'auditTimestamp'))
  const findings = listAt(constraint, 'status', 'violations').map(entry => {
    const actions = [at(entry, 'enforcementAction'), ...listAt(entry, 'enforcementActions')]
    const effect = [...constraintEffects].find(([action]) => actions.includes(action))?.[1] ?? 'audited'
    const apiVersion = [textAt(entry, 'group'), textAt(entry, 'version')].filter(Boolean).join('/')
    const message = textAt(entry, 'message')
    return compactFinding({
      ...ruleId,
      effect,
      message,
      object: parseObjectRef(entry, apiVersion),
      source: 'constraint',
      time,
    })
  })
  const total = Number(at(constraint, 'status', 'totalViolations'))
  if (total > findings.length) return { findings, truncation: { ...ruleId, total } }
  return findings.length === 0 ? null : { findings }
}

/**
 * The key omits admission policy bindings and API groups, because PolicyReports and older Gatekeeper versions
 * may not report them.
 */
function keyOf({ kind, policy, binding, rule }: Omit<EngineRuleId, 'engine'>, object: AuditedObject): string {
  const ruleName = kind === 'ConstraintTemplate' ? binding : rule
  return [kind, policy, ruleName, object.kind, object.namespace, object.name].join('\n')
}

/**
 * Returns the reported findings that the audit did not find, deduplicated. Findings are compared by rule and
 * object, because controllers shorten and reword messages.
 */
export function excludeAudited(
  audited: readonly AuditFinding[],
  reported: readonly AuditFinding[],
): readonly AuditFinding[] {
  if (reported.length === 0) return reported
  const auditedKeys = new Set<string>()
  for (const finding of audited) {
    if (finding.effect === 'unknown') continue
    auditedKeys.add(keyOf(finding, finding.object))
    if (finding.generatedFrom !== undefined) auditedKeys.add(keyOf(finding.generatedFrom, finding.object))
  }
  const newestByKey = new Map<string, AuditFinding>()
  for (const finding of reported) {
    const key = keyOf(finding, finding.object)
    if (auditedKeys.has(key)) continue
    const fullKey = `${key}\n${finding.message}`
    if ((newestByKey.get(fullKey)?.time ?? -1) < (finding.time ?? 0)) newestByKey.set(fullKey, finding)
  }
  return [...newestByKey.values()]
}
