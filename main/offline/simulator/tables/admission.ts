import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { toText } from './cells.ts'
import { objectAge } from './duration.ts'
import { createdAt, type Printer } from './print.ts'

const printWebhooks: Printer = (object, now) => [listAt(object, 'webhooks').length, objectAge(object, now)]

const createPolicyPrinter =
  (field: 'validations' | 'mutations'): Printer =>
  (object, now) => {
    const paramKind = at(object, 'spec', 'paramKind')
    return [
      listAt(object, 'spec', field).length,
      paramKind === undefined
        ? '<unset>'
        : `${toText(at(paramKind, 'apiVersion'))}/${toText(at(paramKind, 'kind'))}`,
      objectAge(object, now),
    ]
  }

/** The API server prints selectors in Go syntax. */
function formatParamRef(reference: unknown): string {
  if (reference === undefined) return '<unset>'
  const name = toText(at(reference, 'name'))
  return name === ''
    ? formatGoSelector(at(reference, 'selector'))
    : `${toText(at(reference, 'namespace'), '*')}/${name}`
}

function formatGoSelector(selector: unknown): string {
  const labels = Object.entries(fieldsOf(at(selector, 'matchLabels')))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}: ${toText(value)},`)
  const requirements = listAt(selector, 'matchExpressions').map(requirement => {
    const values = listAt(requirement, 'values').map(value => toText(value))
    const key = toText(at(requirement, 'key'))
    return `LabelSelectorRequirement{Key:${key},Operator:${toText(at(requirement, 'operator'))},Values:[${values.join(' ')}],},`
  })
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${requirements.join('')}},}`
}

const printBinding: Printer = (object, now) => [
  toText(at(object, 'spec', 'policyName')),
  formatParamRef(at(object, 'spec', 'paramRef')),
  objectAge(object, now),
]

/** Returns the Users, Groups and ServiceAccounts cells. */
function formatSubjects(object: KubeObject): readonly string[] {
  const getNames = (kind: string): readonly string[] =>
    listAt(object, 'subjects')
      .filter(subject => at(subject, 'kind') === kind)
      .map(subject => {
        const name = toText(at(subject, 'name'))
        return kind === 'ServiceAccount' ? `${toText(at(subject, 'namespace'))}/${name}` : name
      })
  return ['User', 'Group', 'ServiceAccount'].map(kind => getNames(kind).join(', '))
}

const printRoleBinding: Printer = (object, now) => [
  `${toText(at(object, 'roleRef', 'kind'))}/${toText(at(object, 'roleRef', 'name'))}`,
  objectAge(object, now),
  ...formatSubjects(object),
]

const printCreatedAt: Printer = object => [createdAt(object)]

export const admissionPrinters: Readonly<Record<string, Printer>> = {
  'admissionregistration.k8s.io/validatingwebhookconfigurations': printWebhooks,
  'admissionregistration.k8s.io/mutatingwebhookconfigurations': printWebhooks,
  'admissionregistration.k8s.io/validatingadmissionpolicies': createPolicyPrinter('validations'),
  'admissionregistration.k8s.io/mutatingadmissionpolicies': createPolicyPrinter('mutations'),
  'admissionregistration.k8s.io/validatingadmissionpolicybindings': printBinding,
  'admissionregistration.k8s.io/mutatingadmissionpolicybindings': printBinding,
  'rbac.authorization.k8s.io/roles': printCreatedAt,
  'rbac.authorization.k8s.io/clusterroles': printCreatedAt,
  'rbac.authorization.k8s.io/rolebindings': printRoleBinding,
  'rbac.authorization.k8s.io/clusterrolebindings': printRoleBinding,
  'apiextensions.k8s.io/customresourcedefinitions': printCreatedAt,
}
