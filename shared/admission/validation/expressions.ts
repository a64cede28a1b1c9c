import {
  duplicate,
  type FieldProblem,
  internal,
  invalid,
  required,
  tooMany,
} from '#shared/apiserver/schema/problem.ts'
import type { Compiled } from '#shared/cel/index.ts'
import { PolicyCompiler, usableMinor } from '#shared/cel/kubernetes/index.ts'
import { fieldsOf, listOf, qualifiedNameErrors, stringOf } from '#shared/kube/index.ts'

/** New expressions may use only CEL features that the previous server release supports. */
export interface ExpressionContext {
  /** The API server's minor version. */
  readonly minor: number
  readonly hasParams: boolean
  /** Whether the policy declares variables; `variables` is unknown otherwise. */
  readonly hasVariables?: boolean
  /** Expressions that are already stored, which may use every feature of this server version. */
  readonly stored: ReadonlySet<string>
}

const maxConditions = 64

export const createCompiler = (
  { minor, hasParams, hasVariables = true, stored }: ExpressionContext,
  expression: string,
): PolicyCompiler =>
  new PolicyCompiler({
    minor: usableMinor(minor, stored.has(expression) ? 'stored' : 'new'),
    hasParams,
    hasVariables,
  })

export function toCompileErrors(
  compiled: Compiled,
  expression: string,
  field: string,
): readonly FieldProblem[] {
  if (compiled.issues.length === 0) return []
  // The API server reports program instantiation failures as internal errors.
  return compiled.message.startsWith('program instantiation failed')
    ? [internal(field, compiled.message)]
    : [invalid(field, expression, compiled.message)]
}

/** Validates the count, names and expressions of match conditions, which cannot use `variables`. */
export function validateMatchConditions(
  conditions: unknown,
  context: ExpressionContext,
  field: string,
): readonly FieldProblem[] {
  const items = listOf(conditions).map(fieldsOf)
  const errors: FieldProblem[] =
    items.length > maxConditions ? [tooMany(field, items.length, maxConditions)] : []
  const names = new Set<string>()
  for (const [index, { name: rawName, expression: rawExpression }] of items.entries()) {
    const [name, expression] = [stringOf(rawName), stringOf(rawExpression).trim()]
    if (expression === '') errors.push(required(`${field}[${index}].expression`))
    else {
      const compiled = createCompiler(context, expression).compile('newPolicyMatchCondition', expression)
      errors.push(...toCompileErrors(compiled, expression, `${field}[${index}].expression`))
    }
    if (name === '') errors.push(required(`${field}[${index}].name`))
    else
      errors.push(
        ...qualifiedNameErrors(name).map(message => invalid(`${field}[${index}].name`, name, message)),
      )
    if (names.has(name)) errors.push(duplicate(`${field}[${index}].name`, name))
    else if (name !== '') names.add(name)
  }
  return errors
}
