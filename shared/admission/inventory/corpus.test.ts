import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { describeRules } from '#shared/admission/model/format.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { loadedList, servedApis } from '#test/support/admission/cluster.ts'
import { buildPolicyInventory } from './policyInventory.ts'
import { buildWebhookInventory } from './webhookInventory.ts'

// Manifests from public projects, stored next to the checkout. The tests are skipped without them.
const sharedDir = process.env.GATEHOUSE_SHARED ?? join(import.meta.dirname, '../../../../shared')
const corpusDir = join(sharedDir, 'corpus')
const hasCorpus = existsSync(corpusDir)
if (!hasCorpus) console.warn(`skipped: no corpus of manifests at ${corpusDir} (set GATEHOUSE_SHARED)`)

const apiVersionPrefix = 'admissionregistration.k8s.io/'

function loadObjects(file: string): readonly KubeObject[] {
  return parseAllDocuments(readFileSync(join(corpusDir, file), 'utf8'), { uniqueKeys: false })
    .map(document => ('toJS' in document ? (document.toJS() as KubeObject | null) : null))
    .flatMap(object => (object?.kind === 'List' ? (object.items as KubeObject[]) : [object]))
    .filter(
      object => object !== null && String(object.apiVersion).startsWith(apiVersionPrefix),
    ) as readonly KubeObject[]
}

function listFiles(): readonly string[] {
  return readdirSync(corpusDir, { recursive: true, encoding: 'utf8' }).filter(file => file.endsWith('.yaml'))
}

function filterByKind(objects: readonly KubeObject[], kind: string) {
  return loadedList(...objects.filter(object => object.kind === kind))
}

const invalidCaBundle = { certificates: [], invalidCount: 0, failure: 'notPem' } as const

function inspectWebhooks(objects: readonly KubeObject[]) {
  return buildWebhookInventory({
    configurations: {
      mutating: filterByKind(objects, 'MutatingWebhookConfiguration'),
      validating: filterByKind(objects, 'ValidatingWebhookConfiguration'),
    },
    namespaces: loadedList(),
    servedApis,
    services: () => loadedList(),
    slices: () => loadedList(),
    decodeCaBundle: () => invalidCaBundle,
    now: 0,
  })
}

function inspectPolicies(objects: readonly KubeObject[]) {
  return buildPolicyInventory({
    policies: {
      validating: filterByKind(objects, 'ValidatingAdmissionPolicy'),
      mutating: filterByKind(objects, 'MutatingAdmissionPolicy'),
    },
    bindings: {
      validating: filterByKind(objects, 'ValidatingAdmissionPolicyBinding'),
      mutating: filterByKind(objects, 'MutatingAdmissionPolicyBinding'),
    },
    namespaces: loadedList(),
    servedApis,
    parameters: () => loadedList(),
  })
}

describe.skipIf(!hasCorpus)('manifests from public projects', () => {
  it('parses every manifest without dropping webhooks', () => {
    let objectCount = 0
    for (const file of listFiles()) {
      const objects = loadObjects(file)
      const { webhooks } = inspectWebhooks(objects)
      const configurations = objects.filter(object => object.kind.endsWith('WebhookConfiguration'))
      expect(webhooks.length, file).toBe(configurations.flatMap(readWebhooks).length)
      inspectPolicies(objects)
      objectCount += objects.length
    }
    expect(objectCount).toBeGreaterThanOrEqual(100)
  })

  const firstWebhook = (file: string) => inspectWebhooks(loadObjects(file)).webhooks[0]
  it.each([
    [
      'cert-manager/webhooks.yaml',
      { certificate: { label: 'waiting for cert-manager' }, webhook: { timeoutSeconds: { value: 30 } } },
    ],
    ['istio/external-controlplane-missing-urls.yaml', { webhook: { client: { type: 'neither' } } }],
    [
      'kubernetes-website/static-validating-webhook-url.yaml',
      { webhook: { client: { type: 'url' } }, bundleState: 'undecodable' },
    ],
    [
      'kubernetes-api-testdata/v1-mutatingwebhookconfiguration.yaml',
      { webhook: { client: { type: 'both' } } },
    ],
    [
      'aws-load-balancer-controller/webhooks-v2.0.0-rc1-v1beta1.yaml',
      {
        webhook: {
          sideEffects: { value: 'Unknown', isExplicit: false },
          reviewVersions: { value: ['v1beta1'], isExplicit: false },
        },
      },
    ],
    [
      'knative/eventing-webhooks.yaml',
      {
        ruleSummary: 'nothing (no rules)',
        webhook: { client: { service: { port: { value: 443, isExplicit: false } } } },
      },
    ],
    [
      'kubeflow/poddefaults-mutating-webhook.yaml',
      {
        webhook: {
          name: '$(podDefaultsDeploymentName).kubeflow.org',
          client: { service: { namespace: '' } },
        },
      },
    ],
    ['argo-cd/diff-desired-vwc.yaml', { webhook: { failurePolicy: { value: 'Fail', isExplicit: false } } }],
  ])('parses the first webhook in %s', (file, expected) => {
    expect(firstWebhook(file)).toMatchObject(expected)
  })

  it('distinguishes wildcards with and without subresources', () => {
    const ruleSummaries = (file: string) =>
      loadObjects(file)
        .flatMap(readWebhooks)
        .map(entry => describeRules(entry.rules))
    expect(ruleSummaries('cert-manager/webhooks.yaml').join('|')).toContain('everything in')
    expect(ruleSummaries('gatekeeper/webhooks.yaml').join('|')).toContain('all resources (no subresources)')
  })

  it('assigns distinct IDs to configurations of different kinds with the same name', () => {
    const entries = inspectWebhooks(loadObjects('cert-manager/webhooks.yaml')).webhooks
    expect(new Set(entries.map(entry => entry.id)).size).toBe(entries.length)
  })

  const getProblemIds = (...files: string[]) => {
    const inventory = inspectPolicies(files.flatMap(loadObjects))
    return [...inventory.policies, ...inventory.bindings].flatMap(entry =>
      entry.problems.map(problem => problem.id),
    )
  }
  it.each([
    [['kubernetes-website/static-protect-admission-resources.yaml'], 'object-null-on-delete'],
    [['kubescape-cel-library/binding-placeholder.yaml'], 'binding-without-policy'],
    [['kubescape-cel-library/c-0001.yaml'], 'policy-not-bound'],
    [['kubernetes-website/vap-policy-with-param.yaml'], 'policy-not-bound'],
    [
      ['kubernetes-website/csr-delegation-policy.yaml', 'kubernetes-website/csr-delegation-binding.yaml'],
      'parameter-missing',
    ],
  ])('given %j, reports %s', (files, findingId) => {
    expect(getProblemIds(...files)).toContain(findingId)
  })

  it('parses early alpha versions of the API', () => {
    const [alphaEntry] = inspectPolicies(
      loadObjects('kubernetes-website/vap-v1alpha1-old-paramkind.yaml'),
    ).policies
    expect(alphaEntry?.policy.paramKind).toMatchObject({
      apiVersion: expect.stringContaining('rules.example.com'),
    })
    const [kepEntry] = inspectPolicies(
      loadObjects('kubernetes-enhancements/kep3962-sidecar-policy-jsonpatch.yaml'),
    ).policies
    expect(kepEntry?.policy.mutations[0]?.expression).not.toBe('')
  })
})
