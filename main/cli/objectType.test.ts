import { expect, it } from 'vitest'
import { getBuiltInResources } from '#main/offline/simulator/catalog/builtIn.ts'
import { validateObjectType } from './objectType.ts'

const builtIn = getBuiltInResources()

it.each([
  ['v1', 'pod', 'Kinds are case-sensitive. Change pod to Pod.'],
  ['v1', 'POD', 'Change POD to Pod.'],
  ['networking.k8s.io/v1', 'ingress', 'Change ingress to Ingress.'],
  ['v1', 'Pod.', 'Use only ASCII letters and digits.'],
  ['v1', 'Ｐod', 'Use only ASCII letters and digits.'],
  ['v1', 'Pods', 'Did you mean Pod?'],
  ['v1', 'Deployment', 'Change the apiVersion to apps/v1.'],
  ['Apps/v1', 'Deployment', 'The apiVersion is invalid.'],
  ['', 'Pod', 'The object has no apiVersion.'],
])('rejects apiVersion %j with kind %j', (apiVersion, kind, message) => {
  expect(validateObjectType(apiVersion, kind, builtIn)?.message).toContain(message)
})

it.each([
  ['v1', 'Pod'],
  ['batch/v1beta1', 'CronJob'],
  ['extensions/v1beta1', 'Ingress'],
  ['policy/v1beta1', 'PodSecurityPolicy'],
  ['serving.knative.dev/v1', 'Service'],
])('accepts apiVersion %j with kind %j', (apiVersion, kind) => {
  expect(validateObjectType(apiVersion, kind, builtIn)).toBeNull()
})
