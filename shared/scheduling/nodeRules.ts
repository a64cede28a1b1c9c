import { labelMapSelectorAt } from '#shared/kinds/index.ts'
import {
  at,
  isMapping,
  isSet,
  type KubeObject,
  type LabelOperator,
  type Labels,
  listAt,
  matchesLabels,
  textAt,
} from '#shared/kube/index.ts'

export const requiredField = 'requiredDuringSchedulingIgnoredDuringExecution'

const operators: ReadonlyMap<string, LabelOperator> = new Map([
  ['In', 'in'],
  ['NotIn', 'notIn'],
  ['Exists', 'exists'],
  ['DoesNotExist', 'notExists'],
  ['Gt', 'greater'],
  ['Lt', 'less'],
])

/** Source: ToleratesTaint in k8s.io/api, core/v1/toleration.go. */
function findToleration(pod: unknown, taint: unknown): unknown {
  return listAt(pod, 'spec', 'tolerations').find(toleration => {
    if (['key', 'effect'].some(field => !['', textAt(taint, field)].includes(textAt(toleration, field))))
      return false
    const value = textAt(toleration, 'value')
    switch (textAt(toleration, 'operator')) {
      case 'Exists':
        return true
      case 'Gt':
        return Number.parseInt(textAt(taint, 'value'), 10) > Number(value)
      case 'Lt':
        return Number.parseInt(textAt(taint, 'value'), 10) < Number(value)
      default:
        // An empty key is valid only with Exists.
        return textAt(toleration, 'key') !== '' && value === textAt(taint, 'value')
    }
  })
}

export function tolerates(pod: unknown, taint: unknown): boolean {
  return findToleration(pod, taint) !== undefined
}

export function toleratesNode(pod: unknown, node: KubeObject): boolean {
  return listAt(node, 'spec', 'taints').every(
    taint => textAt(taint, 'effect') === 'PreferNoSchedule' || tolerates(pod, taint),
  )
}

/** At once or after `tolerationSeconds`. Only the first matching toleration counts. */
export function isEvictedByTaint(pod: unknown, taint: unknown): boolean {
  if (textAt(taint, 'effect') !== 'NoExecute') return false
  const toleration = findToleration(pod, taint)
  return toleration === undefined || isSet(toleration, 'tolerationSeconds')
}

/** Checks `nodeSelector` and required node affinity. */
export function matchesNodeAffinity(pod: unknown, node: KubeObject): boolean {
  return (
    matchesLabels(labelMapSelectorAt(pod, 'spec', 'nodeSelector') ?? [], node.metadata.labels) &&
    matchesNodeSelector(at(pod, 'spec', 'affinity', 'nodeAffinity', requiredField), node)
  )
}

/** An absent selector matches every node, and an empty term matches none. */
export function matchesNodeSelector(selector: unknown, { metadata }: KubeObject): boolean {
  if (!isMapping(selector)) return true
  return listAt(selector, 'nodeSelectorTerms').some(term => {
    const expressions = listAt(term, 'matchExpressions')
    const fields = listAt(term, 'matchFields')
    return (
      expressions.length + fields.length > 0 &&
      matchesAll(expressions, metadata.labels) &&
      matchesAll(fields, { 'metadata.name': metadata.name })
    )
  })
}

function matchesAll(requirements: readonly unknown[], labels: Labels | undefined): boolean {
  return requirements.every(requirement => {
    const operator = operators.get(textAt(requirement, 'operator'))
    const values = listAt(requirement, 'values').map(String)
    return (
      operator !== undefined && matchesLabels([{ key: textAt(requirement, 'key'), operator, values }], labels)
    )
  })
}

export function selectNodeByName(name: string, operator: 'In' | 'NotIn' = 'In'): object {
  return { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator, values: [name] }] }] }
}
