import { checkSchema } from '#shared/apiserver/schema/check.ts'
import type { Correlation } from '#shared/apiserver/schema/correlation.ts'
import { validateResource } from '#shared/apiserver/schema/embedded.ts'
import { validateList } from '#shared/apiserver/schema/listTypes.ts'
import { type FieldProblem, toStatusCause } from '#shared/apiserver/schema/problem.ts'
import { evaluateRules } from '#shared/apiserver/schema/rules.ts'
import { RuleTree } from '#shared/apiserver/schema/ruleTree.ts'
import {
  childPath,
  readStructural,
  type StructuralSchema,
} from '#shared/apiserver/schema/structuralSchema.ts'
import { type Fields, fieldsOf, isEqual, isMapping, listOf, ownValue, textAt } from '#shared/kube/index.ts'
import type { CrdEffect, FieldEffect } from '../types.ts'
import { compareSchemas } from './classify.ts'
import type { Difference } from './keywords.ts'

/** A value in a write request. `correlation` is null if an update cannot match it to a stored value. */
export interface WrittenValue {
  readonly value: unknown
  readonly correlation: Correlation | null
}

interface Violation extends FieldEffect {
  /** Identifies the constraint, even if its limit or message changes. */
  readonly source: string
}

/** Whether a change can alter how CEL or server-side apply interprets an unchanged value. */
export const changesTyping = ({ type, isBreaking }: Difference): boolean =>
  type === 'fieldAdded'
    ? isBreaking
    : /^(type|format|list|nullable|intOrString|embedded|additional|preserve|fieldUndeclared|unknown)/.test(
        type,
      )

/** Validates values against one schema node, and reports only the errors that the old node did not have. */
export class ConstraintChecker {
  readonly #schema: StructuralSchema
  readonly #old: ConstraintChecker | undefined
  readonly #minor: number
  /** The node's keywords, without its children and rules. */
  readonly #keywords: Fields
  readonly #rules: readonly { readonly text: string; readonly tree: RuleTree; readonly isNew: boolean }[]
  readonly #isUnchanged: boolean
  readonly #hasSameKeywords: boolean
  readonly #children = new Map<unknown, ConstraintChecker>()

  constructor(
    schema: StructuralSchema,
    old: StructuralSchema | null | undefined,
    minor: number,
    isRoot = false,
  ) {
    const {
      properties,
      items,
      additionalProperties,
      'x-kubernetes-validations': rules,
      ...keywords
    } = schema.json
    this.#schema = schema
    this.#old = old ? new ConstraintChecker(old, null, minor, isRoot) : undefined
    this.#minor = minor
    this.#keywords = additionalProperties === false ? schema.json : keywords
    this.#isUnchanged = isEqual(schema.json, old?.json)
    this.#hasSameKeywords = this.#old !== undefined && isEqual(this.#keywords, this.#old.#keywords)
    const hasSameTypes = old && rules && !compareSchemas(old.json, schema.json).some(changesTyping)
    const oldRules = hasSameTypes ? listOf(old.json['x-kubernetes-validations']) : []
    this.#rules = listOf(rules).map(rule => ({
      text: textAt(rule, 'rule'),
      tree: new RuleTree(
        readStructural({ 'x-kubernetes-validations': [rule] }),
        schema,
        isRoot || schema.isEmbeddedResource,
        { minor, resolve: () => undefined },
      ),
      isNew: !oldRules.some(other => isEqual(other, rule)),
    }))
  }

  /** Whether this node's own constraints may depend on the presence of a field. */
  hasConstraintsOn(field: string): boolean {
    const { type, required, ...others } = this.#keywords
    return this.#rules.length > 0 || Object.keys(others).length > 0 || listOf(required).includes(field)
  }

  findNewErrors(after: WrittenValue, before: WrittenValue, path = ''): readonly FieldEffect[] {
    const { value, correlation } = after
    const isSameInput = isEqual(value, before.value) && isEqual(correlation?.old, before.correlation?.old)
    if (isSameInput && this.#isUnchanged) return []
    const hasNewConstraints = !this.#hasSameKeywords || this.#rules.some(({ isNew }) => isNew)
    const violations = isSameInput && !hasNewConstraints ? [] : this.#validate(after, path, isSameInput)
    const existing =
      violations.length > 0 && this.#old && before.value !== undefined
        ? this.#old.#validate(before, path, false)
        : []
    const effects: FieldEffect[] = violations
      .filter(item => !existing.some(old => old.effect === item.effect && old.source === item.source))
      .map(({ source, ...effect }) => effect)
    for (const key of Array.isArray(value) ? value.keys() : Object.keys(fieldsOf(value))) {
      const child = this.#getChild(key)
      if (child === undefined || (isSameInput && this.#hasSameKeywords && child.#isUnchanged)) continue
      const keyPath = typeof key === 'number' ? `${path}[${key}]` : childPath(path, key)
      for (const effect of child.findNewErrors(descend(after, key), descend(before, key), keyPath))
        effects.push(effect)
    }
    return effects
  }

  #getChild(key: string | number): ConstraintChecker | undefined {
    const schema = getChildSchema(this.#schema, key)
    if (!schema) return undefined
    const old = this.#old && getChildSchema(this.#old.#schema, key)
    // When an object becomes a map, one new schema replaces several old ones.
    const id = old && schema === this.#schema.additional ? old : schema
    if (!this.#children.has(id)) this.#children.set(id, new ConstraintChecker(schema, old, this.#minor))
    return this.#children.get(id)
  }

  #validate(
    { value, correlation }: WrittenValue,
    path: string,
    skipsOldRules: boolean,
  ): readonly Violation[] {
    const schema = this.#schema
    const violations: Violation[] = []
    const report = (effect: CrdEffect, problems: Iterable<FieldProblem>, rule?: string): void => {
      for (const problem of problems)
        violations.push({
          ...toEffect(effect, problem, path),
          source: rule ?? `${problem.reason} ${problem.field}`,
        })
    }
    // An error on an object with declared fields returns as soon as any of those fields changes.
    const isRatcheted = (): boolean =>
      path !== '' &&
      !(isMapping(value) && schema.properties.names.length > 0) &&
      correlation?.isUnchanged === true
    const problems = checkSchema(this.#keywords, value, path, { minor: this.#minor }).failures.map(
      ({ toProblem }) => toProblem(''),
    )
    report('cannotRecreate', problems)
    report(
      'rejectsUpdates',
      problems.filter(({ reason }) => reason === 'FieldValueRequired' || !isRatcheted()),
    )
    const duplicates = Array.isArray(value) ? validateList(value, schema, path) : []
    report('cannotRecreate', duplicates)
    if (
      duplicates.length > 0 &&
      correlation &&
      validateList(listOf(correlation.old), schema, path).length === 0
    )
      report('rejectsUpdates', duplicates)
    if (schema.isEmbeddedResource && isMapping(value)) {
      report('cannotRecreate', validateResource(value, path))
      report('rejectsUpdates', validateResource(value, path))
    }
    for (const { text, tree, isNew } of this.#rules) {
      if (skipsOldRules && !isNew) continue
      const { errors } = evaluateRules(tree, value, null, path)
      report('cannotRecreate', errors, text)
      const needsOldValue = tree.usesOldSelf || (errors.length > 0 && isRatcheted())
      report(
        'rejectsUpdates',
        needsOldValue ? evaluateRules(tree, value, correlation?.old ?? null, path).errors : errors,
        text,
      )
    }
    return violations
  }
}

export const getChildSchema = (
  schema: StructuralSchema,
  key: string | number,
): StructuralSchema | null | undefined =>
  typeof key === 'number' ? schema.items : (schema.properties.get(key) ?? schema.additional)

const descend = ({ value, correlation }: WrittenValue, key: string | number): WrittenValue =>
  typeof key === 'number'
    ? { value: listOf(value)[key], correlation: correlation?.index(key) ?? null }
    : { value: ownValue(fieldsOf(value), key), correlation: correlation?.key(key) ?? null }

/** @param path Used for an error that the API server does not attribute to a field. */
export function toEffect(effect: CrdEffect, problem: FieldProblem, path = ''): FieldEffect {
  const { field } = problem
  return {
    effect,
    path: field === '<nil>' ? path : field.replace(/^\./, ''),
    message: toStatusCause(problem).message,
  }
}
