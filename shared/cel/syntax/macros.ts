import { accumulatorName, type Expr, operators } from './ast.ts'
import type { Builder, Span } from './builder.ts'
import { CelSyntaxError } from './issue.ts'

/** A call of the form `target.name(args…)` or `name(args…)`. */
export interface MacroCall {
  readonly name: string
  readonly target: Expr | null
  readonly args: readonly Expr[]
  /** Covers the whole call. `at` is the opening parenthesis. */
  readonly span: Span
}

/** Groups of macros, enabled by Kubernetes version or dialect. */
export type MacroFamily = 'standard' | 'optional' | 'twoVariables' | 'lists' | 'kyverno'

type ReceiverCall = MacroCall & { readonly target: Expr }
type Expand = (call: ReceiverCall, build: Builder) => Expr

interface Macro {
  readonly family: MacroFamily
  readonly expand: Expand
}

const key = (name: string, argCount: number): string => `${name}/${argCount}`

const receiverMacros: ReadonlyMap<string, Macro> = new Map<string, Macro>([
  [key('all', 2), { family: 'standard', expand: all }],
  [key('exists', 2), { family: 'standard', expand: exists }],
  [key('exists_one', 2), { family: 'standard', expand: existsOne }],
  [key('map', 2), { family: 'standard', expand: map }],
  [key('map', 3), { family: 'standard', expand: map }],
  [key('filter', 2), { family: 'standard', expand: filter }],
  [key('optMap', 2), { family: 'optional', expand: optMap }],
  [key('optFlatMap', 2), { family: 'optional', expand: optFlatMap }],
  [key('all', 3), { family: 'twoVariables', expand: all }],
  [key('exists', 3), { family: 'twoVariables', expand: exists }],
  [key('existsOne', 3), { family: 'twoVariables', expand: existsOne }],
  [key('exists_one', 3), { family: 'twoVariables', expand: existsOne }],
  [key('transformList', 3), { family: 'twoVariables', expand: transformList }],
  [key('transformList', 4), { family: 'twoVariables', expand: transformList }],
  [key('transformMap', 3), { family: 'twoVariables', expand: transformMap }],
  [key('transformMap', 4), { family: 'twoVariables', expand: transformMap }],
  [key('transformMapEntry', 3), { family: 'twoVariables', expand: transformMapEntry }],
  [key('transformMapEntry', 4), { family: 'twoVariables', expand: transformMapEntry }],
  [key('sortBy', 2), { family: 'lists', expand: sortBy }],
  [
    key('orValue', 1),
    {
      family: 'kyverno',
      expand: ({ span, target, args }, build) => build.call(span, '@orValue', [target, ...args]),
    },
  ],
])

/** Returns null if the call is not a macro. @throws CelSyntaxError for invalid arguments */
export function expandMacro(
  call: MacroCall,
  build: Builder,
  families: ReadonlySet<MacroFamily>,
): Expr | null {
  if (call.target === null) return call.name === 'has' && call.args.length === 1 ? has(call, build) : null
  const macro = receiverMacros.get(key(call.name, call.args.length))
  if (macro === undefined || !families.has(macro.family)) return null
  return macro.expand({ ...call, target: call.target }, build)
}

function has({ args: [argument], span }: MacroCall, build: Builder): Expr {
  if (argument?.kind !== 'select') throw macroError(argument, 'invalid argument to has() macro')
  return build.select(span, argument.operand, argument.field, true)
}

/** The parts of a comprehension that differ between macros. */
interface Fold {
  readonly initial: Expr
  readonly condition: Expr
  readonly step: Expr
  readonly result: Expr
}

type FoldFactory = (parts: MacroArguments, span: Span) => Fold

interface MacroArguments {
  readonly variables: readonly string[]
  /** Arguments after the variables. */
  readonly rest: readonly Expr[]
}

function fold(
  call: ReceiverCall,
  build: Builder,
  variableCount: number,
  createFold: FoldFactory,
  invalidNameMessage: string,
): Expr {
  const variableArgs = call.args.slice(0, variableCount)
  const variables = variableArgs.map(argument => variableName(argument, invalidNameMessage))
  const [first = '', second = null] = variables
  if (first === second) throw macroError(variableArgs[1], `duplicate variable name: ${first}`)
  const parts = { variables, rest: call.args.slice(variableCount) }
  return build.comprehension(call.span, {
    range: call.target,
    variable: first,
    second,
    accumulator: accumulatorName,
    ...createFold(parts, generatedSpan(call.span)),
    macro: call.name,
  })
}

function variableName(argument: Expr, invalidNameMessage: string): string {
  if (argument.kind !== 'ident') throw macroError(argument, invalidNameMessage)
  if (argument.name === accumulatorName || argument.name === '__result__')
    throw macroError(argument, 'iteration variable overwrites accumulator variable')
  return argument.name
}

/** Generated nodes have no source range, and their errors point at the macro. */
const generatedSpan = ({ at }: Span): Span => ({ at, start: -1, end: -1 })

const simpleNameMessage = 'argument must be a simple name'
const notIdentifierMessage = 'argument is not an identifier'

/** Every argument of a quantifier except the predicate is a variable. */
const countVariables = ({ args }: MacroCall): number => args.length - 1

function all(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) => ({
    initial: build.literal(span, { type: 'bool', value: true }),
    condition: build.call(span, operators.notStrictlyFalse, [build.accumulator(span)]),
    step: build.call(span, operators.and, [build.accumulator(span), requireArgument(predicate)]),
    result: build.accumulator(span),
  })
  return fold(call, build, countVariables(call), createFold, simpleNameMessage)
}

function exists(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) => ({
    initial: build.literal(span, { type: 'bool', value: false }),
    condition: build.call(span, operators.notStrictlyFalse, [
      build.call(span, operators.not, [build.accumulator(span)]),
    ]),
    step: build.call(span, operators.or, [build.accumulator(span), requireArgument(predicate)]),
    result: build.accumulator(span),
  })
  return fold(call, build, countVariables(call), createFold, simpleNameMessage)
}

function existsOne(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) => {
    const literalOne = (): Expr => build.literal(span, { type: 'int', value: 1n })
    return {
      initial: build.literal(span, { type: 'int', value: 0n }),
      condition: build.literal(span, { type: 'bool', value: true }),
      step: build.call(span, operators.conditional, [
        requireArgument(predicate),
        build.call(span, operators.add, [build.accumulator(span), literalOne()]),
        build.accumulator(span),
      ]),
      result: build.call(span, operators.equals, [build.accumulator(span), literalOne()]),
    }
  }
  return fold(call, build, countVariables(call), createFold, simpleNameMessage)
}

/** Builds a list of `transform` results for the elements that satisfy `predicate`. */
function createListFold(build: Builder, span: Span, predicate: Expr | null, transform: Expr): Fold {
  const appended = build.call(span, operators.add, [build.accumulator(span), build.list(span, [transform])])
  return {
    initial: build.list(span, []),
    condition: build.literal(span, { type: 'bool', value: true }),
    step: onlyIf(build, span, predicate, appended),
    result: build.accumulator(span),
  }
}

function onlyIf(build: Builder, span: Span, predicate: Expr | null, step: Expr): Expr {
  if (predicate === null) return step
  return build.call(span, operators.conditional, [predicate, step, build.accumulator(span)])
}

function splitFilterArgs(rest: readonly Expr[]): {
  readonly filter: Expr | null
  readonly transform: Expr
} {
  const [first, second] = rest
  if (second === undefined) return { filter: null, transform: requireArgument(first) }
  return { filter: requireArgument(first), transform: second }
}

function map(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ rest }, span) => {
    const { filter, transform } = splitFilterArgs(rest)
    return createListFold(build, span, filter, transform)
  }
  return fold(call, build, 1, createFold, notIdentifierMessage)
}

function filter(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) =>
    createListFold(build, span, requireArgument(predicate), requireArgument(call.args[0]))
  return fold(call, build, 1, createFold, notIdentifierMessage)
}

function transformList(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ rest }, span) => {
    const { filter, transform } = splitFilterArgs(rest)
    return createListFold(build, span, filter, transform)
  }
  return fold(call, build, 2, createFold, simpleNameMessage)
}

function transformMap(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ variables: [key = ''], rest }, span) => {
    const { filter, transform } = splitFilterArgs(rest)
    const insertArgs = [build.accumulator(span), build.ident(span, key), transform]
    return createMapFold(build, span, filter, insertArgs)
  }
  return fold(call, build, 2, createFold, simpleNameMessage)
}

function transformMapEntry(call: ReceiverCall, build: Builder): Expr {
  const createFold: FoldFactory = ({ rest }, span) => {
    const { filter, transform } = splitFilterArgs(rest)
    return createMapFold(build, span, filter, [build.accumulator(span), transform])
  }
  return fold(call, build, 2, createFold, simpleNameMessage)
}

function createMapFold(
  build: Builder,
  span: Span,
  predicate: Expr | null,
  insertArgs: readonly Expr[],
): Fold {
  return {
    initial: build.map(span, []),
    condition: build.literal(span, { type: 'bool', value: true }),
    step: onlyIf(build, span, predicate, build.call(span, operators.mapInsert, insertArgs)),
    result: build.accumulator(span),
  }
}

function optMap(call: ReceiverCall, build: Builder): Expr {
  return expandOptional(call, build, 'optMap', value =>
    build.call(generatedSpan(call.span), 'optional.of', [value]),
  )
}

function optFlatMap(call: ReceiverCall, build: Builder): Expr {
  return expandOptional(call, build, 'optFlatMap', value => value)
}

/**
 * Expands to `target.hasValue() ? wrap(transform) : optional.none()`. An empty comprehension binds the
 * variable to `target.value()`.
 */
function expandOptional(
  call: ReceiverCall,
  build: Builder,
  name: string,
  wrap: (value: Expr) => Expr,
): Expr {
  const [variable, transform] = call.args
  if (variable?.kind !== 'ident')
    throw macroError(variable, `${name}() variable name must be a simple identifier`)
  const span = generatedSpan(call.span)
  const binding = build.comprehension(call.span, {
    range: build.list(span, []),
    variable: '#unused',
    second: null,
    accumulator: variable.name,
    initial: build.call(span, 'value', [], build.copy(call.target)),
    condition: build.literal(span, { type: 'bool', value: false }),
    step: build.ident(span, variable.name),
    result: requireArgument(transform),
    macro: name,
  })
  return build.call(call.span, operators.conditional, [
    build.call(span, 'hasValue', [], call.target),
    wrap(binding),
    build.call(span, 'optional.none', []),
  ])
}

const sortInputName = '@__sortBy_input__'

/** Sorts by mapped keys. An empty comprehension binds the list so that it is evaluated once. */
function sortBy(call: ReceiverCall, build: Builder): Expr {
  if (call.target.kind === 'literal' || call.target.kind === 'map' || call.target.kind === 'struct')
    throw macroError(
      call.target,
      'sortBy can only be applied to a list, identifier, comprehension, call or select expression',
    )
  const span = generatedSpan(call.span)
  const list = (): Expr => build.ident(span, sortInputName)
  const keys = map({ ...call, target: list() }, build)
  return build.comprehension(call.span, {
    range: build.list(span, []),
    variable: '#unused',
    second: null,
    accumulator: sortInputName,
    initial: call.target,
    condition: build.literal(span, { type: 'bool', value: false }),
    step: list(),
    result: build.call(call.span, '@sortByAssociatedKeys', [keys], list()),
    macro: 'sortBy',
  })
}

/** The argument count was already checked when the macro was looked up. */
function requireArgument(argument: Expr | undefined): Expr {
  if (argument === undefined) throw new CelSyntaxError([{ message: 'an argument is missing', at: -1 }])
  return argument
}

function macroError(argument: Expr | undefined, message: string): CelSyntaxError {
  return new CelSyntaxError([{ message, at: argument?.at ?? -1 }])
}
