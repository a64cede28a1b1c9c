import type { KubeObject } from '#shared/kube/index.ts'
import { createObject } from './engines.ts'
import { binding, policy, rule } from './traceCluster.ts'

export interface WorkloadOptions {
  readonly name?: string
  readonly namespace?: string
  readonly metadata?: object
  readonly container?: object
  readonly spec?: object
}

export function createDeployment({
  name = 'web',
  namespace = 'shop',
  metadata,
  container,
  spec,
}: WorkloadOptions = {}): KubeObject {
  const labels = { app: name }
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'app', image: 'app:1', ...container }], ...spec },
  }
  return createObject(
    'apps/v1',
    'Deployment',
    name,
    { spec: { replicas: 1, selector: { matchLabels: labels }, template } },
    { namespace, ...metadata },
  )
}

export const writeRule = (...resources: readonly string[]): object =>
  rule({ apiGroups: ['*'], operations: ['CREATE', 'UPDATE'], resources })

/** A policy with its binding. */
export function enforce(
  name: string,
  resource: string,
  expression: string,
  spec: object = {},
): readonly KubeObject[] {
  return [
    policy(name, {
      matchConstraints: { resourceRules: [writeRule(resource)] },
      validations: [{ expression }],
      ...spec,
    }),
    binding(name),
  ]
}

export function createLimitRange(namespace: string, limit: object): KubeObject {
  return createObject(
    'v1',
    'LimitRange',
    'limits',
    { spec: { limits: [{ type: 'Container', ...limit }] } },
    { namespace },
  )
}
