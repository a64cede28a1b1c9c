/** Classifies a request as API Priority and Fairness does. Source: apiserver, pkg/util/flowcontrol/rule.go. */

import { at, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import type { Subject } from './request.ts'
import { type AccessRequest, userSubject } from './subjects.ts'

export interface FlowSchemaRow {
  readonly name: string
  readonly uid: string
  readonly precedence: number
  readonly priorityLevel: string
  /** The API server ignores a FlowSchema whose priority level does not exist. */
  readonly isDangling: boolean
  readonly rules: readonly unknown[]
}

/** The FlowSchemas in the order in which the API server tries them. */
export function orderFlowSchemas(
  schemas: readonly KubeObject[],
  priorityLevels: readonly KubeObject[],
): readonly FlowSchemaRow[] {
  return schemas
    .map(({ metadata, spec }) => {
      const priorityLevel = textAt(spec, 'priorityLevelConfiguration', 'name')
      return {
        name: metadata.name,
        uid: metadata.uid ?? '',
        precedence: numberAt(spec, 'matchingPrecedence') || 1000,
        priorityLevel,
        isDangling: !priorityLevels.some(level => level.metadata.name === priorityLevel),
        rules: listAt(spec, 'rules'),
      }
    })
    .sort((a, b) => a.precedence - b.precedence || (a.name < b.name ? -1 : 1))
}

/** The first matching FlowSchema, and the index of its matching rule. */
export function classifyRequest(
  orderedSchemas: readonly FlowSchemaRow[],
  user: Subject,
  request: AccessRequest,
): { readonly schema: FlowSchemaRow; readonly rule: number } | null {
  for (const schema of orderedSchemas) {
    const rule = schema.isDangling
      ? -1
      : schema.rules.findIndex(
          candidate =>
            listAt(candidate, 'subjects').some(subject => matchesUser(subject, user)) &&
            matchesRequest(candidate, request),
        )
    if (rule >= 0) return { schema, rule }
  }
  return null
}

function matchesUser(subject: unknown, { username, groups }: Subject): boolean {
  const kind = textAt(subject, 'kind')
  const name = textAt(
    subject,
    kind === 'User' ? 'user' : kind === 'Group' ? 'group' : 'serviceAccount',
    'name',
  )
  if (kind === 'User') return name === '*' || name === username
  if (kind === 'Group') return name === '*' || groups.includes(name)
  const account = userSubject(username)
  return (
    account.kind === kind &&
    account.namespace === textAt(subject, 'serviceAccount', 'namespace') &&
    (name === '*' || name === account.name)
  )
}

function matchesRequest(
  rule: unknown,
  { verb, group, resource, subresource, namespace, path }: AccessRequest,
): boolean {
  const fieldMatches = (entry: unknown, field: string, value: string): boolean =>
    listAt(entry, field).some(item => item === '*' || item === value)
  if (path !== '')
    return listAt(rule, 'nonResourceRules').some(
      entry =>
        fieldMatches(entry, 'verbs', verb) &&
        (fieldMatches(entry, 'nonResourceURLs', path) ||
          listAt(entry, 'nonResourceURLs').some(url => path.startsWith(String(url).replace(/\/?\*?$/, '/')))),
    )
  return listAt(rule, 'resourceRules').some(
    entry =>
      fieldMatches(entry, 'verbs', verb) &&
      fieldMatches(entry, 'apiGroups', group) &&
      fieldMatches(entry, 'resources', subresource === '' ? resource : `${resource}/${subresource}`) &&
      (namespace === '' ? at(entry, 'clusterScope') === true : fieldMatches(entry, 'namespaces', namespace)),
  )
}
