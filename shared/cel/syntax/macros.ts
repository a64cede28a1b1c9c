import { accumulatorName, type Comprehension, type Expr, operators, type Span } from './ast.ts'
import type { AstBuilder } from './astBuilder.ts'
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
type Expand = (call: ReceiverCall, builder: AstBuilder) => Expr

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
  [key('optMap', 2), { family: 'optional', expand: expandOptional }],
  [key('optFlatMap', 2), { family: 'optional', expand: expandOptional }],
  [key('all', 3), { family: 'twoVariables', expand: all }],
  [key('exists', 3), { family: 'twoVariables', expand: exists }],
  [key('existsOne', 3), { family: 'twoVariables', expand: existsOne }],
  [key('exists_one', 3), { family: 'twoVariables', expand: existsOne }],
  [key('transformList', 3), { family: 'twoVariables', expand: map }],
  [key('transformList', 4), { family: 'twoVariables', expand: map }],
  [key('transformMap', 3), { family: 'twoVariables', expand: transformMap }],
  [key('transformMap', 4), { family: 'twoVariables', expand: transformMap }],
  [key('transformMapEntry', 3), { family: 'twoVariables', expand: transformMapEntry }],
  [key('transformMapEntry', 4), { family: 'twoVariables', expand: transformMapEntry }],
  [key('sortBy', 2), { family: 'lists', expand: sortBy }],
  [
    key('orValue', 1),
    {
      family: 'kyverno',
      expand: ({ span, target, args }, builder) => builder.call(span, '@orValue', [target, ...args]),
    },
  ],
])

/** Returns null if the call is not a macro. @throws CelSyntaxError for invalid arguments */
export function expandMacro(
  call: MacroCall,
  builder: AstBuilder,
  families: ReadonlySet<MacroFamily>,
): Expr | null {
  if (call.target === null) return call.name === 'has' && call.args.length === 1 ? has(call, builder) : null
  const macro = receiverMacros.get(key(call.name, call.args.length))
  if (macro === undefined || !families.has(macro.family)) return null
  return macro.expand({ ...call, target: call.target }, builder)
}

function has({ args: [argument], span }: MacroCall, builder: AstBuilder): Expr {
  if (argument?.kind !== 'select') throw macroError(argument, 'invalid argument to has() macro')
  return builder.select(span, argument.operand, argument.field, true)
}

/** The parts of a comprehension that differ between macros. */
type Fold = Pick<Comprehension, 'initial' | 'condition' | 'step' | 'result'>

type FoldFactory = (parts: MacroArguments, span: Span) => Fold

interface MacroArguments {
  readonly variables: readonly string[]
  /** Arguments after the variables. */
  readonly rest: readonly Expr[]
}

function fold(
  call: ReceiverCall,
  builder: AstBuilder,
  variableCount: number,
  createFold: FoldFactory,
  invalidNameMessage: string,
): Expr {
  const variableArgs = call.args.slice(0, variableCount)
  const variables = variableArgs.map(argument => variableName(argument, invalidNameMessage))
  const [first = '', secondVariable = null] = variables
  if (first === secondVariable) throw macroError(variableArgs[1], `duplicate variable name: ${first}`)
  const parts = { variables, rest: call.args.slice(variableCount) }
  return builder.comprehension(call.span, {
    range: call.target,
    variable: first,
    secondVariable,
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
const generatedSpan = ({ offset }: Span): Span => ({ offset, start: -1, end: -1 })

const simpleNameMessage = 'argument must be a simple name'
const notIdentifierMessage = 'argument is not an identifier'

/** Every argument of a quantifier except the predicate is a variable. */
const countVariables = ({ args }: MacroCall): number => args.length - 1

function all(call: ReceiverCall, builder: AstBuilder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) => ({
    initial: builder.literal(span, { type: 'bool', value: true }),
    condition: builder.call(span, operators.notStrictlyFalse, [builder.accumulator(span)]),
    step: builder.call(span, operators.and, [builder.accumulator(span), requireArgument(predicate)]),
    result: builder.accumulator(span),
  })
  return fold(call, builder, countVariables(call), createFold, simpleNameMessage)
}

function exists(call: ReceiverCall, builder: AstBuilder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) => ({
    initial: builder.literal(span, { type: 'bool', value: false }),
    condition: builder.call(span, operators.notStrictlyFalse, [
      builder.call(span, operators.not, [builder.accumulator(span)]),
    ]),
    step: builder.call(span, operators.or, [builder.accumulator(span), requireArgument(predicate)]),
    result: builder.accumulator(span),
  })
  return fold(call, builder, countVariables(call), createFold, simpleNameMessage)
}

function existsOne(call: ReceiverCall, builder: AstBuilder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) => {
    const literalOne = (): Expr => builder.literal(span, { type: 'int', value: 1n })
    return {
      initial: builder.literal(span, { type: 'int', value: 0n }),
      condition: builder.literal(span, { type: 'bool', value: true }),
      step: builder.call(span, operators.conditional, [
        requireArgument(predicate),
        builder.call(span, operators.add, [builder.accumulator(span), literalOne()]),
        builder.accumulator(span),
      ]),
      result: builder.call(span, operators.equals, [builder.accumulator(span), literalOne()]),
    }
  }
  return fold(call, builder, countVariables(call), createFold, simpleNameMessage)
}

/** Builds a list of `transform` results for the elements that satisfy `predicate`. */
function createListFold(builder: AstBuilder, span: Span, predicate: Expr | null, transform: Expr): Fold {
  const appended = builder.call(span, operators.add, [
    builder.accumulator(span),
    builder.list(span, [transform]),
  ])
  return {
    initial: builder.list(span, []),
    condition: builder.literal(span, { type: 'bool', value: true }),
    step: onlyIf(builder, span, predicate, appended),
    result: builder.accumulator(span),
  }
}

function onlyIf(builder: AstBuilder, span: Span, predicate: Expr | null, step: Expr): Expr {
  if (predicate === null) return step
  return builder.call(span, operators.conditional, [predicate, step, builder.accumulator(span)])
}

function splitFilterArgs(rest: readonly Expr[]): {
  readonly filter: Expr | null
  readonly transform: Expr
} {
  const [first, second] = rest
  if (second === undefined) return { filter: null, transform: requireArgument(first) }
  return { filter: requireArgument(first), transform: second }
}

/** Expands `map`, which has one variable, and `transformList`, which has two. */
function map(call: ReceiverCall, builder: AstBuilder): Expr {
  const createFold: FoldFactory = ({ rest }, span) => {
    const { filter, transform } = splitFilterArgs(rest)
    return createListFold(builder, span, filter, transform)
  }
  return call.name === 'transformList'
    ? fold(call, builder, 2, createFold, simpleNameMessage)
    : fold(call, builder, 1, createFold, notIdentifierMessage)
}

function filter(call: ReceiverCall, builder: AstBuilder): Expr {
  const createFold: FoldFactory = ({ rest: [predicate] }, span) =>
    createListFold(builder, span, requireArgument(predicate), requireArgument(call.args[0]))
  return fold(call, builder, 1, createFold, notIdentifierMessage)
}

function transformMap(call: ReceiverCall, builder: AstBuilder): Expr {
  const createFold: FoldFactory = ({ variables: [key = ''], rest }, span) => {
    const { filter, transform } = splitFilterArgs(rest)
    const insertArgs = [builder.accumulator(span), builder.ident(span, key), transform]
    return createMapFold(builder, span, filter, insertArgs)
  }
  return fold(call, builder, 2, createFold, simpleNameMessage)
}

function transformMapEntry(call: ReceiverCall, builder: AstBuilder): Expr {
  const createFold: FoldFactory = ({ rest }, span) => {
    const { filter, transform } = splitFilterArgs(rest)
    return createMapFold(builder, span, filter, [builder.accumulator(span), transform])
  }
  return fold(call, builder, 2, createFold, simpleNameMessage)
}

function createMapFold(
  builder: AstBuilder,
  span: Span,
  predicate: Expr | null,
  insertArgs: readonly Expr[],
): Fold {
  return {
    initial: builder.map(span, []),
    condition: builder.literal(span, { type: 'bool', value: true }),
    step: onlyIf(builder, span, predicate, builder.call(span, operators.mapInsert, insertArgs)),
    result: builder.accumulator(span),
  }
}

/**
 * Expands to `target.hasValue() ? transform : optional.none()`, where `optMap` wraps the transform in
 * `optional.of`. An empty comprehension binds the variable to `target.value()`.
 */
function expandOptional(call: ReceiverCall, builder: AstBuilder): Expr {
  const [variable, transform] = call.args
  if (variable?.kind !== 'ident')
    throw macroError(variable, `${call.name}() variable name must be a simple identifier`)
  const span = generatedSpan(call.span)
  const binding = builder.comprehension(call.span, {
    range: builder.list(span, []),
    variable: '#unused',
    secondVariable: null,
    accumulator: variable.name,
    initial: builder.call(span, 'value', [], builder.copy(call.target)),
    condition: builder.literal(span, { type: 'bool', value: false }),
    step: builder.ident(span, variable.name),
    result: requireArgument(transform),
    macro: call.name,
  })
  return builder.call(call.span, operators.conditional, [
    builder.call(span, 'hasValue', [], call.target),
    call.name === 'optMap' ? builder.call(span, 'optional.of', [binding]) : binding,
    builder.call(span, 'optional.none', []),
  ])
}

const sortInputName = '@__sortBy_input__'

/** Sorts by mapped keys. An empty comprehension binds the list so that it is evaluated once. */
function sortBy(call: ReceiverCall, builder: AstBuilder): Expr {
  if (call.target.kind === 'literal' || call.target.kind === 'map' || call.target.kind === 'struct')
    throw macroError(
      call.target,
      'sortBy can only be applied to a list, identifier, comprehension, call or select expression',
    )
  const span = generatedSpan(call.span)
  const list = (): Expr => builder.ident(span, sortInputName)
  const keys = map({ ...call, target: list() }, builder)
  return builder.comprehension(call.span, {
    range: builder.list(span, []),
    variable: '#unused',
    secondVariable: null,
    accumulator: sortInputName,
    initial: call.target,
    condition: builder.literal(span, { type: 'bool', value: false }),
    step: list(),
    result: builder.call(call.span, '@sortByAssociatedKeys', [keys], list()),
    macro: 'sortBy',
  })
}

/** The argument count was already checked when the macro was looked up. */
function requireArgument(argument: Expr | undefined): Expr {
  if (argument === undefined) throw new CelSyntaxError([{ message: 'an argument is missing', offset: -1 }])
  return argument
}

function macroError(argument: Expr | undefined, message: string): CelSyntaxError {
  return new CelSyntaxError([{ message, offset: argument?.offset ?? -1 }])
}
