import { LRUCache } from 'lru-cache'
import type { Policy } from '#shared/admission/model/policies.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { PolicyCompiler } from '#shared/cel/kubernetes/index.ts'
import { conditionsHold } from './called.ts'
import {
  type CompiledExpressions,
  compile,
  type Expressions,
  type ExpressionTexts,
  textsOfPolicy,
  textsOfWebhook,
} from './expressions.ts'
import type { Probe } from './probedRequest.ts'

const kept = 20_000

/** Caches compiled policies and webhooks, which change much less often than the rest of the cluster. */
export class ExpressionCache implements Expressions {
  readonly #known = new LRUCache<string, CompiledExpressions>({ max: kept })
  readonly #compilers = new Map<string, PolicyCompiler>()
  readonly #held = new LRUCache<string, boolean>({ max: kept })

  ofPolicy(policy: Policy, minor: number): CompiledExpressions {
    return this.ofTexts(textsOfPolicy(policy), minor)
  }

  ofWebhook(webhook: Webhook, minor: number): CompiledExpressions {
    return this.ofTexts(textsOfWebhook(webhook), minor)
  }

  ofTexts({ texts, hasParams }: ExpressionTexts, minor: number): CompiledExpressions {
    const key = JSON.stringify([minor, hasParams, texts])
    const known = this.#known.get(key)
    if (known !== undefined) return known
    const compiled = compile(texts, this.#compilerFor({ texts, hasParams }, minor))
    this.#known.set(key, compiled)
    return compiled
  }

  holds(webhook: Webhook, probe: Probe, minor: number): boolean {
    const texts = textsOfWebhook(webhook)
    const key = JSON.stringify([probe, texts, minor])
    const known = this.#held.get(key)
    if (known !== undefined) return known
    const holds = conditionsHold(this.ofTexts(texts, minor), probe)
    this.#held.set(key, holds)
    return holds
  }

  // Creating a CEL environment is expensive, so expressions without variables share a compiler.
  #compilerFor({ texts, hasParams }: ExpressionTexts, minor: number): PolicyCompiler {
    const options = { minor, hasParams }
    if (texts.some(({ name }) => name !== undefined)) return new PolicyCompiler(options)
    const key = `${minor}/${hasParams}`
    const known = this.#compilers.get(key) ?? new PolicyCompiler(options)
    this.#compilers.set(key, known)
    return known
  }
}
