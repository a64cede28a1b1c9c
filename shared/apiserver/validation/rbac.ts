import type { Field } from './field.ts'
import { dnsSubdomain, labelSelector, pathSegment } from './formats.ts'
import { each, ifChanged, invalidIf, oneOf, type Rule, required, when, withDefault } from './rules.ts'

const apiGroup = withDefault('', oneOf('rbac.authorization.k8s.io'))

const policyRules = (isNamespaced: boolean): Rule =>
  each([
    { verbs: required([], 'verbs must contain at least one value') },
    when(
      rule => rule.has('nonResourceURLs'),
      {
        nonResourceURLs: [
          invalidIf(() => isNamespaced, 'namespaced rules cannot apply to non-resource URLs'),
          invalidIf(
            ({ parent }) => ['apiGroups', 'resources', 'resourceNames'].some(name => parent.has(name)),
            'rules cannot apply to both regular resources and non-resource URLs',
          ),
        ],
      },
      {
        apiGroups: required([], 'resource rules must supply at least one api group'),
        resources: required([], 'resource rules must supply at least one resource'),
      },
    ),
  ])

export const role: Rule = { 'metadata.name': pathSegment, rules: policyRules(true) }

export const clusterRole: Rule = {
  'metadata.name': pathSegment,
  rules: policyRules(false),
  aggregationRule: {
    clusterRoleSelectors: required(
      each(labelSelector),
      'at least one clusterRoleSelector required if aggregationRule is non-nil',
    ),
  },
}

const isKind =
  (...kinds: readonly string[]) =>
  (subject: Field): boolean =>
    subject.get('kind').is(...kinds)

const binding = (roleKinds: readonly string[], namespaceRule: Rule): Rule => [
  {
    'metadata.name': pathSegment,
    roleRef: { apiGroup, kind: oneOf(...roleKinds), name: required(pathSegment) },
    subjects: each([
      when(
        isKind('ServiceAccount'),
        { name: required(dnsSubdomain), apiGroup: oneOf(''), namespace: namespaceRule },
        { name: required(), kind: oneOf('ServiceAccount', 'User', 'Group') },
      ),
      when(isKind('User', 'Group'), { apiGroup }),
    ]),
  },
  {
    roleRef: ifChanged(field =>
      field.invalid('cannot change roleRef', {
        APIGroup: field.get('apiGroup').text,
        Kind: field.get('kind').text,
        Name: field.get('name').text,
      }),
    ),
  },
]

export const roleBinding: Rule = binding(['Role', 'ClusterRole'], [])
export const clusterRoleBinding: Rule = binding(['ClusterRole'], required())
