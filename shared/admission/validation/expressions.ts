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
import { fieldsOf, listOf, qualifiedNameFaults, stringOf } from '#shared/kube/index.ts'

/** New expressions may use only CEL features that the previous server release supports. */
export interface Writing {
  /** The API server's minor version. */
  readonly minor: number
  readonly hasParams: boolean
  /** Whether the policy declares variables; `variables` is unknown otherwise. */
  readonly hasVariables?: boolean
  /** Expressions that are already stored, which may use every feature of this server version. */
  readonly stored: ReadonlySet<string>
}

const mostConditions = 64

export const compilerOf = (
  { minor, hasParams, hasVariables = true, stored }: Writing,
  expression: string,
): PolicyCompiler =>
  new PolicyCompiler({
    minor: usableMinor(minor, stored.has(expression) ? 'stored' : 'new'),
    hasParams,
    hasVariables,
  })

export function compiledProblems(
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
export function conditionProblems(
  conditions: unknown,
  writing: Writing,
  field: string,
): readonly FieldProblem[] {
  const given = listOf(conditions).map(fieldsOf)
  const found: FieldProblem[] =
    given.length > mostConditions ? [tooMany(field, given.length, mostConditions)] : []
  const names = new Set<string>()
  for (const [at, { name: named, expression: written }] of given.entries()) {
    const [name, expression] = [stringOf(named), stringOf(written).trim()]
    if (expression === '') found.push(required(`${field}[${at}].expression`))
    else {
      const compiled = compilerOf(writing, expression).compile('newPolicyMatchCondition', expression)
      found.push(...compiledProblems(compiled, expression, `${field}[${at}].expression`))
    }
    if (name === '') found.push(required(`${field}[${at}].name`))
    else found.push(...qualifiedNameFaults(name).map(fault => invalid(`${field}[${at}].name`, name, fault)))
    if (names.has(name)) found.push(duplicate(`${field}[${at}].name`, name))
    else if (name !== '') names.add(name)
  }
  return found
}
