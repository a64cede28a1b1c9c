import type { TypeProvider } from '../check/declarations.ts'
import { type Type, types } from '../check/types.ts'
import { type CompiledExpression, Environment } from '../environment.ts'
import { authorizerType, resourceCheckType } from '../libraries/authorizer.ts'
import type { Library } from '../libraries/define.ts'
import { kubernetesLibraries, patchLibrary } from '../libraries/index.ts'
import { CelError } from '../values/value.ts'
import { constructPatch, jsonPatchType, objectType, patchTypes } from './patchTypes.ts'
import {
  admissionStructs,
  combineProviders,
  createTypeProvider,
  namespaceType,
  requestType,
} from './structs.ts'
import { DeclaredVariables, variablesType } from './variables.ts'

/** An expression's role determines its available variables and required result type. */
export type ExpressionRole =
  | 'webhookMatchCondition'
  | 'policyMatchCondition'
  /** A match condition in a policy that is being created or updated. It cannot use `variables`. */
  | 'newPolicyMatchCondition'
  | 'validation'
  | 'messageExpression'
  | 'auditAnnotation'
  | 'variable'
  | 'applyConfiguration'
  | 'jsonPatch'

interface RoleRules {
  readonly returns: readonly Type[]
  readonly hasAuthorizer: boolean
  readonly hasVariables: boolean
  /** Applies only if the policy has a `paramKind`. */
  readonly hasParams: boolean
  readonly hasPatchTypes: boolean
}

const defaultRules = {
  hasAuthorizer: true,
  hasVariables: true,
  hasParams: true,
  hasPatchTypes: false,
} as const

const rulesByRole: Readonly<Record<ExpressionRole, RoleRules>> = {
  webhookMatchCondition: { ...defaultRules, returns: [types.bool], hasVariables: false, hasParams: false },
  policyMatchCondition: { ...defaultRules, returns: [types.bool] },
  newPolicyMatchCondition: { ...defaultRules, returns: [types.bool], hasVariables: false },
  validation: { ...defaultRules, returns: [types.bool] },
  messageExpression: { ...defaultRules, returns: [types.string], hasAuthorizer: false },
  auditAnnotation: { ...defaultRules, returns: [types.string, types.null] },
  variable: { ...defaultRules, returns: [] },
  applyConfiguration: { ...defaultRules, returns: [objectType], hasPatchTypes: true },
  jsonPatch: { ...defaultRules, returns: [types.list(jsonPatchType)], hasPatchTypes: true },
}

export interface PolicyOptions {
  /** The Kubernetes minor version whose CEL features are available. See `getCompatibilityMinor`. */
  readonly minor: number
  /** Whether the policy has a `paramKind`. If not, `params` is undeclared. */
  readonly hasParams: boolean
  /** False when validating a new policy without variables, where `variables` is undeclared. */
  readonly hasVariables?: boolean
  /** Schema types for type-checking `object`, `oldObject` and `params`. */
  readonly schemaTypes?: SchemaTypes
  /** The CEL variant of another policy engine, such as Kyverno. */
  readonly dialect?: Dialect
}

export interface Dialect {
  /** Replaces the API server's libraries. */
  readonly libraries: readonly Library[]
  /** Additional variables. `AdmissionInput.extras` supplies their values. */
  readonly variables: ReadonlyMap<string, Type>
}

export interface SchemaTypes {
  /** Resolves the struct types that `object` and `params` refer to. */
  readonly provider: TypeProvider
  /** The type of `object` and `oldObject`. Defaults to `dyn`. */
  readonly object?: Type
  readonly params?: Type
}

/**
 * New expressions are limited to the server's minimum compatibility version, which defaults to the previous
 * minor. Stored expressions can use all of the server's features.
 */
export const getCompatibilityMinor = (serverMinor: number, mode: 'stored' | 'new'): number =>
  mode === 'stored' ? serverMinor : serverMinor - 1

/** Compiles the expressions of one policy or webhook. Add variables in declaration order. */
export class PolicyCompiler {
  readonly #options: PolicyOptions
  readonly #variables = new DeclaredVariables()
  readonly #environments = new Map<string, Environment>()

  constructor(options: PolicyOptions) {
    this.#options = options
  }

  /** Compiles a variable and makes it available to later expressions. */
  addVariable(name: string, expression: string): CompiledExpression {
    const compiled = this.compile('variable', expression)
    this.#variables.add(name, compiled)
    return compiled
  }

  compile(role: ExpressionRole, expression: string): CompiledExpression {
    const { returns, ...rules } = rulesByRole[role]
    return this.#getEnvironment(rules).compile(expression, { returns })
  }

  get variables(): DeclaredVariables {
    return this.#variables
  }

  /** Roles with the same rules share an environment, which sees variables as they are added. */
  #getEnvironment(rules: Omit<RoleRules, 'returns'>): Environment {
    const key = JSON.stringify(rules)
    const cached = this.#environments.get(key)
    if (cached !== undefined) return cached
    const { minor, hasParams, hasVariables = true, schemaTypes, dialect } = this.#options
    const object = schemaTypes?.object ?? types.dyn
    const variables = new Map<string, Type>([
      ['object', object],
      ['oldObject', object],
      ['request', requestType],
      ['namespaceObject', namespaceType],
      ...(dialect?.variables ?? []),
    ])
    if (hasParams && rules.hasParams) variables.set('params', schemaTypes?.params ?? types.dyn)
    if (rules.hasVariables && hasVariables) variables.set('variables', variablesType)
    if (rules.hasAuthorizer && dialect === undefined) {
      variables.set('authorizer', authorizerType)
      // The API server's type checker does not declare `authorizer.requestResource`.
      if (schemaTypes === undefined) variables.set('authorizer.requestResource', resourceCheckType)
    }
    const environment = new Environment({
      minor,
      variables,
      libraries: dialect?.libraries ?? (rules.hasPatchTypes ? patchLibraries : kubernetesLibraries),
      provider: combineProviders(
        ...(rules.hasPatchTypes ? [patchTypes] : []),
        this.#variables,
        admissionTypes,
        ...(schemaTypes === undefined ? [] : [schemaTypes.provider]),
      ),
      construct: (type, fields) =>
        rules.hasPatchTypes
          ? constructPatch(type, fields)
          : new CelError(`unknown type '${type.kind === 'struct' ? type.name : ''}'`),
    })
    this.#environments.set(key, environment)
    return environment
  }
}

const admissionTypes = createTypeProvider(admissionStructs)
const patchLibraries = [...kubernetesLibraries, patchLibrary]
