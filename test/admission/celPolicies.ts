import { readdirSync } from 'node:fs'
import { PolicyCompiler } from '#shared/cel/kubernetes/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { caseFolder } from '../live/celCases.ts'
import { readKubernetesCases } from '../live/celKubernetes.ts'
import { isSoak } from '../support/soak.ts'

export interface PolicyExpression {
  readonly expression: string
  readonly policy: string
}

/** Samples every Nth expression. Running all of them takes about a minute. */
const sampleInterval = Number(process.env.CEL_EVERY ?? (isSoak ? 2 : 8))
/** The API server truncates warnings that exceed 4,096 characters in total. */
const expressionsPerPolicy = 12

/** Samples the case file expressions that need only `object` and `request`. */
export function samplePolicyExpressions(): readonly PolicyExpression[] {
  const expressions = readdirSync(caseFolder)
    .filter(name => name.startsWith('k8s-') && name.endsWith('.txt'))
    .sort()
    .flatMap(name => readKubernetesCases(name.slice(0, -'.txt'.length)))
    .filter(testCase => Object.keys(testCase).length === 1)
    .map(({ expr }) => expr)
    .filter(isComparable)
  const sampled = [...new Set(expressions)].filter((_, index) => index % sampleInterval === 0)
  const groups = [sampled.filter(isAccepted), sampled.filter(expression => !isAccepted(expression))]
  return groups.flatMap((group, groupIndex) =>
    group.map((expression, index) => {
      const policy = `cel-${groupIndex === 0 ? 'accepted' : 'refused'}-${Math.floor(index / expressionsPerPolicy)}`
      return { expression, policy }
    }),
  )
}

/** Excludes results that depend on the user, time, namespace or map iteration order. */
const isComparable = (expression: string): boolean =>
  !/authorizer|distinct|sortBy|now\(|namespaceObject/.test(expression)

const minor = 36

/** The API server compiles new expressions with the CEL environment of the previous minor version. */
function isAccepted(expression: string): boolean {
  const compiler = new PolicyCompiler({ minor: minor - 1, hasParams: false, hasVariables: false })
  return (
    compiler.compile('validation', toValidation(expression)).message === '' &&
    compiler.compile('messageExpression', toMessageExpression(expression)).message === ''
  )
}

export const compiles = ({ policy }: PolicyExpression): boolean => policy.startsWith('cel-accepted')

/** Always false, unless the expression fails and the API server reports its error. */
const toValidation = (expression: string): string => `[${expression}].size() == 0`

/** Formats the value with an index, because the API server deduplicates equal warnings. */
const toMessageExpression = (expression: string, index = 0): string =>
  `'#${index} %s'.format([${expression}])`

/** Builds policies and bindings that emit one warning per expression. */
export function buildCelPolicies(expressions: readonly PolicyExpression[]): readonly KubeObject[] {
  const apiVersion = 'admissionregistration.k8s.io/v1'
  const rule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }
  return [...Map.groupBy(expressions, ({ policy }) => policy)].flatMap(([name, members]) => [
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name },
      spec: {
        matchConstraints: { resourceRules: [rule], objectSelector: { matchLabels: { cel: name } } },
        validations: members.map(({ expression }, index) => ({
          expression: toValidation(expression),
          message: `#${index} has no text`,
          messageExpression: toMessageExpression(expression, index),
        })),
      },
    },
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: { name },
      spec: { policyName: name, validationActions: ['Warn'] },
    },
  ])
}

/** Creates the object that a policy's expressions are evaluated against. */
export const createTargetObject = (policy: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'web', namespace: 'default', labels: { cel: policy, app: 'web' } },
  data: { a: '1', q: '1.5Gi', ip: '10.0.0.1', url: 'https://a.example:80/p?q=1' },
})
