import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { text } from './cells.ts'
import { age } from './duration.ts'
import { createdAt, type Printer } from './print.ts'

const printWebhooks: Printer = (object, now) => [listAt(object, 'webhooks').length, age(object, now)]

const printPolicy =
  (field: 'validations' | 'mutations'): Printer =>
  (object, now) => {
    const kind = at(object, 'spec', 'paramKind')
    return [
      listAt(object, 'spec', field).length,
      kind === undefined ? '<unset>' : `${text(at(kind, 'apiVersion'))}/${text(at(kind, 'kind'))}`,
      age(object, now),
    ]
  }

/** The API server prints selectors in Go syntax. */
function formatParamRef(reference: unknown): string {
  if (reference === undefined) return '<unset>'
  const name = text(at(reference, 'name'))
  return name === ''
    ? formatGoSelector(at(reference, 'selector'))
    : `${text(at(reference, 'namespace'), '*')}/${name}`
}

function formatGoSelector(selector: unknown): string {
  const labels = Object.entries(fieldsOf(at(selector, 'matchLabels')))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}: ${text(value)},`)
  const requirements = listAt(selector, 'matchExpressions').map(requirement => {
    const values = listAt(requirement, 'values').map(value => text(value))
    const key = text(at(requirement, 'key'))
    return `LabelSelectorRequirement{Key:${key},Operator:${text(at(requirement, 'operator'))},Values:[${values.join(' ')}],},`
  })
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${requirements.join('')}},}`
}

const printBinding: Printer = (object, now) => [
  text(at(object, 'spec', 'policyName')),
  formatParamRef(at(object, 'spec', 'paramRef')),
  age(object, now),
]

/** Returns the Users, Groups and ServiceAccounts cells. */
function formatSubjects(object: KubeObject): readonly string[] {
  const getNames = (kind: string): readonly string[] =>
    listAt(object, 'subjects')
      .filter(subject => at(subject, 'kind') === kind)
      .map(subject => {
        const name = text(at(subject, 'name'))
        return kind === 'ServiceAccount' ? `${text(at(subject, 'namespace'))}/${name}` : name
      })
  return ['User', 'Group', 'ServiceAccount'].map(kind => getNames(kind).join(', '))
}

const printRoleBinding: Printer = (object, now) => [
  `${text(at(object, 'roleRef', 'kind'))}/${text(at(object, 'roleRef', 'name'))}`,
  age(object, now),
  ...formatSubjects(object),
]

const printCreation: Printer = object => [createdAt(object)]

export const admissionPrinters: Readonly<Record<string, Printer>> = {
  'admissionregistration.k8s.io/validatingwebhookconfigurations': printWebhooks,
  'admissionregistration.k8s.io/mutatingwebhookconfigurations': printWebhooks,
  'admissionregistration.k8s.io/validatingadmissionpolicies': printPolicy('validations'),
  'admissionregistration.k8s.io/mutatingadmissionpolicies': printPolicy('mutations'),
  'admissionregistration.k8s.io/validatingadmissionpolicybindings': printBinding,
  'admissionregistration.k8s.io/mutatingadmissionpolicybindings': printBinding,
  'rbac.authorization.k8s.io/roles': printCreation,
  'rbac.authorization.k8s.io/clusterroles': printCreation,
  'rbac.authorization.k8s.io/rolebindings': printRoleBinding,
  'rbac.authorization.k8s.io/clusterrolebindings': printRoleBinding,
  'apiextensions.k8s.io/customresourcedefinitions': printCreation,
}
