import { getOrCreate } from '#shared/async/index.ts'
import { type CheckedExpr, check } from './check/checker.ts'
import type { Declarations, TypeProvider } from './check/declarations.ts'
import { formatRuntimeType, isSameType, type Type, types } from './check/types.ts'
import { validate } from './check/validators.ts'
import { comprehensionLibrary } from './libraries/comprehensions.ts'
import { conversionLibrary } from './libraries/conversions.ts'
import type { Library, Validator } from './libraries/define.ts'
import { isCrossTypeComparison, operatorLibrary } from './libraries/operators.ts'
import { optionalLibrary } from './libraries/optionals.ts'
import { standardStringLibrary } from './libraries/standardStrings.ts'
import { timeLibrary } from './libraries/times.ts'
import {
  type Activation,
  CancellationError,
  CostMeter,
  type NodeEvaluator,
  type NodeObservation,
} from './run/frame.ts'
import type { FunctionDefinition, FunctionTable } from './run/functions.ts'
import { plan } from './run/plan.ts'
import { PlanError } from './run/planned.ts'
import type { Expr } from './syntax/ast.ts'
import { CelSyntaxError, formatIssues, type Issue } from './syntax/issue.ts'
import type { MacroFamily } from './syntax/macros.ts'
import { parse } from './syntax/parser.ts'
import { CelError, InvalidElementError, type Result, ServerPanic, type Value } from './values/value.ts'

export interface EnvironmentOptions {
  /** The Kubernetes minor version, such as 36, which determines the available features. */
  readonly minor: number
  readonly variables: ReadonlyMap<string, Type>
  readonly libraries: readonly Library[]
  readonly provider: TypeProvider
  readonly construct?: (type: Type, fields: ReadonlyMap<string, Value>) => Result
}

/** A compiled expression, or its compile errors. */
export interface CompiledExpression {
  readonly source: string
  readonly issues: readonly Issue[]
  /** The issues in the API server's format. Empty if there are none. */
  readonly message: string
  readonly type: Type
  /** Absent if parsing failed. */
  readonly expr?: Expr
  readonly checked?: CheckedExpr
  evaluate(options: EvaluateOptions): Evaluation
}

export interface CompileOptions {
  /** The allowed result types. Any type is allowed by default. */
  readonly returns?: readonly Type[]
}

export interface EvaluateOptions {
  readonly activation: Activation
  /** Defaults to the API server's per-expression limit. */
  readonly costLimit?: number
  /** Records the value of every node. */
  readonly trace?: boolean
  readonly isCanceled?: (() => boolean) | undefined
}

export interface Evaluation {
  readonly result: Result
  readonly cost: number
  /** Values by node ID. Empty unless tracing is enabled. */
  readonly trace: ReadonlyMap<number, NodeObservation>
}

/** The API server's cost limit for one expression. */
export const expressionCostLimit = 1_000_000

const simpleTypes: ReadonlyMap<string, Type> = new Map<string, Type>([
  ['bool', types.bool],
  ['int', types.int],
  ['uint', types.uint],
  ['double', types.double],
  ['string', types.string],
  ['bytes', types.bytes],
  ['null_type', types.null],
  ['list', types.list(types.dyn)],
  ['map', types.map(types.dyn, types.dyn)],
  ['type', types.type(null)],
  ['google.protobuf.Timestamp', types.timestamp],
  ['google.protobuf.Duration', types.duration],
])

/** The CEL standard library, available in every Kubernetes version. */
export const standardFunctions: readonly FunctionDefinition[] = [
  ...operatorLibrary,
  ...conversionLibrary,
  ...standardStringLibrary,
  ...timeLibrary,
]

/** The part of an environment that depends only on the libraries and the version. */
interface Language {
  readonly functions: FunctionTable
  readonly namedTypes: ReadonlyMap<string, Type>
  readonly validators: readonly Validator[]
  readonly macros: ReadonlySet<MacroFamily>
}

/** Cached by library list, because thousands of policies can share the same one. */
const languages = new WeakMap<readonly Library[], Map<number, Language>>()

function getLanguage(extraLibraries: readonly Library[], minor: number): Language {
  const byMinor = getOrCreate(languages, extraLibraries, () => new Map<number, Language>())
  return getOrCreate(byMinor, minor, () => buildLanguage(extraLibraries, minor))
}

/** Returns the libraries that a Kubernetes version has. */
export function selectLibraries(extraLibraries: readonly Library[], minor: number): readonly Library[] {
  return [optionalLibrary, comprehensionLibrary, ...extraLibraries].filter(
    ({ since, until = Number.POSITIVE_INFINITY }) => since <= minor && minor < until,
  )
}

function buildLanguage(extraLibraries: readonly Library[], minor: number): Language {
  const libraries = selectLibraries(extraLibraries, minor)
  const namedTypes = new Map(simpleTypes)
  for (const library of libraries) for (const [name, type] of library.types ?? []) namedTypes.set(name, type)
  const functions = [...standardFunctions, ...libraries.flatMap(library => library.functions ?? [])]
  return {
    functions: Map.groupBy(
      minor < 28 ? functions.filter(definition => !isCrossTypeComparison(definition)) : functions,
      ({ name }) => name,
    ),
    namedTypes,
    validators: libraries.flatMap(({ validate }) => validate ?? []),
    macros: new Set<MacroFamily>([
      'standard',
      ...(minor >= 28 ? (['optional'] as const) : []),
      ...(minor >= 32 ? (['twoVariables'] as const) : []),
      ...(minor >= 34 ? (['lists'] as const) : []),
      ...libraries.flatMap(({ macros }) => macros ?? []),
    ]),
  }
}

/** Compiles expressions like the API server of a given version. */
export class Environment {
  readonly #options: EnvironmentOptions
  readonly #functions: FunctionTable
  readonly #declarations: Declarations
  readonly #macros: ReadonlySet<MacroFamily>
  readonly #validators: readonly Validator[]
  readonly #validateLiterals: boolean

  constructor(options: EnvironmentOptions) {
    this.#options = options
    const { functions, namedTypes, validators, macros } = getLanguage(options.libraries, options.minor)
    this.#functions = functions
    this.#validators = validators
    this.#macros = macros
    this.#validateLiterals =
      options.minor >= 29 && !options.libraries.some(library => library.allowsMixedLiterals)
    this.#declarations = {
      variable: name => options.variables.get(name),
      signatures: name => functions.get(name),
      findType: name => namedTypes.get(name),
      provider: options.provider,
    }
  }

  /** Reports errors in the result instead of throwing. */
  compile(source: string, options: CompileOptions = {}): CompiledExpression {
    try {
      const expr = parse(source, { macros: this.#macros, optionalSyntax: this.#options.minor >= 28 })
      const checked = check(expr, this.#declarations)
      if (checked.issues.length > 0) return compileFailure(source, checked.issues, expr)
      const validationIssues = [
        ...validate(expr, checked.types, { checkLiterals: this.#validateLiterals }),
        ...this.#validators.flatMap(validator => validator(expr, checked.types)),
      ]
      if (validationIssues.length > 0) return compileFailure(source, validationIssues, expr)
      const typeError = checkResultType(checked.type, options.returns ?? [])
      if (typeError !== null) return failureWithoutPosition(source, typeError, typeError, expr)
      return this.#plan(source, expr, checked)
    } catch (error) {
      if (error instanceof CelSyntaxError) return compileFailure(source, error.issues)
      if (error instanceof ServerPanic)
        return failureWithoutPosition(source, error.message, `panic: ${error.reason}`)
      throw error
    }
  }

  #plan(source: string, expr: Expr, checked: CheckedExpr): CompiledExpression {
    const construct =
      this.#options.construct ??
      (() => new CelError('object construction is not supported in this expression'))
    const { references, types: nodeTypes } = checked
    const context = { references, types: nodeTypes, functions: this.#functions, construct }
    try {
      const program = plan(expr, { ...context, traced: false })
      let tracedProgram: NodeEvaluator | null = null
      return {
        source,
        issues: [],
        message: '',
        type: checked.type,
        expr,
        checked,
        evaluate: options => {
          if (options.trace !== true) return runProgram(program, options)
          tracedProgram ??= plan(expr, { ...context, traced: true })
          return runProgram(tracedProgram, options)
        },
      }
    } catch (error) {
      if (!(error instanceof PlanError)) throw error
      return failureWithoutPosition(
        source,
        error.message,
        `program instantiation failed: ${error.message}`,
        expr,
      )
    }
  }
}

/** Returns the API server's error if the result type is not allowed, or null. */
function checkResultType(type: Type, allowed: readonly Type[]): string | null {
  if (
    allowed.length === 0 ||
    allowed.some(candidate => candidate.kind === 'dyn' || isSameType(candidate, type))
  )
    return null
  const [expected] = allowed
  return allowed.length === 1 && expected !== undefined
    ? `must evaluate to ${formatRuntimeType(expected)} but got ${formatRuntimeType(type)}`
    : `must evaluate to one of [${allowed.map(formatRuntimeType).join(' ')}] but got ${formatRuntimeType(type)}`
}

function runProgram(program: NodeEvaluator, options: EvaluateOptions): Evaluation {
  const cost = new CostMeter(options.costLimit ?? expressionCostLimit)
  const trace = options.trace === true ? new Map<number, NodeObservation>() : null
  const frame = {
    activation: options.activation,
    cost,
    locals: [],
    trace,
    isCanceled: options.isCanceled ?? (() => false),
    iterations: 0,
  }
  const toEvaluation = (result: Result): Evaluation => ({ result, cost: cost.spent, trace: trace ?? noTrace })
  try {
    return toEvaluation(program(frame))
  } catch (error) {
    if (error instanceof CancellationError) return toEvaluation(new CelError(error.message))
    if (error instanceof InvalidElementError) return toEvaluation(error.error)
    if (error instanceof ServerPanic)
      return { result: new CelError(error.message), cost: 0, trace: trace ?? noTrace }
    throw error
  }
}

const noTrace: ReadonlyMap<number, NodeObservation> = new Map()

function compileFailure(source: string, issues: readonly Issue[], expr?: Expr): CompiledExpression {
  return createFailure(source, issues, `compilation failed: ${formatIssues(source, issues)}`, expr)
}

const failureWithoutPosition = (
  source: string,
  issueMessage: string,
  message: string,
  expr?: Expr,
): CompiledExpression => createFailure(source, [{ message: issueMessage, offset: -1 }], message, expr)

function createFailure(
  source: string,
  issues: readonly Issue[],
  message: string,
  expr?: Expr,
): CompiledExpression {
  return {
    source,
    issues,
    message,
    type: types.error,
    ...(expr === undefined ? {} : { expr }),
    evaluate: () => ({ result: new CelError(message), cost: 0, trace: new Map() }),
  }
}
