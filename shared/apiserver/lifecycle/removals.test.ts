import { expect, it } from 'vitest'
import { apiVersionOf } from '#shared/kube/index.ts'
import { apiRemovals, removalTableMinor } from './removals.ts'

const findRemovals = (apiVersion: string, kind: string) =>
  apiRemovals.filter(removal => apiVersionOf(removal) === apiVersion && removal.kind === kind)

it.each([
  ['extensions/v1beta1', 'Deployment', 'deployments', 16, 'apps/v1'],
  ['extensions/v1beta1', 'Ingress', 'ingresses', 22, 'networking.k8s.io/v1'],
  [
    'apiextensions.k8s.io/v1beta1',
    'CustomResourceDefinition',
    'customresourcedefinitions',
    22,
    'apiextensions.k8s.io/v1',
  ],
  ['apiregistration.k8s.io/v1beta1', 'APIService', 'apiservices', 22, 'apiregistration.k8s.io/v1'],
  ['policy/v1beta1', 'PodSecurityPolicy', 'podsecuritypolicies', 25, ''],
  [
    'flowcontrol.apiserver.k8s.io/v1beta1',
    'FlowSchema',
    'flowschemas',
    26,
    'flowcontrol.apiserver.k8s.io/v1',
  ],
  ['resource.k8s.io/v1beta1', 'DeviceClass', 'deviceclasses', 38, 'resource.k8s.io/v1'],
])('lists %s %s', (apiVersion, kind, resource, removedIn, replacement) => {
  expect(findRemovals(apiVersion, kind)).toMatchObject([{ resource, removedIn, replacement }])
})

it('uses the release that deleted a type if that is before its declared removal', () => {
  expect(findRemovals('coordination.k8s.io/v1alpha1', 'LeaseCandidate')).toMatchObject([{ removedIn: 32 }])
})

it('omits lists, subresources, webhook payloads and stable APIs', () => {
  const nonResource = /List$|^(Scale|DeploymentRollback|AdmissionReview|ConversionReview)$/
  expect(apiRemovals.filter(({ kind, version }) => nonResource.test(kind) || version === 'v1')).toEqual([])
})

it('never suggests a removed API as the replacement', () => {
  const replacements = apiRemovals.flatMap(({ replacement, kind }) => findRemovals(replacement, kind))
  expect(replacements.filter(({ removedIn }) => removedIn <= removalTableMinor)).toEqual([])
})
