import { type FieldProblem, notSupported } from '#shared/apiserver/schema/problem.ts'
import { fieldsOf, isMapping } from '#shared/kube/index.ts'
import { compareQuantities } from '#shared/quantity/quantity.ts'
import { toQuantity } from '#shared/quantity/resourceList.ts'
import { type Field, isEmpty } from './field.ts'

/** Nested lists are flattened and `false` is dropped, so a check can return `condition && problem`. */
export type Result = FieldProblem | false | readonly Result[]

export interface Check {
  (field: Field): Result
  readonly runsIfAbsent?: true
}

/**
 * A check, a list of rules for the same field, or a table of rules by field name. A rule is skipped if
 * its field is absent, unless it is wrapped in `evenIfAbsent`, as `required` and `withDefault` are.
 */
export type Rule = Check | readonly Rule[] | { readonly [path: string]: Rule }

export function validate(rule: Rule, field: Field): FieldProblem[] {
  const problems: FieldProblem[] = []
  const add = (result: Result): void => {
    if (result === false) return
    if ('message' in result) problems.push(result)
    else result.forEach(add)
  }
  const visit = (subrule: Rule, current: Field): void => {
    if (typeof subrule === 'function')
      add((current.isSet || subrule.runsIfAbsent === true) && subrule(current))
    else if (Array.isArray(subrule)) for (const child of subrule) visit(child, current)
    else if (current.isSet)
      for (const [path, child] of Object.entries(subrule)) visit(child, current.get(path))
  }
  visit(rule, field)
  return problems
}

export const evenIfAbsent = (check: Check): Check => Object.assign(check, { runsIfAbsent: true as const })

/** Reports an empty field as required. Otherwise applies `rule`. */
export const required = (rule: Rule = [], detail = ''): Check =>
  evenIfAbsent(field =>
    field.isEmpty && !isMapping(field.value) ? field.required(detail) : validate(rule, field),
  )

/** For fields that the API server validates as their Go zero value when they are absent. */
export const withDefault = (zeroValue: unknown, rule: Rule): Check =>
  evenIfAbsent(field => validate(rule, field.isSet ? field : field.withValue(zeroValue)))

export const when =
  (condition: (field: Field) => boolean, rule: Rule, otherwise: Rule = []): Check =>
  field =>
    validate(condition(field) ? rule : otherwise, field)

export const optional = (rule: Rule): Check => when(field => !field.isEmpty, rule)
export const onCreate = (rule: Rule): Check => when(field => !field.context.isUpdate, rule)
export const onUpdate = (rule: Rule): Check => when(field => field.context.isUpdate, rule)

/** Applies `rule` from the given minor version on, and `before` on older versions. */
export const sinceVersion = (minor: number, rule: Rule, before: Rule = []): Check =>
  when(field => field.context.minor >= minor, rule, before)

/** For rules that a server flag or a feature gate can turn off. Records the assumption on failure. */
export const withAssumption =
  (assumption: string, rule: Rule): Check =>
  field => {
    const problems = validate(rule, field)
    if (problems.length > 0) field.context.assumptions.add(assumption)
    return problems
  }

export const each =
  (rule: Rule): Check =>
  field =>
    field.items.map(item => validate(rule, item))

/** Applies a rule to each entry of a map. */
export const eachEntry =
  (rule: (key: string) => Rule): Check =>
  field =>
    field.keys.map(key => validate(rule(key), field.entry(key)))

/** Applies one rule to each of the space-separated field names. */
export const sameRuleFor = (names: string, rule: Rule): Record<string, Rule> =>
  Object.fromEntries(names.split(' ').map(name => [name, rule]))

export const reportedAt =
  (path: (field: Field) => string, rule: Rule): Check =>
  field =>
    validate(rule, field.withPath(path(field)))

export const invalidIf =
  (condition: (field: Field) => boolean, detail: string): Check =>
  field =>
    condition(field) && field.invalid(detail)

export const forbidden =
  (detail: string): Check =>
  field =>
    field.forbidden(detail)

export const oneOf =
  (...values: readonly string[]): Check =>
  field =>
    !field.is(...values) && notSupported(field.path, field.value, values)

export const between = (
  min: number,
  max: number,
  detail = `must be between ${min} and ${max}, inclusive`,
): Check => invalidIf(({ number }) => number < min || number > max, detail)

export const atLeast = (min: number, detail = `must be greater than or equal to ${min}`): Check =>
  between(min, Number.POSITIVE_INFINITY, detail)

export const nonNegative: Check = atLeast(0)

/** The fields whose key already appeared earlier in the list. Empty keys are ignored. */
export function findDuplicates(
  list: readonly Field[],
  keyOf: (field: Field) => unknown = field => field.value,
): readonly Field[] {
  const seen = new Set<unknown>()
  return list.filter(field => {
    const key = keyOf(field)
    return !isEmpty(key) && seen.size === seen.add(key).size
  })
}

/** Reports list items that have the same value in the named field. */
export const unique =
  (name: string): Check =>
  field =>
    findDuplicates(field.items.map(item => item.get(name))).map(value => value.duplicate())

/** NaN if either value is not a quantity. */
export function compareAsQuantity(a: unknown, b: unknown): number {
  const [left, right] = [toQuantity(a), toQuantity(b)]
  return left === null || right === null ? Number.NaN : compareQuantities(left, right)
}

/** The fields of Pods and PVCs that hold a quantity or a map of quantities. */
const quantityFields = ['limits', 'requests', 'overhead', 'sizeLimit', 'divisor']

/** Equality as the API server defines it for updates: empty equals absent, and the quantity 1Gi equals 1024Mi. */
export function isSame(a: unknown, b: unknown, ignored: readonly string[] = [], isQuantity = false): boolean {
  if (a === b) return true
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isSame(item, b[index], ignored))
  if (isMapping(a) || isMapping(b)) {
    const [left, right] = [new Map(Object.entries(fieldsOf(a))), new Map(Object.entries(fieldsOf(b)))]
    return [...new Set([...left.keys(), ...right.keys()])].every(
      name =>
        ignored.includes(name) ||
        isSame(left.get(name), right.get(name), [], isQuantity || quantityFields.includes(name)),
    )
  }
  // An integer can be a number or a bigint.
  const isNumeric = isQuantity || (typeof a !== 'string' && typeof b !== 'string')
  return (isEmpty(a) && isEmpty(b)) || (isNumeric && compareAsQuantity(a, b) === 0)
}

/** Runs `check` only if an update changes the field. Changes to `ignored` children do not count. */
export const ifChanged = (check: Check, ignored: readonly string[] = []): Check =>
  evenIfAbsent(field => field.context.isUpdate && !isSame(field.value, field.old, ignored) && check(field))

export const immutable: Check = ifChanged(field => field.invalid('field is immutable'))

/** The named field must contain more than whitespace. */
export const nonBlank =
  (name: string, rule: Rule): Check =>
  parent => {
    const field = parent.get(name)
    return field.text.trim() === '' ? field.required(`${name} is not specified`) : validate(rule, field)
  }

export const reportDuplicate: Check = field => field.duplicate()

/** Like `each`, but also applies `ifDuplicate` to duplicates, compared by value or by `key`. */
export const eachDistinct =
  (rule: Rule, ifDuplicate: Rule = reportDuplicate, key?: string): Check =>
  list => {
    const seen = new Set<string>()
    const isDuplicate = (item: Field) => seen.size === seen.add((key ? item.get(key) : item).text).size
    return each([rule, when(isDuplicate, ifDuplicate)])(list)
  }
