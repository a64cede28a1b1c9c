import { elementKey, type FieldPath, isMapping, type PathElement, parseElement } from '#shared/kube/index.ts'

interface Node {
  readonly element: PathElement
  /** Whether the path to this node is in the set. */
  readonly isMember: boolean
  readonly children: FieldSet
}

/**
 * An immutable set of field paths, as in `fieldsV1`. Membership of a path is independent of its ancestors and
 * descendants.
 */
export class FieldSet {
  readonly nodes: ReadonlyMap<string, Node>

  constructor(nodes: ReadonlyMap<string, Node> = new Map()) {
    this.nodes = nodes
  }

  get isEmpty(): boolean {
    return this.nodes.size === 0
  }

  child(element: PathElement): Node | undefined {
    return this.nodes.get(elementKey(element))
  }

  has([element, ...rest]: FieldPath): boolean {
    const node = element === undefined ? undefined : this.child(element)
    return node !== undefined && (rest.length === 0 ? node.isMember : node.children.has(rest))
  }

  union(other: FieldSet): FieldSet {
    if (other.isEmpty) return this
    const nodes = new Map(this.nodes)
    for (const [key, node] of other.nodes) {
      const existing = nodes.get(key)
      nodes.set(
        key,
        existing === undefined
          ? node
          : {
              ...node,
              isMember: node.isMember || existing.isMember,
              children: existing.children.union(node.children),
            },
      )
    }
    return new FieldSet(nodes)
  }

  intersection(other: FieldSet): FieldSet {
    return this.#combine(
      other,
      (left, right) => left && right,
      (children, right) => children.intersection(right),
    )
  }

  difference(other: FieldSet): FieldSet {
    return this.#combine(
      other,
      (left, right) => left && !right,
      (children, right) => children.difference(right),
    )
  }

  /** Removes the other set's paths and all their descendants. */
  recursiveDifference(other: FieldSet): FieldSet {
    const nodes = new Map<string, Node>()
    for (const [key, node] of this.nodes) {
      const otherNode = other.nodes.get(key)
      if (otherNode?.isMember === true) continue
      addIfNotEmpty(
        nodes,
        key,
        otherNode === undefined
          ? node
          : { ...node, children: node.children.recursiveDifference(otherNode.children) },
      )
    }
    return new FieldSet(nodes)
  }

  /** Returns all members, parents first. */
  paths(): readonly FieldPath[] {
    const paths: FieldPath[] = []
    collectPaths(this, [], paths)
    return paths
  }

  #combine(
    other: FieldSet,
    isMember: (left: boolean, right: boolean) => boolean,
    combineChildren: (left: FieldSet, right: FieldSet) => FieldSet,
  ): FieldSet {
    const nodes = new Map<string, Node>()
    for (const [key, node] of this.nodes) {
      const right = other.nodes.get(key)
      addIfNotEmpty(nodes, key, {
        element: node.element,
        isMember: isMember(node.isMember, right?.isMember ?? false),
        children: combineChildren(node.children, right?.children ?? emptySet),
      })
    }
    return new FieldSet(nodes)
  }
}

const emptySet = new FieldSet()

function addIfNotEmpty(nodes: Map<string, Node>, key: string, node: Node): void {
  if (node.isMember || !node.children.isEmpty) nodes.set(key, node)
}

function collectPaths(set: FieldSet, path: FieldPath, paths: FieldPath[]): void {
  for (const { element, isMember, children } of set.nodes.values()) {
    const childPath = [...path, element]
    if (isMember) paths.push(childPath)
    collectPaths(children, childPath, paths)
  }
}

export class FieldSetBuilder {
  readonly #nodes = new Map<string, { element: PathElement; isMember: boolean; children: FieldSetBuilder }>()

  add([element, ...rest]: FieldPath): void {
    if (element === undefined) return
    const node = this.child(element)
    if (rest.length === 0) node.isMember = true
    else node.children.add(rest)
  }

  /** Returns the child node, creating it if needed. */
  child(element: PathElement): { isMember: boolean; readonly children: FieldSetBuilder } {
    const key = elementKey(element)
    const existing = this.#nodes.get(key)
    if (existing !== undefined) return existing
    const node = { element, isMember: false, children: new FieldSetBuilder() }
    this.#nodes.set(key, node)
    return node
  }

  build(): FieldSet {
    const nodes = new Map<string, Node>()
    for (const [key, { element, isMember, children }] of this.#nodes)
      addIfNotEmpty(nodes, key, { element, isMember, children: children.build() })
    return new FieldSet(nodes)
  }
}

export function fieldSetFromPaths(paths: readonly FieldPath[]): FieldSet {
  const builder = new FieldSetBuilder()
  for (const path of paths) builder.add(path)
  return builder.build()
}

/** Parses `fieldsV1`, ignoring malformed keys. */
export function parseFieldSet(fields: unknown): FieldSet {
  const nodes = new Map<string, Node>()
  if (!isMapping(fields)) return emptySet
  for (const [name, childFields] of Object.entries(fields)) {
    const element = parseElement(name)
    if (element === null || !isMapping(childFields)) continue
    const names = Object.keys(childFields)
    addIfNotEmpty(nodes, elementKey(element), {
      element,
      isMember: names.length === 0 || names.includes('.'),
      children: parseFieldSet(childFields),
    })
  }
  return new FieldSet(nodes)
}

/** Serializes to `fieldsV1`, with keys in the API server's order. */
export function serializeFieldSet(set: FieldSet): Readonly<Record<string, unknown>> {
  const fields = [...set.nodes.values()].map(
    ({ element, isMember, children }): readonly [string, unknown] => {
      const childFields = serializeFieldSet(children)
      return [
        serializeElement(element),
        isMember && !children.isEmpty ? { '.': {}, ...childFields } : childFields,
      ]
    },
  )
  return Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)))
}

function serializeElement(element: PathElement): string {
  const isKey = typeof element === 'object' && 'key' in element
  return isKey ? `k:${JSON.stringify(Object.fromEntries(element.key))}` : elementKey(element)
}
