/**
 * A constraint can exclude a namespace or a label, but not a label in one namespace. To exempt a workload, it
 * therefore excludes the namespace, and one copy for that namespace excludes the workload's labels.
 */
import { matchesGlob } from '#shared/admission/engines/gatekeeper/match.ts'
import { at, isEqual, type KubeObject, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { getOriginalName } from '../audit/copies.ts'
import { type ActionFields, createCopy, isSameSpec, toCopyName } from './denyCopy.ts'
import { matchOf, matchPath } from './gatekeeperFields.ts'
import { addItem, setField, toChanges } from './objects.ts'
import type { Action, Changes } from './types.ts'

const selectorPath = [...matchPath, 'labelSelector', 'matchExpressions']
export const excludedPath: readonly string[] = [...matchPath, 'excludedNamespaces']
/** Tells the exempt labels, as `KEY=VALUE,…`, from the requirements that were copied from the original. */
const labelsPath = ['metadata', 'annotations', 'gatehouse/exempt-labels']

export class NamespaceCopies {
  readonly byNamespace: ReadonlyMap<string, KubeObject>
  readonly #original: KubeObject
  readonly #fields: ActionFields

  constructor(original: KubeObject, siblings: readonly KubeObject[], fields: ActionFields) {
    const { name } = original.metadata
    this.#original = original
    this.#fields = fields
    this.byNamespace = new Map(
      siblings
        .filter(item => getOriginalName(item) === name)
        .map(copy => [stringsOf(matchOf(copy).namespaces)[0] ?? '', copy] as const)
        .filter(([namespace, copy]) => copy.metadata.name === toCopyName(`${name}-in-${namespace}`)),
    )
  }

  /** Brings every copy up to date. A copy without a new action keeps denying, or else follows the original. */
  refresh(getAction: (namespace: string) => Action | null = () => null): Changes {
    return [...this.byNamespace].flatMap(([namespace, copy]) => {
      const rebuilt = this.build(namespace, getAction(namespace), [])
      // The exclusions of other namespaces have no effect in a copy.
      const isCurrent = rebuilt !== null && isSameSpec(this.#normalize(copy), this.#normalize(rebuilt))
      return isCurrent ? [] : toChanges(copy, rebuilt)
    })
  }

  /** Builds the copy from the original. Returns null if the original does not apply in the namespace. */
  build(namespace: string, action: Action | null, addedLabels: readonly string[]): KubeObject | null {
    const original = this.#original
    const existing = this.byNamespace.get(namespace)
    const included = stringsOf(matchOf(original).namespaces)
    const excluded = stringsOf(at(original, ...excludedPath)).filter(item => !existing || item !== namespace)
    const isListed = (list: readonly string[]): boolean => list.some(item => matchesGlob(item, namespace))
    if (isListed(excluded) || (included.length > 0 && !isListed(included))) return null
    const labels = [...new Set([...(existing ? this.#readLabels(existing) : []), ...addedLabels])]
    const base = existing ?? createCopy(original, toCopyName(`${original.metadata.name}-in-${namespace}`))
    let copy = setField({ ...base, spec: original.spec }, [...matchPath, 'namespaces'], [namespace])
    copy = setField(setField(copy, excludedPath, undefined), labelsPath, labels.join(','))
    for (const [key, value] of labels.map(label => label.split('=')))
      copy = addItem(copy, selectorPath, { key, operator: 'NotIn', values: [value] })
    const newAction = action ?? (existing && this.#fields.isDenying(existing) ? 'Deny' : null)
    return this.#fields.withoutClusterScope(
      newAction === null ? copy : this.#fields.withAction(copy, newAction),
    )
  }

  #normalize(copy: KubeObject): KubeObject {
    return setField(
      this.#fields.isDenying(copy) ? this.#fields.withAction(copy, 'Deny') : copy,
      excludedPath,
      undefined,
    )
  }

  /** Reads the selector, so that an exception that was removed there stays removed. Older copies have no annotation. */
  #readLabels(copy: KubeObject): readonly string[] {
    const recorded = at(copy, ...labelsPath)
    const copied = listAt(this.#original, ...selectorPath)
    return listAt(copy, ...selectorPath).flatMap(item => {
      const values = stringsOf(at(item, 'values'))
      const label = `${textAt(item, 'key')}=${values[0]}`
      const isExempt =
        typeof recorded === 'string'
          ? recorded.split(',').includes(label)
          : !copied.some(other => isEqual(other, item))
      return isExempt && values.length === 1 && textAt(item, 'operator') === 'NotIn' ? label : []
    })
  }
}
