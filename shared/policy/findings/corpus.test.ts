import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { detectEngines } from '#shared/admission/engines/detectEngines.ts'
import { findingIds } from '#shared/admission/findings/ids.ts'
import { runSteps } from '#shared/async/index.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import { ExpressionCache } from './cache.ts'
import { runChecks } from './runChecks.ts'

// Manifests from public projects, stored next to the checkout. The tests are skipped without them.
const sharedDirectory = process.env.GATEHOUSE_SHARED ?? join(import.meta.dirname, '../../../../shared')
const corpusDirectory = join(sharedDirectory, 'corpus')
const hasCorpus = existsSync(corpusDirectory)
if (!hasCorpus) console.warn(`skipped: no corpus of manifests at ${corpusDirectory} (set GATEHOUSE_SHARED)`)

function loadObjects(file: string): readonly KubeObject[] {
  return parseAllDocuments(readFileSync(join(corpusDirectory, file), 'utf8'), { uniqueKeys: false })
    .map(document => ('toJS' in document ? (document.toJS() as KubeObject | null) : null))
    .flatMap(object => (object?.kind === 'List' ? (object.items as KubeObject[]) : [object]))
    .filter(object => typeof object === 'object' && object !== null)
}

const files = hasCorpus
  ? readdirSync(corpusDirectory, { recursive: true, encoding: 'utf8' }).filter(file => file.endsWith('.yaml'))
  : []

/** A manifest is only part of a cluster, so missing objects may exist elsewhere. */
const notInSnapshotError = {
  kind: 'gone',
  reason: 'NotInDump',
  message: 'Not included in the snapshot.',
} as const
const unreadableList: ObjectListState = { state: 'unreadable', error: notInSnapshotError }
const expressions = new ExpressionCache()

function checkFile(file: string) {
  const objects = loadObjects(file)
  const listByKind = (kind: string): ObjectListState => ({
    state: 'known',
    items: objects.filter(object => object.kind === kind),
    staleSince: null,
    partialError: notInSnapshotError,
  })
  return runChecks({
    configurations: {
      mutating: listByKind('MutatingWebhookConfiguration'),
      validating: listByKind('ValidatingWebhookConfiguration'),
    },
    policies: {
      validating: listByKind('ValidatingAdmissionPolicy'),
      mutating: listByKind('MutatingAdmissionPolicy'),
    },
    bindings: {
      validating: listByKind('ValidatingAdmissionPolicyBinding'),
      mutating: listByKind('MutatingAdmissionPolicyBinding'),
    },
    namespaces: unreadableList,
    servedApis: { resources: [], failedGroups: new Set(), mayLackCrds: true },
    services: () => unreadableList,
    slices: () => unreadableList,
    parameters: () => unreadableList,
    decodeCaBundle: () => ({ certificates: [], invalidCount: 0, failure: 'notPem' }),
    now: Date.UTC(2026, 5, 1),
    minor: 36,
    crds: listByKind('CustomResourceDefinition'),
    apiServices: listByKind('APIService'),
    expressions,
    sampleRuns: [],
    getServingCertificate: () => ({ state: 'unknown', reason: '' }),
  }).findings
}

const getFindingIds = (file: string) => [...new Set(checkFile(file).map(({ id }) => id))].sort()

describe.skipIf(!hasCorpus)('findings for manifests from public projects', () => {
  it('reports only documented checks, each with objects and evidence', () => {
    for (const file of files)
      for (const { id, objects, evidence } of checkFile(file)) {
        expect(findingIds, file).toContain(id)
        expect(objects.length, file).toBeGreaterThan(0)
        expect(evidence.join(''), file).not.toBe('')
      }
  })

  // A CA bundle, Service or binding that may be installed separately is not reported as missing.
  it.each([
    ['cert-manager/webhooks.yaml', []],
    ['istio/webhooks.yaml', ['object-selector-dodgeable']],
    ['metallb/webhooks.yaml', []],
    ['istio/external-controlplane-missing-urls.yaml', ['blocks-dry-run', 'no-rules', 'no-target']],
    [
      'istio/injector-overlap.yaml',
      ['blocks-dry-run', 'duplicate-webhook-name', 'no-rules', 'review-version-deprecated'],
    ],
    ['kubernetes-website/static-deny-privileged-policy.yaml', ['ephemeral-containers-not-covered']],
    // The first example in the Kubernetes docs sets the atomic `args`, which the API server rejects.
    [
      'kubernetes-website/map-applyconfiguration-sidecar-v1alpha1.yaml',
      ['deprecated-version', 'mutation-atomic'],
    ],
    ['kubernetes-website/static-protect-admission-resources.yaml', ['object-null-on-delete', 'rules-exempt']],
    [
      'kubernetes-enhancements/kep3962-sidecar-policy-jsonpatch.yaml',
      ['deprecated-version', 'expression-invalid'],
    ],
    ['metallb/crd-bgppeers-conversion.yaml', ['ca-bundle-unreadable']],
  ])('%s produces the findings %j', (file, expected) => {
    expect(getFindingIds(file)).toEqual(expected)
  })

  it.each([
    ['cert-manager/webhooks.yaml', ['cert-manager']],
    ['gatekeeper/webhooks.yaml', ['gatekeeper']],
    ['istio/webhooks.yaml', ['istio']],
    ['knative/serving-webhooks.yaml', ['knative']],
    ['aws-load-balancer-controller/webhooks-v2.8.2-adc.yaml', ['aws-load-balancer-controller']],
    ['kubeflow/poddefaults-mutating-webhook.yaml', ['kubeflow']],
  ])('detects that %s belongs to %j', (file, expected) => {
    const objects = loadObjects(file).filter(({ apiVersion }) =>
      String(apiVersion).startsWith('admissionregistration'),
    )
    const servedApis = { resources: [], failedGroups: new Set<string>() }
    expect(
      runSteps(detectEngines({ objects, servedApis, listObjects: () => unreadableList })).map(({ id }) => id),
    ).toEqual(expected)
  })
})
