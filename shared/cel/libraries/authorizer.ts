import {
  dnsLabelErrors,
  dnsSubdomainErrors,
  serviceAccountGroups,
  serviceAccountUsername,
} from '#shared/kube/index.ts'
import type {
  AuthorizationLookup,
  AuthorizationQuery,
  AuthorizationResult,
  ResourceAttributes,
  Subject,
} from '#shared/rbac/request.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { traversalFactor } from '../run/sizes.ts'
import { CelError, OpaqueValue, type Result, type Value } from '../values/value.ts'
import { shallowSize, unitCost } from './costs.ts'
import { memberFunction, type OverloadOptions } from './define.ts'
import { methodsOf } from './methods.ts'

/** Aborts an evaluation that needs a missing decision. Resolve the query and evaluate again. */
export class PendingAuthorizationError extends Error {
  readonly query: AuthorizationQuery

  constructor(query: AuthorizationQuery) {
    super('authorization decision is not available yet')
    this.name = 'PendingAuthorizationError'
    this.query = query
  }
}

const authorizationType = (name: string) => types.struct(`kubernetes.authorization.${name}`)

export const authorizerType = authorizationType('Authorizer')
export const resourceCheckType = authorizationType('ResourceCheck')
const pathCheckType = authorizationType('PathCheck')
const groupCheckType = authorizationType('GroupCheck')
const decisionType = authorizationType('Decision')

/** As in the API server, these values cannot be compared. */
abstract class AuthorizationValue extends OpaqueValue {
  equals(other: OpaqueValue): boolean {
    return this === other
  }

  override isComparableWith(): boolean {
    return false
  }

  override toString(): string {
    return this.type.kind === 'struct' ? this.type.name : ''
  }
}

class AuthorizerValue extends AuthorizationValue {
  readonly type = authorizerType
  readonly subject: Subject
  readonly lookUp: AuthorizationLookup

  constructor(subject: Subject, lookUp: AuthorizationLookup) {
    super()
    this.subject = subject
    this.lookUp = lookUp
  }
}

/** A partially built authorization check. */
abstract class Check<T> extends AuthorizationValue {
  readonly authorizer: AuthorizerValue
  readonly target: T

  constructor(authorizer: AuthorizerValue, target: T) {
    super()
    this.authorizer = authorizer
    this.target = target
  }
}

class PathCheck extends Check<string> {
  readonly type = pathCheckType
}

class GroupCheck extends Check<string> {
  readonly type = groupCheckType
}

class ResourceCheck extends Check<ResourceAttributes> {
  readonly type = resourceCheckType

  with(overrides: Partial<ResourceAttributes>): ResourceCheck {
    return new ResourceCheck(this.authorizer, { ...this.target, ...overrides })
  }
}

class Decision extends AuthorizationValue {
  readonly type = decisionType
  readonly authorization: AuthorizationResult

  constructor(authorization: AuthorizationResult) {
    super()
    this.authorization = authorization
  }
}

/** The value of `authorizer`. */
export const createAuthorizer = (subject: Subject, lookUp: AuthorizationLookup): Value =>
  new AuthorizerValue(subject, lookUp)

/** The value of `authorizer.requestResource`. */
export const createResourceCheck = (
  subject: Subject,
  lookUp: AuthorizationLookup,
  resource: Omit<ResourceAttributes, 'fieldSelector' | 'labelSelector'>,
): Value =>
  new ResourceCheck(new AuthorizerValue(subject, lookUp), {
    ...resource,
    fieldSelector: '',
    labelSelector: '',
  })

function runCheck({ lookUp }: AuthorizerValue, query: AuthorizationQuery): Result {
  const authorization = lookUp(query)
  if (authorization === undefined) throw new PendingAuthorizationError(query)
  return new Decision(authorization)
}

function asServiceAccount({ lookUp }: AuthorizerValue, namespace: string, name: string): Result {
  if (dnsSubdomainErrors(name).length > 0) return new CelError('Invalid service account name')
  if (dnsLabelErrors(namespace).length > 0) return new CelError('Invalid service account namespace')
  const user = { username: serviceAccountUsername(namespace, name), groups: serviceAccountGroups(namespace) }
  return new AuthorizerValue(user, lookUp)
}

function withResource({ authorizer, target: group }: GroupCheck, name: string): Result {
  if (name.trim() === '') return new CelError('resource must not be empty')
  const defaults = { subresource: '', namespace: '', name: '', fieldSelector: '', labelSelector: '' }
  return new ResourceCheck(authorizer, { group, resource: name, ...defaults })
}

/** Declares a builder method that sets one resource attribute. */
const attributeSetter = (
  name: keyof ResourceAttributes,
  cost: OverloadOptions = unitCost,
): FunctionDefinition =>
  memberFunction(
    name,
    [resourceCheckType, types.string],
    resourceCheckType,
    (check: ResourceCheck, text: string) => check.with({ [name]: text }),
    cost,
  )

const decisionGetter = (
  name: string,
  resultType: typeof types.bool | typeof types.string,
  read: (authorization: AuthorizationResult) => Value,
) =>
  memberFunction(
    name,
    [decisionType],
    resultType,
    ({ authorization }: Decision) => read(authorization),
    unitCost,
  )

/** An expression's cost limit allows only two checks. */
const checkCost = { cost: () => 350_000, hasDynamicCost: true } as const

const method = methodsOf<AuthorizerValue>(authorizerType)

export const authorizerFunctions: readonly FunctionDefinition[] = [
  method('path', [types.string], pathCheckType, (authorizer, path: string) =>
    path.trim() === '' ? new CelError('path must not be empty') : new PathCheck(authorizer, path),
  ),
  method(
    'group',
    [types.string],
    groupCheckType,
    (authorizer, group: string) => new GroupCheck(authorizer, group),
  ),
  method('serviceAccount', [types.string, types.string], authorizerType, asServiceAccount),
  memberFunction('resource', [groupCheckType, types.string], resourceCheckType, withResource, unitCost),
  attributeSetter('subresource'),
  attributeSetter('namespace'),
  attributeSetter('name'),
  memberFunction(
    'check',
    [pathCheckType, types.string],
    decisionType,
    ({ authorizer, target: path }: PathCheck, verb: string) =>
      runCheck(authorizer, { kind: 'path', subject: authorizer.subject, verb, path }),
    checkCost,
  ),
  memberFunction(
    'check',
    [resourceCheckType, types.string],
    decisionType,
    ({ authorizer, target: attributes }: ResourceCheck, verb: string) =>
      runCheck(authorizer, { kind: 'resource', subject: authorizer.subject, verb, resource: attributes }),
    checkCost,
  ),
  decisionGetter('errored', types.bool, ({ error }) => error !== undefined),
  decisionGetter('error', types.string, ({ error }) => error ?? ''),
  decisionGetter('allowed', types.bool, ({ decision }) => decision === 'allow'),
  decisionGetter('reason', types.string, ({ reason }) => reason),
]

/** Selector parsing costs one traversal, plus one requirement per two characters. */
const selectorCost = {
  cost: ([, selector]: readonly Result[]): number => {
    const size = shallowSize(selector)
    return 10 + Math.ceil(size * traversalFactor) + Math.ceil(size / 2) * 50
  },
  hasDynamicCost: true,
} as const

export const selectorFunctions: readonly FunctionDefinition[] = [
  attributeSetter('fieldSelector', selectorCost),
  attributeSetter('labelSelector', selectorCost),
]
