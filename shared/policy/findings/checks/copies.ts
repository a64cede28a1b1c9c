import { guessResourceName, parseApiVersion } from '#shared/kube/index.ts'
import { getOriginalName } from '#shared/policy/audit/copies.ts'
import type { CheckInput, FindingDraft } from '../checkInput.ts'

export function checkCopies({ sources }: CheckInput): readonly FindingDraft[] {
  return (sources.outdatedCopies ?? []).map(copy => {
    const { kind, metadata } = copy
    const { group, version } = parseApiVersion(copy.apiVersion)
    const info = sources.servedApis.resources.find(item => item.group === group && item.kind === kind)
    const resource = { group, version, resource: info?.resource ?? guessResourceName(kind) }
    return {
      id: 'copy-outdated',
      objects: [metadata.name, getOriginalName(copy)].map(name => ({
        kind,
        ref: { resource, namespace: '', name },
      })),
      evidence: [`${kind} ${metadata.name} no longer matches its original, ${getOriginalName(copy)}.`],
    }
  })
}
