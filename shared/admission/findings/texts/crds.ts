import type { CheckText } from './text.ts'

export const crdTexts = {
  'rules-version-missing': {
    severity: 'medium',
    title: 'Rules list only missing CRD versions',
    description:
      'A policy, binding or webhook lists a custom resource only in versions that its CRD does not define. A version with `served: false` still matches under `matchPolicy: Equivalent`.',
    impact: 'Requests for this resource skip the policy or webhook, without an error.',
    fix: 'Add a current version to `apiVersions`, and check that the expressions or the webhook support its schema.',
  },
  'crd-stored-versions-stale': {
    severity: 'low',
    title: 'Stale storedVersions',
    description: 'The `status.storedVersions` of a CRD lists a version other than the storage version.',
    impact: 'The API server rejects any CRD update that removes this version.',
    fix: 'Retire the version in the APIs view. Editing `storedVersions` without rewriting the objects can make them unreadable.',
  },
  'crd-managed-fields-stale': {
    severity: 'medium',
    title: 'Stale managedFields',
    description:
      'The `managedFields` of custom resources name a version that is removed or not served. The severity is low while the CRD still defines the version.',
    impact:
      'Once the version is removed, server-side apply fails for these objects, and an update erases their field ownership.',
    fix: 'Retire the version in the APIs view.',
  },
  'crd-outdated': {
    severity: 'medium',
    title: 'CRD is older than its Helm chart',
    description: 'The `crds/` folder of a deployed Helm release has a newer revision of an installed CRD.',
    impact:
      'Helm does not upgrade CRDs. The API server drops or rejects fields that only the newer CRD defines.',
    fix: 'Check the impact of the chart’s CRD on existing objects, then apply it.',
  },
} as const satisfies Readonly<Record<string, CheckText>>
