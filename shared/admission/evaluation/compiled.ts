import { LRUCache } from 'lru-cache'
import { type Binding, type Policy, readBinding, readPolicy } from '#shared/admission/model/policies.ts'
import { byteOrder, readWebhooks, type Webhook } from '#shared/admission/model/webhooks.ts'
import { once } from '#shared/async/index.ts'
import type { Compiled } from '#shared/cel/index.ts'
import { type DeclaredVariables, PolicyCompiler } from '#shared/cel/kubernetes/index.ts'
import { fieldsOf, type KubeObject, stringOf } from '#shared/kube/index.ts'

export interface PolicyExpressions {
  readonly variables: DeclaredVariables
  readonly matchConditions: readonly Compiled[]
  readonly validations: readonly Compiled[]
  /** Null for a validation without a `messageExpression`. */
  readonly messages: readonly (Compiled | null)[]
  readonly auditAnnotations: readonly Compiled[]
  readonly mutations: readonly Compiled[]
}

export interface CompiledPolicy {
  readonly policy: Policy
  /** Compiles on first call. */
  readonly expressions: () => PolicyExpressions
}

export interface CompiledWebhook {
  readonly webhook: Webhook
  readonly matchConditions: () => readonly Compiled[]
}

const kept = 12_000

/**
 * Caches parsed and compiled policies, bindings and webhooks across traces. Entries are keyed by UID and
 * resource version, or by object identity if those are missing.
 */
export class CompiledPolicies {
  readonly #policies = new Kept<CompiledPolicy>()
  readonly #sorted = new WeakMap<
    readonly KubeObject[],
    { readonly minor: number; readonly policies: readonly CompiledPolicy[] }
  >()
  readonly #grouped = new WeakMap<readonly KubeObject[], ReadonlyMap<string, readonly Binding[]>>()
  readonly #bindings = new Kept<Binding>()
  readonly #webhooks = new Kept<readonly CompiledWebhook[]>()
  /** Keyed by minor version and source, because many webhooks use identical match conditions. */
  readonly #conditions = new LRUCache<string, Compiled>({ max: kept })
  readonly #compilers = new Map<number, PolicyCompiler>()

  policy(object: KubeObject, minor: number): CompiledPolicy {
    return this.#policies.get(object, minor, () => {
      const policy = readPolicy(object)
      return { policy, expressions: once(() => compilePolicy(policy, minor)) }
    })
  }

  /** Returns policies in evaluation order, which is by name. */
  policies(objects: readonly KubeObject[], minor: number): readonly CompiledPolicy[] {
    const known = this.#sorted.get(objects)
    if (known !== undefined && known.minor === minor) return known.policies
    const policies = objects
      .map(object => this.policy(object, minor))
      .sort((one, other) => byteOrder(one.policy.name, other.policy.name))
    this.#sorted.set(objects, { minor, policies })
    return policies
  }

  /** Groups bindings by policy name. Each group is sorted by binding name. */
  bindings(objects: readonly KubeObject[]): ReadonlyMap<string, readonly Binding[]> {
    const known = this.#grouped.get(objects)
    if (known !== undefined) return known
    const bindings = objects
      .map(object => this.#bindings.get(object, 0, () => readBinding(object)))
      .sort((one, other) => byteOrder(one.name, other.name))
    const grouped = Map.groupBy(bindings, ({ policyName }) => policyName)
    this.#grouped.set(objects, grouped)
    return grouped
  }

  webhooks(object: KubeObject, minor: number): readonly CompiledWebhook[] {
    return this.#webhooks.get(object, minor, () =>
      readWebhooks(object).map(webhook => ({
        webhook,
        matchConditions: once(() =>
          webhook.matchConditions.map(each => this.#condition(each.expression, minor)),
        ),
      })),
    )
  }

  #condition(expression: string, minor: number): Compiled {
    return from(this.#conditions, `${minor} ${expression}`, () =>
      from(this.#compilers, minor, () => new PolicyCompiler({ minor, hasParams: false })).compile(
        'webhookMatchCondition',
        expression,
      ),
    )
  }
}

class Kept<Made extends object> {
  readonly #byVersion = new LRUCache<string, Made>({ max: kept })
  /** Fast path for audits, which look up every policy once per audited object. */
  readonly #byObject = new WeakMap<KubeObject, { readonly minor: number; readonly made: Made }>()

  get(object: KubeObject, minor: number, make: () => Made): Made {
    const last = this.#byObject.get(object)
    if (last !== undefined && last.minor === minor) return last.made
    const key = versionKey(object)
    const made = key === null ? make() : from(this.#byVersion, `${minor} ${key}`, make)
    this.#byObject.set(object, { minor, made })
    return made
  }
}

function from<Key extends string | number, Made extends object>(
  known: Map<Key, Made> | LRUCache<Key, Made>,
  key: Key,
  make: () => Made,
): Made {
  const found = known.get(key)
  if (found !== undefined) return found
  const made = make()
  known.set(key, made)
  return made
}

function versionKey(object: KubeObject): string | null {
  const metadata = fieldsOf(object.metadata)
  const [uid, version] = [stringOf(metadata.uid), stringOf(metadata.resourceVersion)]
  return uid === '' || version === '' ? null : `${stringOf(object.kind)} ${uid} ${version}`
}

function compilePolicy(policy: Policy, minor: number): PolicyExpressions {
  const compiler = new PolicyCompiler({ minor, hasParams: policy.paramKind !== null })
  for (const { name, expression } of policy.variables) compiler.addVariable(name, expression)
  return {
    variables: compiler.variables,
    matchConditions: policy.matchConditions.map(each =>
      compiler.compile('policyMatchCondition', each.expression),
    ),
    validations: policy.validations.map(each => compiler.compile('validation', each.expression)),
    messages: policy.validations.map(({ messageExpression }) =>
      messageExpression === '' ? null : compiler.compile('messageExpression', messageExpression),
    ),
    auditAnnotations: policy.auditAnnotations.map(each =>
      compiler.compile('auditAnnotation', each.valueExpression),
    ),
    mutations: policy.mutations.map(({ patchType, expression }) =>
      compiler.compile(patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration', expression),
    ),
  }
}
