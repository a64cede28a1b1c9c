import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { hashText } from '#shared/text/index.ts'
import type { PolicyListing } from './policyListings.ts'

/** What decides a policy's results, apart from the audited objects, by policy ID. */
export type Fingerprints = ReadonlyMap<string, string>

export function getFingerprints(
  listings: readonly PolicyListing[],
  namespaces: PolicyCatalog['namespaces'],
): Fingerprints {
  // A label can move a namespace to another binding with the same action, and expressions can read labels.
  const labelsHash = hashText(JSON.stringify(namespaces))
  const groups = Map.groupBy(listings, ({ policy }) => policy.id)
  const describe = ({ policy, enforcement }: PolicyListing): unknown => [
    getInputs(policy),
    enforcement.segments,
    labelsHash,
  ]
  return new Map([...groups].map(([id, members]) => [id, JSON.stringify(members.map(describe))]))
}

function getInputs({ changedAt, parameterRevision, resourceRules, rules, bindings }: CatalogPolicy): unknown {
  const bindingInputs = bindings.map(({ id, restrictions, parameter, inlineValues }) => [
    id,
    restrictions,
    parameter,
    inlineValues,
  ])
  return [changedAt, parameterRevision, resourceRules, rules.map(({ code }) => code?.text), bindingInputs]
}
