import { getOrCreate } from '#shared/async/index.ts'
import { type Rule, RuleCompiler } from '#shared/cel/kubernetes/index.ts'
import type { RefResolver, StructuralSchema, ValidationRule } from './structuralSchema.ts'

export interface CompiledRule {
  readonly ruleSpec: ValidationRule
  readonly compiler: RuleCompiler
  readonly rule: Rule
  /** Null if `messageExpression` is unset or does not compile. */
  readonly message: Rule | null
  /** Messages receive a plain `oldSelf`, even if the rule uses `optionalOldSelf`. */
  readonly messageCompiler: RuleCompiler
}

export interface TreeOptions {
  readonly minor: number
  readonly resolve: RefResolver
}

/** The CEL rules of a schema and its children, compiled on first use. */
export class RuleTree {
  readonly schema: StructuralSchema
  readonly #ruleSource: StructuralSchema
  readonly #isResource: boolean
  readonly #options: TreeOptions
  readonly #properties = new Map<string, RuleTree | null>()
  #rules: readonly CompiledRule[] | undefined
  #items: { readonly value: RuleTree | null } | undefined
  #additional: { readonly value: RuleTree | null } | undefined
  #allOf: readonly RuleTree[] | undefined

  /**
   * @param ruleSource The schema itself, or one of its `allOf` branches.
   * @param schema Determines the type of `self`.
   * @param isResource Whether the schema describes a whole resource.
   */
  constructor(
    ruleSource: StructuralSchema,
    schema: StructuralSchema,
    isResource: boolean,
    options: TreeOptions,
  ) {
    this.#ruleSource = ruleSource
    this.schema = schema
    this.#isResource = isResource
    this.#options = options
  }

  /** The API server's minor version. */
  get minor(): number {
    return this.#options.minor
  }

  get rules(): readonly CompiledRule[] {
    this.#rules ??= this.#compile()
    return this.#rules
  }

  get usesOldSelf(): boolean {
    return this.rules.some(({ rule }) => rule.usesOldSelf)
  }

  get items(): RuleTree | null {
    this.#items ??= { value: this.#createChild(this.#ruleSource.items, this.schema.items) }
    return this.#items.value
  }

  get additional(): RuleTree | null {
    this.#additional ??= { value: this.#createChild(this.#ruleSource.additional, this.schema.additional) }
    return this.#additional.value
  }

  property(name: string): RuleTree | null {
    return getOrCreate(this.#properties, name, () =>
      this.#createChild(this.#ruleSource.properties.get(name), this.schema.properties.get(name)),
    )
  }

  get allOf(): readonly RuleTree[] {
    this.#allOf ??= this.#ruleSource.allOf.map(
      branch => new RuleTree(branch, this.schema, this.#isResource, this.#options),
    )
    return this.#allOf
  }

  #createChild(
    ruleSource: StructuralSchema | null | undefined,
    schema: StructuralSchema | null | undefined,
  ): RuleTree | null {
    if (!ruleSource || !schema) return null
    return new RuleTree(ruleSource, schema, schema.isEmbeddedResource, this.#options)
  }

  #compile(): readonly CompiledRule[] {
    const { minor, resolve } = this.#options
    const options = { minor, schema: this.schema.json, isRoot: this.#isResource, resolve }
    const compilers = new Map<boolean, RuleCompiler>()
    const getCompiler = (hasOptionalOldSelf: boolean): RuleCompiler =>
      getOrCreate(compilers, hasOptionalOldSelf, () => new RuleCompiler({ ...options, hasOptionalOldSelf }))
    return this.#ruleSource.rules.flatMap(ruleSpec => {
      if (ruleSpec.rule.trim() === '') return []
      const compiler = getCompiler(ruleSpec.hasOptionalOldSelf)
      const rule = compiler.compileRule(ruleSpec.rule)
      if (rule === null) return []
      const message =
        ruleSpec.messageExpression === '' ? null : compiler.compileMessage(ruleSpec.messageExpression)
      const validMessage = message !== null && message.error === null ? message : null
      return [{ ruleSpec, compiler, rule, message: validMessage, messageCompiler: getCompiler(false) }]
    })
  }
}

/** Ignores `allOf` branches. The API server skips CEL validation if all rules are inside `allOf`. */
export function hasRules(schema: StructuralSchema, seen = new Set<unknown>()): boolean {
  if (seen.has(schema.json)) return false
  seen.add(schema.json)
  if (schema.rules.length > 0) return true
  if (schema.items !== null && hasRules(schema.items, seen)) return true
  if (schema.additional && hasRules(schema.additional, seen)) return true
  return schema.properties.names.some(name => {
    const property = schema.properties.get(name)
    return property !== undefined && hasRules(property, seen)
  })
}
