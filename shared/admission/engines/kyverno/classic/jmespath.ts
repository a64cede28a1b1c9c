/** JMESPath with the behavior of Kyverno's fork. Source: kyverno/go-jmespath, interpreter.go. */
import { compile, type JSONValue, TreeInterpreter } from '@jmespath-community/jmespath'
import { LRUCache } from 'lru-cache'
import { isMapping } from '#shared/kube/index.ts'
import { attempt, RuleError, Undetermined } from './budget.ts'
import { callFunction, type FunctionHost } from './functions.ts'

type Node = ReturnType<typeof compile>
type Visited = ReturnType<typeof TreeInterpreter.visit>

export interface SearchHost extends FunctionHost {
  /** Called for each field that the expression reads, including missing ones. */
  readonly onRead?: ((parent: object, key: string) => void) | undefined
}

const maxExpressionLength = 100_000
const compiled = new LRUCache<string, Node>({
  max: 5000,
  maxSize: 2_000_000,
  sizeCalculation: (_, source) => source.length + 1,
  memoMethod: parse,
})

function parse(source: string): Node {
  // In the fork's raw strings, a backslash escapes only a quote. JSON literals mean the same in both parsers.
  const converted = source.replace(
    /"(?:\\.|[^"\\])*"|`(?:\\.|[^`\\])*`|'((?:\\'|[^'])*)'/gs,
    (token, raw?: string) =>
      raw === undefined
        ? token
        : `\`${JSON.stringify(raw.replaceAll("\\'", "'")).replaceAll('`', '\\u0060')}\``,
  )
  return compile(converted)
}

/** The library's syntax that the fork lacks. */
const extensions = new Set(['Arithmetic', 'Binding', 'LetExpression', 'Root', 'Ternary', 'Unary', 'Variable'])
const literal = (value: unknown): Node => ({ type: 'Literal', value: value as JSONValue })

/** The library exports only an instance of its interpreter. */
const LibraryInterpreter = TreeInterpreter.constructor as new () => typeof TreeInterpreter

class Interpreter extends LibraryInterpreter {
  #host!: SearchHost
  /** The key that made the latest result null. The fork reports it as an error, which most operators ignore. */
  #missingKey: string | null = null

  run(node: Node, data: unknown, host: SearchHost): unknown {
    this.#host = host
    const result = this.visit(node, data as JSONValue)
    if (this.#missingKey !== null) throw new RuleError(`Unknown key "${this.#missingKey}" in path`)
    return result
  }

  override visit(node: Node, value: JSONValue | Node): Visited {
    this.#host.budget.spend()
    this.#missingKey = null
    if (node.type === 'Field') return this.#readField(value, node.name)
    if (node.type === 'Subexpression' || node.type === 'IndexExpression') {
      const left = this.visit(node.left, value)
      return this.#missingKey === null ? this.visit(node.right, left) : null
    }
    if (node.type === 'AndExpression') {
      const left = this.visit(node.left, value)
      return super.visit({ ...node, left: literal(left) }, value)
    }
    const result = this.#visitOperator(node, value)
    this.#missingKey = null
    return result
  }

  #readField(parent: unknown, key: string): Visited {
    if (!isMapping(parent)) return null
    this.#host.onRead?.(parent, key)
    const value = Object.hasOwn(parent, key) ? parent[key] : undefined
    if (value === undefined) this.#missingKey = key
    return (value ?? null) as JSONValue
  }

  #visitOperator(node: Node, value: JSONValue | Node): Visited {
    const { budget } = this.#host
    const measure = (child: Node): Visited => {
      const result = this.visit(child, value)
      budget.spendValue(result)
      return result
    }
    const ignoreErrors = (child: Node): unknown => {
      const result = attempt(() => this.visit(child, value))
      return result instanceof RuleError ? null : result
    }
    switch (node.type) {
      case 'Function': {
        const args = node.children.map(measure)
        const callLibrary = (): unknown => this.runtime.callFunction(node.name, args)
        return callFunction(node.name, args, this.#host, callLibrary) as JSONValue
      }
      case 'Comparator':
        return super.visit(
          { ...node, left: literal(measure(node.left)), right: literal(measure(node.right)) },
          value,
        )
      case 'FilterProjection':
        return super.visit({ ...node, left: literal(ignoreErrors(node.left)) }, value)
      case 'Flatten': {
        const list = ignoreErrors(node.child)
        if (!Array.isArray(list)) return null
        for (const item of list) budget.spend(Array.isArray(item) ? item.length : 1)
        return list.flat()
      }
      case 'ValueProjection': {
        const mapping = ignoreErrors(node.left)
        if (!isMapping(mapping)) return null
        // The fork also projects one null for each value.
        const values = Object.values(mapping)
        const left = literal([...values.map(() => null), ...values])
        return super.visit({ type: 'Projection', left, right: node.right }, value)
      }
      case 'MultiSelectHash':
      case 'MultiSelectList':
        return value === null ? null : super.visit(node, value)
      case 'Slice':
        return Array.isArray(value) ? super.visit(node, value) : null
      default:
        if (extensions.has(node.type)) throw new SyntaxError()
        return super.visit(node, value)
    }
  }
}

const interpreter = new Interpreter()

export function search(source: string, data: unknown, host: SearchHost): unknown {
  if (source.length > maxExpressionLength)
    throw new Undetermined('A JMESPath expression is longer than 100,000 characters.')
  host.budget.spendText(source.length)
  try {
    return interpreter.run(compiled.memo(source), data, host)
  } catch (error) {
    if (error instanceof RuleError || error instanceof Undetermined) throw error
    // The libraries word their errors differently than Kyverno does, and may quote values of a Secret.
    throw new Undetermined('A JMESPath expression is invalid, or a function rejects its arguments.')
  }
}
