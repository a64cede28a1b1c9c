/** The variables that a rule can read. Source: kyverno, pkg/engine/context and its loaders. */
import { toRequestAttributes } from '#shared/admission/evaluation/evaluationContext.ts'
import { hiddenText } from '#shared/admission/evaluation/redaction.ts'
import { formatGoValue, toGoJson } from '#shared/apiserver/go/index.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { toRequestJson } from '#shared/cel/kubernetes/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  findObject,
  isMapping,
  isSet,
  listOf,
  textAt,
} from '#shared/kube/index.ts'
import type { EngineContext } from '../../model.ts'
import { attempt, Budget, RuleError, Undetermined, wrapErrors } from './budget.ts'
import { findImages } from './images.ts'
import { type SearchHost, search } from './jmespath.ts'
import { withFloats } from './values.ts'
import { substitute, type VariableSource } from './variables.ts'

/** The rule reads the object, but the request has only a placeholder. */
export class ObjectRequired extends Undetermined {}

/** A variable that is computed when an expression first mentions its name. */
interface Loader {
  readonly name: string
  readonly scope: Scope
  readonly load: () => unknown
  isLoaded?: boolean
}

/** The variables that cannot contain the values of a Secret. */
const publicVariable =
  /\{\{\s*(?:serviceAccount\w+|request\.(?:operation|name|namespace|userInfo[\w.]*|(?:object|oldObject)\.(?:kind|type|metadata\.(?:name|namespace|labels[\w.]*))))\s*\}\}/g
const mayReadObject = /[oO]bject|images|\brequest\b(?!\.\w)|^\W*[*@]|\(\s*@/

const requestCache = new WeakMap<TraceRequest, Fields>()

function getRequestVariables(request: TraceRequest): Fields {
  return getOrCreate(requestCache, request, () => {
    const { object, oldObject, user } = request
    // Kyverno cuts off the length of `system:serviceaccount:` without checking the prefix.
    const [namespace, name] = user.username.slice('system:serviceaccount:'.length).split(':')
    return {
      request: { ...toRequestJson(toRequestAttributes(request, request)), object, oldObject },
      serviceAccountName: name ?? '',
      serviceAccountNamespace: name === undefined ? '' : namespace,
    }
  })
}

/** Merges a value into the mappings along a path, without changing them. */
function mergeAt(target: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key !== undefined) return { ...fieldsOf(target), [key]: mergeAt(at(target, key), rest, value) }
  if (!isMapping(value) || !isMapping(target)) return value
  return Object.entries(value).reduce<unknown>(
    (merged, [name, item]) => mergeAt(merged, [name], item),
    target,
  )
}

/** Whether Kyverno loads the variable for this expression. */
function mentions(expression: string, name: string): boolean {
  for (let index = expression.indexOf(name); index >= 0; index = expression.indexOf(name, index + 1))
    if (!/[.a-zA-Z\d]/.test(expression[index - 1] ?? '') && !/\w/.test(expression[index + name.length] ?? ''))
      return true
  return false
}

export class Scope implements VariableSource, SearchHost {
  readonly context: EngineContext
  readonly budget: Budget
  readonly now: number
  readonly isDelete: boolean
  /** The fields that expressions have read, if the caller wants evidence. */
  readonly reads: (readonly [object, string])[]
  readonly onRead: SearchHost['onRead']
  readonly #parent: Scope | undefined
  readonly #loaders: Loader[]
  /** The variables of this scope, which hide those of its parent. */
  #variables: Fields

  constructor(context: EngineContext, variables: Fields = {}, parent?: Scope) {
    this.context = context
    this.budget = parent?.budget ?? new Budget()
    this.now = context.cluster.now
    this.isDelete = context.request.operation === 'DELETE'
    this.reads = parent?.reads ?? []
    this.onRead = context.omitValues ? undefined : (...read) => this.reads.push(read)
    this.#parent = parent
    this.#variables = parent ? variables : { ...getRequestVariables(context.request), ...variables }
    this.#loaders = parent
      ? [...parent.#loaders]
      : [{ name: 'images', scope: this, load: () => findImages(context) }]
  }

  get variables(): Fields {
    return this.#parent ? { ...this.#parent.variables, ...this.#variables } : this.#variables
  }

  /** Sets a variable such as `request.operation`. Mappings are merged. */
  set(name: string, value: unknown): void {
    const path = (name.match(/"[^"]*"|[^.]+/g) ?? []).map(key => key.replaceAll('"', ''))
    this.#variables = fieldsOf(mergeAt(this.#variables, path, value))
  }

  /** Replaces fields of `request`. */
  setRequest(fields: Fields): void {
    const request = { ...fieldsOf(this.variables.request), ...fields }
    this.#variables = { ...this.#variables, request }
  }

  /** Declares the entries of a `context` list. Each can use those before it. */
  declare(entries: unknown): void {
    const { budget, isDelete } = this
    for (const entry of listOf(entries).map(fieldsOf)) {
      const count = this.#loaders.length
      const source = { budget, isDelete, query: (text: string) => this.query(text, count) }
      this.#loaders.push({ name: textAt(entry, 'name'), scope: this, load: () => this.#load(entry, source) })
    }
  }

  query(expression: string, loaderCount = this.#loaders.length): unknown {
    if (!this.context.request.isObjectKnown && mayReadObject.test(expression)) throw new ObjectRequired()
    for (const loader of this.#loaders.slice(0, loaderCount)) {
      this.budget.spendText(expression.length)
      if (loader.isLoaded || loader.name === '' || !mentions(expression, loader.name)) continue
      const value = loader.load()
      loader.isLoaded = true
      if (value !== undefined) loader.scope.#variables = { ...loader.scope.#variables, [loader.name]: value }
    }
    const variables = /roles|Roles/.test(expression) ? this.#withRoles() : this.variables
    return wrapErrors('JMESPath query failed', () => search(expression, variables, this))
  }

  /** Whether values that were computed from the template may come from a Secret. */
  isSensitive(template: unknown = '{{'): boolean {
    const { request, enforcementPoint } = this.context
    // Tests need no masking, because they use only their own files.
    if (request.kind.kind !== 'Secret' || enforcementPoint === 'test') return false
    return toGoJson(template).replace(publicVariable, '').includes('{{')
  }

  /** Hides text that may come from a Secret. Without a template, the text can come from anywhere. */
  mask(text: string, template?: unknown): string {
    return this.isSensitive(template) ? hiddenText : text
  }

  #withRoles(): unknown {
    const roles = this.context.matchInput.roles()
    if (roles === null) throw new Undetermined('The rule depends on RoleBindings that could not be read.')
    const lists = Object.entries(roles).filter(([, names]) => names.length > 0)
    return mergeAt(this.variables, ['request'], Object.fromEntries(lists))
  }

  #load(entry: Fields, source: VariableSource): unknown {
    const name = textAt(entry, 'name')
    if (this.#parent === undefined && mentions(textAt(entry, 'variable', 'jmesPath'), 'element'))
      throw new Undetermined(`The variable ${name} reads an element outside a foreach.`)
    if (isSet(entry, 'variable')) return this.#loadVariable(name, fieldsOf(entry.variable), source)
    const isTest = this.context.enforcementPoint === 'test'
    if (isTest && Object.hasOwn(this.variables, name)) return undefined
    if (!isSet(entry, 'configMap'))
      throw new Undetermined(`The variable ${name} needs an API call, a global context entry or a registry.`)
    return wrapErrors(`failed to retrieve config map for context entry ${name}`, () =>
      this.#loadConfigMap(name, entry.configMap, source),
    )
  }

  #loadConfigMap(entryName: string, reference: unknown, source: VariableSource): Fields {
    const { cluster, policy, enforcementPoint } = this.context
    const resolved = attempt(() => substitute(reference, source))
    const name = textAt(resolved, 'name')
    const namespace = at(resolved, 'namespace') || policy.ref.namespace || 'default'
    const isForeign = policy.ref.namespace !== '' && namespace !== policy.ref.namespace
    if (name === '' || typeof namespace !== 'string' || isForeign || this.isSensitive(reference))
      throw new Undetermined(`The ConfigMap of the variable ${entryName} cannot be determined.`)
    const lookup = findObject(cluster, { group: '', version: 'v1', kind: 'ConfigMap' }, namespace, name)
    if (lookup.state === 'found')
      return { data: lookup.object.data ?? null, metadata: lookup.object.metadata }
    if (lookup.state === 'unknown' || enforcementPoint === 'test')
      throw new Undetermined(`The rule reads ConfigMap ${namespace}/${name}, which is not loaded.`)
    throw new RuleError(`failed to get configmap ${namespace}/${name} : configmaps "${name}" not found`)
  }

  #loadVariable(name: string, variable: Fields, source: VariableSource): unknown {
    const resolve = (key: string): unknown => {
      const template = variable[key] ?? null
      const prefix = `failed to substitute variables in context entry ${name} ${formatGoValue(template)}`
      return wrapErrors(prefix, () => substitute(template, source))
    }
    const [path, fallback, value] = [String(resolve('jmesPath') ?? ''), resolve('default'), resolve('value')]
    const hasValue = isSet(variable, 'value')
    let result = hasValue ? value : fallback
    if (path !== '')
      result = attempt(() => (hasValue ? search(path, value, this) : (source.query(path) ?? fallback)))
    if (result instanceof RuleError) {
      if (fallback === null)
        throw new RuleError(`failed to apply jmespath ${path} to variable <nil>: ${result.message}`)
      result = fallback
    }
    if (result === null)
      throw new RuleError(`failed to add context entry for variable ${name} since it evaluated to nil`)
    this.budget.spendValue(result)
    return withFloats(result)
  }
}
