import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import type { KeySummary, Operation } from '#shared/ipc/index.ts'
import type { ValueBytes } from './keyBytes.ts'

export type KeyChanges = Extract<Operation, { readonly type: 'keys' }>['set']

/** A data key of a ConfigMap or Secret, as a row in the editor. */
export interface KeyRow {
  readonly key: string
  readonly bytes: number
  readonly state: 'unchanged' | 'changed' | 'added' | 'removed'
  readonly format: KeySummary['format'] | null
}

/** Merges the existing keys with the pending changes, sorted by key. */
export function buildKeyRows(existing: readonly KeySummary[], changes: KeyChanges): readonly KeyRow[] {
  const byKey = new Map(existing.map(entry => [entry.key, entry]))
  return [...new Set([...byKey.keys(), ...Object.keys(changes)])].sort().map(key => {
    const before = byKey.get(key)
    const isChanged = Object.hasOwn(changes, key)
    const after = isChanged ? changes[key] : null
    const state = !isChanged
      ? 'unchanged'
      : after == null
        ? 'removed'
        : before === undefined
          ? 'added'
          : 'changed'
    return {
      key,
      state,
      bytes: after?.length ?? before?.bytes ?? 0,
      format: isChanged ? null : (before?.format ?? null),
    }
  })
}

/** Records a new value for a key. Null removes the key. */
export function withChange(changes: KeyChanges, key: string, bytes: ValueBytes | null): KeyChanges {
  return { ...changes, [key]: bytes }
}

/** Moves a value to a new key. If the old key exists on the server, it is marked for removal. */
export function renameKey(
  changes: KeyChanges,
  {
    from,
    to,
    bytes,
    existsOnServer,
  }: { from: string; to: string; bytes: ValueBytes; existsOnServer: boolean },
): KeyChanges {
  const rest = existsOnServer ? withChange(changes, from, null) : omitKeys(changes, from)
  return withChange(rest, to, bytes)
}
