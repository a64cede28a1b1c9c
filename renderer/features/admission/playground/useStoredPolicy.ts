import { useMemo } from 'react'
import { useStream } from '#renderer/platform/live/index.ts'
import type { PlaygroundParams } from '#renderer/routing/index.ts'
import { printYaml, withoutServerFields } from '#shared/diff/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

export interface StoredPolicy {
  /** The policy's YAML, or null until it has loaded. */
  readonly text: string | null
  readonly problem: string | null
}

/** Loads the policy imported into the Playground, unless the user has entered other text. */
export function useStoredPolicy(context: ContextId, { type, text, from }: PlaygroundParams): StoredPolicy {
  const shouldLoad = type === 'policy' && text === '' && from !== ''
  const inventory = useStream('admission.policies', shouldLoad ? { context } : null).value
  const ref: ObjectRef | null = inventory?.policies.find(({ id }) => id === from)?.ref ?? null
  const { value, error } = useStream('objects.watch', !shouldLoad || ref === null ? null : { context, ref })
  const object = value?.object ?? null
  const yaml = useMemo(() => (object === null ? null : printYaml(withoutServerFields(object))), [object])
  if (!shouldLoad) return { text: null, problem: null }
  if (error !== null) return { text: yaml, problem: error.message }
  if (value?.status.phase === 'failed') return { text: null, problem: value.status.error.message }
  const isMissing =
    inventory !== null && ref === null && inventory.sources.every(({ state }) => state !== 'loading')
  return { text: yaml, problem: isMissing ? `Policy ${from.replace(/^\w+\//, '')} not found.` : null }
}
