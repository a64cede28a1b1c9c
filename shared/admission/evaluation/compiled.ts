import { LRUCache } from 'lru-cache'
import {
  type Binding,
  mutationRole,
  type Policy,
  readBinding,
  readPolicy,
} from '#shared/admission/model/policies.ts'
import { readWebhooks, type Webhook } from '#shared/admission/model/webhooks.ts'
import { compareUtf8 } from '#shared/apiserver/go/index.ts'
import { getOrCreate, once } from '#shared/async/index.ts'
import type { CompiledExpression } from '#shared/cel/index.ts'
import { type DeclaredVariables, PolicyCompiler } from '#shared/cel/kubernetes/index.ts'
import { fieldsOf, type KubeObject, stringOf } from '#shared/kube/index.ts'

export interface PolicyExpressions {
  readonly variables: DeclaredVariables
  readonly matchConditions: readonly CompiledExpression[]
  readonly validations: readonly CompiledExpression[]
  /** Null for a validation without a `messageExpression`. */
  readonly messageExpressions: readonly (CompiledExpression | null)[]
  readonly auditAnnotations: readonly CompiledExpression[]
  readonly mutations: readonly CompiledExpression[]
}

export interface CompiledPolicy {
  readonly policy: Policy
  /** Compiles on first call. */
  readonly expressions: () => PolicyExpressions
}

export interface CompiledWebhook {
  readonly webhook: Webhook
  readonly matchConditions: () => readonly CompiledExpression[]
}

const maxCacheEntries = 12_000

/**
 * Caches parsed and compiled policies, bindings and webhooks across traces. Entries are keyed by UID and
 * resource version, or by object identity if those are missing.
 */
export class PolicyCache {
  readonly #policies = new ObjectCache<CompiledPolicy>()
  readonly #sortedPolicies = new WeakMap<
    readonly KubeObject[],
    { readonly minor: number; readonly policies: readonly CompiledPolicy[] }
  >()
  readonly #groupedBindings = new WeakMap<readonly KubeObject[], ReadonlyMap<string, readonly Binding[]>>()
  readonly #bindings = new ObjectCache<Binding>()
  readonly #webhooks = new ObjectCache<readonly CompiledWebhook[]>()
  /** Keyed by Kubernetes minor version and expression, because many webhooks share match conditions. */
  readonly #conditions = new LRUCache<string, CompiledExpression>({ max: maxCacheEntries })
  readonly #compilers = new Map<number, PolicyCompiler>()

  policy(object: KubeObject, minor: number): CompiledPolicy {
    return this.#policies.get(object, minor, () => {
      const policy = readPolicy(object)
      return { policy, expressions: once(() => compilePolicy(policy, minor)) }
    })
  }

  /** Returns policies in evaluation order, which is by name. */
  policies(objects: readonly KubeObject[], minor: number): readonly CompiledPolicy[] {
    const cached = this.#sortedPolicies.get(objects)
    if (cached !== undefined && cached.minor === minor) return cached.policies
    const policies = objects
      .map(object => this.policy(object, minor))
      .sort((a, b) => compareUtf8(a.policy.name, b.policy.name))
    this.#sortedPolicies.set(objects, { minor, policies })
    return policies
  }

  /** Groups bindings by policy name. Each group is sorted by binding name. */
  bindings(objects: readonly KubeObject[]): ReadonlyMap<string, readonly Binding[]> {
    return getOrCreate(this.#groupedBindings, objects, () => {
      const bindings = objects
        .map(object => this.#bindings.get(object, 0, () => readBinding(object)))
        .sort((a, b) => compareUtf8(a.name, b.name))
      return Map.groupBy(bindings, ({ policyName }) => policyName)
    })
  }

  webhooks(object: KubeObject, minor: number): readonly CompiledWebhook[] {
    return this.#webhooks.get(object, minor, () =>
      readWebhooks(object).map(webhook => ({
        webhook,
        matchConditions: once(() =>
          webhook.matchConditions.map(item => this.#compileCondition(item.expression, minor)),
        ),
      })),
    )
  }

  #compileCondition(expression: string, minor: number): CompiledExpression {
    return getOrCreate(this.#conditions, `${minor} ${expression}`, () =>
      getOrCreate(this.#compilers, minor, () => new PolicyCompiler({ minor, hasParams: false })).compile(
        'webhookMatchCondition',
        expression,
      ),
    )
  }
}

class ObjectCache<Value extends object> {
  readonly #byResourceVersion = new LRUCache<string, Value>({ max: maxCacheEntries })
  /** Fast path for audits, which look up every policy once per audited object. */
  readonly #byObject = new WeakMap<KubeObject, { readonly minor: number; readonly value: Value }>()

  get(object: KubeObject, minor: number, create: () => Value): Value {
    const cached = this.#byObject.get(object)
    if (cached !== undefined && cached.minor === minor) return cached.value
    const key = resourceVersionKey(object)
    const value = key === null ? create() : getOrCreate(this.#byResourceVersion, `${minor} ${key}`, create)
    this.#byObject.set(object, { minor, value })
    return value
  }
}

function resourceVersionKey(object: KubeObject): string | null {
  const metadata = fieldsOf(object.metadata)
  const [uid, version] = [stringOf(metadata.uid), stringOf(metadata.resourceVersion)]
  return uid === '' || version === '' ? null : `${stringOf(object.kind)} ${uid} ${version}`
}

function compilePolicy(policy: Policy, minor: number): PolicyExpressions {
  const compiler = new PolicyCompiler({ minor, hasParams: policy.paramKind !== null })
  for (const { name, expression } of policy.variables) compiler.addVariable(name, expression)
  return {
    variables: compiler.variables,
    matchConditions: policy.matchConditions.map(item =>
      compiler.compile('policyMatchCondition', item.expression),
    ),
    validations: policy.validations.map(item => compiler.compile('validation', item.expression)),
    messageExpressions: policy.validations.map(({ messageExpression }) =>
      messageExpression === '' ? null : compiler.compile('messageExpression', messageExpression),
    ),
    auditAnnotations: policy.auditAnnotations.map(item =>
      compiler.compile('auditAnnotation', item.valueExpression),
    ),
    mutations: policy.mutations.map(({ patchType, expression }) =>
      compiler.compile(mutationRole(patchType), expression),
    ),
  }
}
