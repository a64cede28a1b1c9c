import { formatAddress, urlFor } from '#renderer/routing/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { kindInfoForResource } from '#shared/kinds/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { toLogRequest } from './LastLogLines.tsx'

export interface ProblemLink {
  readonly label: string
  readonly url: string
}

/** The codes of problems that a container's logs can explain. */
const logCodes: readonly string[] = ['crash', 'probe', 'memory']

export function getProblemLinks(context: ContextId, problem: ClusterProblem): readonly ProblemLink[] {
  const { id, finding, affected } = problem
  const affectedRef = affected.find(({ ref }) => ref !== null)?.ref
  return toLinks({
    Logs: getLogsUrl(context, problem),
    Finding: finding && urlFor.findings(context, finding),
    // The timeline knows only current problems.
    'What changed':
      !('when' in problem) && formatAddress({ view: 'timeline', context, since: '', problem: id }),
    Map: affectedRef && urlFor.object(context, affectedRef, 'tree'),
  })
}

/** Where to go from a problem that has no fix. */
export function getNextStep(context: ContextId, problem: ClusterProblem): ProblemLink | undefined {
  const { code, responsibleObject, affected, finding } = problem
  const { kind, group, namespace, name } = responsibleObject
  const isRelease = kind === 'HelmRelease' && !group && responsibleObject.ref === null
  const ref = [responsibleObject, ...affected].find(object => object.ref !== null)?.ref
  return toLinks({
    Logs: getLogsUrl(context, problem),
    'Show violations':
      'when' in problem && (code === 'policy' || code === 'podSecurity') && urlFor.audit(context),
    Open: isRelease ? urlFor.helm(context, namespace, name) : ref && urlFor.object(context, ref),
    'Show finding': finding && urlFor.findings(context, finding),
  })[0]
}

function toLinks(urls: Readonly<Record<string, string | false | null | undefined>>): readonly ProblemLink[] {
  return Object.entries(urls).flatMap(([label, url]) => (url ? { label, url } : []))
}

function getLogsUrl(
  context: ContextId,
  { code, container, responsibleObject: { ref } }: ClusterProblem,
): string | null {
  if (container !== undefined) {
    const { target, options } = toLogRequest(container)
    return urlFor.logs(context, target, { options })
  }
  if (ref === null || !logCodes.includes(code)) return null
  return kindInfoForResource(ref.resource)?.streamActions?.includes('logs')
    ? urlFor.object(context, ref, 'logs')
    : null
}
