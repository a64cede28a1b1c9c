/**
 * Bindings, constraints and ValidatingPolicies have one action for all their namespaces. To deny in only some,
 * the original stays as it is, and one copy with an additional namespace requirement denies.
 */
import { at, type KubeObject, listAt, stringsOf } from '#shared/kube/index.ts'
import { copyOfAnnotation, getOriginalName } from '../audit/copies.ts'
import { addItem, nameLabel, setField, toChanges } from './objects.ts'
import type { Action, Changes } from './types.ts'

/** How one kind of object states its action and its scope. */
export interface ActionFields {
  /** The path of the object that has `namespaceSelector`. */
  readonly matchPath: readonly string[]
  isDenying(object: KubeObject): boolean
  withAction(object: KubeObject, action: Action): KubeObject
  /** A namespace selector does not skip cluster-scoped objects, so a copy must exclude them itself. */
  withoutClusterScope(object: KubeObject): KubeObject
}

export const toDenyCopyName = (name: string): string => `${name}-enforced`

export function createCopy({ apiVersion, kind, metadata, spec }: KubeObject, name: string): KubeObject {
  return { apiVersion, kind, metadata: { name, annotations: { [copyOfAnnotation]: metadata.name } }, spec }
}

/** An original object with its Deny copy, if it has one. */
export class ActionPair {
  readonly original: KubeObject
  readonly copy: KubeObject | null
  /** The namespaces that the copy denies in. */
  readonly denied: readonly string[]
  readonly #fields: ActionFields
  readonly #selectorPath: readonly string[]

  constructor(original: KubeObject, siblings: readonly KubeObject[], fields: ActionFields) {
    const { name } = original.metadata
    const copy = siblings.find(({ metadata }) => metadata.name === toDenyCopyName(name))
    this.original = original
    this.copy = copy !== undefined && getOriginalName(copy) === name ? copy : null
    this.#fields = fields
    this.#selectorPath = [...fields.matchPath, 'namespaceSelector', 'matchExpressions']
    const requirement = listAt(this.copy, ...this.#selectorPath).findLast(
      item => at(item, 'key') === nameLabel && at(item, 'operator') === 'In',
    )
    this.denied = stringsOf(at(requirement, 'values'))
  }

  /** Deletes the copy last, so that no namespace is unenforced in between. */
  setAction(action: Action): Changes {
    const changed = this.#fields.withAction(this.original, action)
    return [...toChanges(this.original, changed), ...toChanges(this.copy, null)]
  }

  denyIn(namespaces: readonly string[]): Changes {
    if (namespaces.length === 0 || this.#fields.isDenying(this.original)) return []
    return toChanges(this.copy, this.#buildCopy(this.original, [...this.denied, ...namespaces]))
  }

  /** Replaces the original, and updates the copy to match it. */
  update(original: KubeObject): Changes {
    const copy = this.copy && this.#buildCopy(original, this.denied)
    return [...toChanges(this.original, original), ...toChanges(this.copy, copy)]
  }

  #buildCopy(original: KubeObject, namespaces: readonly string[]): KubeObject {
    const base = this.copy ?? createCopy(original, toDenyCopyName(original.metadata.name))
    const copy = this.#fields.withAction({ ...base, spec: original.spec }, 'Deny')
    const requirement = { key: nameLabel, operator: 'In', values: [...new Set(namespaces)].sort() }
    return this.#fields.withoutClusterScope(addItem(copy, this.#selectorPath, requirement))
  }
}

const actionsPath = ['spec', 'validationActions']

/** For bindings and ValidatingPolicies. Kyverno's default action is Deny. */
export const validationActionFields: Pick<ActionFields, 'isDenying' | 'withAction'> = {
  isDenying: object => stringsOf(at(object, ...actionsPath) ?? ['Deny']).includes('Deny'),
  withAction: (object, action) => {
    const actions = listAt(object, ...actionsPath)
    const kept = actions.filter(item => item === 'Audit' || item === action)
    return setField(object, actionsPath, kept.includes(action) ? kept : [action, ...kept])
  },
}
