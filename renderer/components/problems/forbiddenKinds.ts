import { useStableValue } from '#renderer/platform/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { useProblems } from './ProblemWatchers.tsx'

export const policyKindNames: readonly string[] = ['ValidatingAdmissionPolicy']
export const webhookKindNames: readonly string[] = [
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
]

/** The kinds that the problem checks were forbidden to list. This takes no request of its own. */
export function useForbiddenKinds(context: ContextId): readonly string[] {
  const unreadable = useProblems(context)?.unreadable ?? []
  const kinds = unreadable.flatMap(({ kind, error }) => (error.kind === 'denied' ? kind : []))
  return useStableValue(kinds.join(), kinds)
}

/** Whether the user is forbidden to read some of the admission configuration. */
export function useIsAdmissionHidden(context: ContextId): boolean {
  const forbidden = useForbiddenKinds(context)
  return [...policyKindNames, ...webhookKindNames].some(kind => forbidden.includes(kind))
}
