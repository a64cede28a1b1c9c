import type { Finding, FindingObject } from '#shared/admission/findings/types.ts'
import type { MatchScope } from '#shared/admission/inventory/matchScope.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import type { Failure, LinkedObject } from '#shared/kinds/index.ts'
import type { CheckInput } from '#shared/policy/findings/checkInput.ts'
import { pluralize } from '#shared/text/index.ts'

export function toLinkedObject({ kind, ref }: FindingObject): LinkedObject {
  return { kind, namespace: ref.namespace, name: ref.name, ref }
}

/** Failures of the same object share an ID, so they are merged into one problem. */
export function createFailure(object: FindingObject, finding: Finding | undefined): Failure {
  const { id = '', title = '', evidence = [], key, fix } = finding ?? {}
  return {
    id: `admission|${object.kind}|${object.ref.namespace}/${object.ref.name}`,
    code: id,
    state: 'degraded',
    effect: 'blocked',
    title,
    detail: evidence.join('\n'),
    responsibleObject: toLinkedObject(object),
    since: 0,
    suggestedFix: fix?.description,
    finding: key,
  }
}

/** The Service that is missing or has no ready endpoints. */
export function findFailingService(findings: readonly Finding[]): LinkedObject | undefined {
  const finding = findings.find(({ id }) => /^service-(missing|no-endpoints|not-ready)$/.test(id))
  const service = finding?.objects.find(({ kind }) => kind === 'Service')
  return service && { ...toLinkedObject(service), ...(finding?.id === 'service-missing' && { ref: null }) }
}

/** Returns null if all namespaces are affected or the namespaces are unknown. */
export function getAffectedNamespaces(scope: MatchScope): readonly string[] | null {
  if (!scope.hasNamespacedKinds) return []
  return scope.isAllNamespaces ? null : scope.namespaces
}

/** For example `Ingress changes are blocked in all namespaces`. */
export function formatBlockedTitle(
  rules: readonly Rule[],
  matchScope: MatchScope,
  namespaces: readonly string[] | null,
  { sources }: CheckInput,
  verb: 'are' | 'would be' = 'are',
): string {
  const kinds = rules.flatMap(({ apiGroups, resources }) =>
    // A subresource adds nothing to the title if its resource is blocked too.
    resources
      .filter(name => !resources.some(other => name.startsWith(`${other}/`)))
      .map(name =>
        name.startsWith('*')
          ? apiGroups.join(', ')
          : (sources.servedApis.resources.find(
              info => info.resource === name && (apiGroups.includes(info.group) || apiGroups.includes('*')),
            )?.kind ?? name),
      ),
  )
  const isDeletion = rules.every(({ operations }) => operations.join() === 'DELETE')
  const kindLabel = kinds.some(kind => kind === '*' || kind === '')
    ? 'Resource'
    : formatNameList([...new Set(kinds)], 3)
  const title = `${matchScope.isNarrowed ? 'Some ' : ''}${kindLabel} ${isDeletion ? 'deletions' : 'changes'} ${verb} blocked`
  if (kindLabel === 'Namespace' || namespaces?.length === 0) return title
  if (namespaces === null) return matchScope.isAllNamespaces ? `${title} in all namespaces` : title
  return `${title} in ${namespaces.length > 2 ? pluralize(namespaces.length, 'namespace') : formatNameList(namespaces)}`
}
