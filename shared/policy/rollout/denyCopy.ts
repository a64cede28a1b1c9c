/**
 * Bindings, constraints and ValidatingPolicies have one action for all their namespaces. To deny in only some,
 * the original stays as it is, and one copy with an additional namespace requirement denies.
 */

import { at, fieldsOf, isEqual, type KubeObject, listAt, stringsOf } from '#shared/kube/index.ts'
import { hashText } from '#shared/text/index.ts'
import { copyOfAnnotation, getOriginalName } from '../audit/copies.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import { addItem, nameLabel, selectsNamespace, setField, toChanges } from './objects.ts'
import type { Action, Changes } from './types.ts'

/** How one kind of object states its action and its scope. */
export interface ActionFields {
  /** The path of the object that has `namespaceSelector`. */
  readonly matchPath: readonly string[]
  isDenying(object: KubeObject): boolean
  withAction(object: KubeObject, action: Action): KubeObject
  /** A namespace selector does not skip cluster-scoped objects, so a copy must exclude all but Namespaces. */
  withoutClusterScope(object: KubeObject): KubeObject
}

/** Gatekeeper rejects longer names. */
const maxNameLength = 63
const hashLength = 6

export function toCopyName(name: string): string {
  if (name.length <= maxNameLength) return name
  const prefix = name.slice(0, maxNameLength - hashLength - 1).replace(/[.-]+$/, '')
  return `${prefix}-${hashText(name).slice(0, hashLength)}`
}

/** Ignores the defaults that the API server adds to a binding. */
export function isSameSpec(first: KubeObject, second: KubeObject): boolean {
  const normalize = (object: KubeObject): unknown => {
    const entries = Object.entries(fieldsOf(at(object, 'spec', 'matchResources')))
    const explicit = entries.filter(([, value]) => value !== 'Equivalent' && !isEqual(value, {}))
    return { ...fieldsOf(object.spec), matchResources: Object.fromEntries(explicit) }
  }
  return isEqual(normalize(first), normalize(second))
}

/** @param outdated the changes that would bring the copies up to date */
export function describeRebuiltCopies(outdated: Changes, changes: Changes): readonly string[] {
  return outdated
    .filter(({ before }) => changes.some(change => isEqual(change.before, before)))
    .map(
      ({ before }) =>
        `The copy ${before?.metadata.name} differs from its original, which replaces it. Requests that only the outdated copy denies will be allowed.`,
    )
}

export function createCopy({ apiVersion, kind, metadata, spec }: KubeObject, name: string): KubeObject {
  return { apiVersion, kind, metadata: { name, annotations: { [copyOfAnnotation]: metadata.name } }, spec }
}

/** An original object with its Deny copy, if it has one. */
export class ActionPair {
  readonly original: KubeObject
  readonly copy: KubeObject | null
  readonly copyName: string
  /** The namespaces that the copy denies in. */
  readonly denied: readonly string[]
  readonly #fields: ActionFields
  readonly #selectorPath: readonly string[]

  constructor(original: KubeObject, siblings: readonly KubeObject[], fields: ActionFields) {
    const { name } = original.metadata
    const fullName = `${name}-enforced`
    // Earlier releases did not shorten the name.
    const names = [fullName, toCopyName(fullName)]
    this.original = original
    this.copy =
      siblings.find(item => names.includes(item.metadata.name) && getOriginalName(item) === name) ?? null
    this.copyName = this.copy?.metadata.name ?? toCopyName(fullName)
    this.#fields = fields
    this.#selectorPath = [...fields.matchPath, 'namespaceSelector', 'matchExpressions']
    const requirement = listAt(this.copy, ...this.#selectorPath).findLast(
      item => at(item, 'key') === nameLabel && at(item, 'operator') === 'In',
    )
    this.denied = stringsOf(at(requirement, 'values'))
  }

  selects(namespace: CatalogNamespace, object: KubeObject = this.original): boolean {
    return selectsNamespace(at(object, ...this.#fields.matchPath, 'namespaceSelector'), namespace)
  }

  denies(namespace: CatalogNamespace): boolean {
    const isDenying = (item: KubeObject | null): boolean =>
      item !== null && this.#fields.isDenying(item) && this.selects(namespace, item)
    return this.selects(namespace) && [this.original, this.copy].some(isDenying)
  }

  /** Brings the copy up to date. */
  refresh(): Changes {
    return this.update(this.original)
  }

  /** Deletes the copy last, so that no namespace is unenforced in between. */
  setAction(action: Action): Changes {
    const changed = this.#fields.withAction(this.original, action)
    return [...toChanges(this.original, changed), ...toChanges(this.copy, null)]
  }

  denyIn(namespaces: readonly string[]): Changes {
    if (namespaces.length === 0 || this.#fields.isDenying(this.original)) return this.refresh()
    return toChanges(this.copy, this.#buildCopy(this.original, [...this.denied, ...namespaces]))
  }

  /** Replaces the original, and updates the copy to match it. */
  update(original: KubeObject): Changes {
    const copy = this.copy && this.#buildCopy(original, this.denied)
    return [...toChanges(this.original, original), ...toChanges(this.copy, copy)]
  }

  #buildCopy(original: KubeObject, namespaces: readonly string[]): KubeObject {
    const base = this.copy ?? createCopy(original, this.copyName)
    const copy = this.#fields.withAction({ ...base, spec: original.spec }, 'Deny')
    const requirement = { key: nameLabel, operator: 'In', values: [...new Set(namespaces)].sort() }
    const built = this.#fields.withoutClusterScope(addItem(copy, this.#selectorPath, requirement))
    return this.copy !== null && isSameSpec(this.copy, built) ? this.copy : built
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
