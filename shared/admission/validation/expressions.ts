import { internalFieldError, tooMany } from '#shared/apiserver/schema/problem.ts'
import { qualifiedName } from '#shared/apiserver/validation/formats.ts'
import {
  type Check,
  eachDistinct,
  evenIfAbsent,
  optional,
  type Rule,
  reportDuplicate,
  required,
  validate,
} from '#shared/apiserver/validation/rules.ts'
import { getCompatibilityMinor, PolicyCompiler } from '#shared/cel/kubernetes/index.ts'

export interface ExpressionContext {
  readonly hasParams: boolean
  /** Whether expressions can refer to `variables`. */
  readonly hasVariables: boolean
  /** The variables declared so far, as name and expression. */
  readonly variables: (readonly [string, string])[]
  /** Stored expressions may use every CEL feature of the server; new ones only those of the previous release. */
  readonly storedExpressions: ReadonlySet<string>
}

export const compilesAs =
  (role: Parameters<PolicyCompiler['compile']>[0], context: ExpressionContext): Check =>
  field => {
    const { hasParams, hasVariables, variables, storedExpressions } = context
    const minor = getCompatibilityMinor(
      field.context.minor,
      storedExpressions.has(field.text) ? 'stored' : 'new',
    )
    const compiler = new PolicyCompiler({ minor, hasParams, hasVariables })
    for (const [name, source] of variables) compiler.addVariable(name, source)
    const { issues, message } = compiler.compile(
      role,
      role === 'auditAnnotation' ? field.text.trim() : field.text,
    )
    if (issues.length === 0) return false
    return message.startsWith('program instantiation failed')
      ? internalFieldError(field.path, message)
      : field.invalid(message)
  }

export const withTrimmedValue = (rule: Rule): Check =>
  evenIfAbsent(field => validate(rule, field.withValue(field.text.trim())))

const maxConditions = 64

export const matchConditionsRule = (context: ExpressionContext): Rule => [
  ({ path, items }) => items.length > maxConditions && tooMany(path, items.length, maxConditions),
  eachDistinct(
    {
      expression: withTrimmedValue(required(compilesAs('newPolicyMatchCondition', context))),
      name: required(qualifiedName),
    },
    { name: optional(reportDuplicate) },
    'name',
  ),
]
