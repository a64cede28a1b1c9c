import { expect, it } from 'vitest'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import { step, webhook } from '#test/support/admission/trace.ts'
import { getStepUrl } from './stepTarget.ts'

const rbac = { group: 'rbac.authorization.k8s.io', version: 'v1' }
const discovery = {
  resources: [
    { ...rbac, resource: 'roles', kind: 'Role', namespaced: true },
    { ...rbac, resource: 'clusterroles', kind: 'ClusterRole', namespaced: false },
  ],
} as unknown as Discovery
const builtIn = (kind: string, name: string) => step({ phase: 'builtIn', kind, name })
const role = (kind: string, name: string) => step({ phase: 'authorization', kind, name })

it.each<[TraceStep, string | undefined]>([
  [
    step({ binding: 'b', field: 'spec.validations[1].expression' }),
    'policies?policy=validating/limits&binding=validating/b&rule=validations[1]',
  ],
  [webhook('a.example'), 'webhooks?webhook=a.example&configuration=mutating/config'],
  [role('Role', 'shop/deployer'), 'o/rbac.authorization.k8s.io/v1/roles/shop/deployer/summary'],
  [role('ClusterRole', 'edit'), 'o/rbac.authorization.k8s.io/v1/clusterroles/_/edit/summary'],
  [role('Role', 'deployer'), undefined],
  [builtIn('ResourceQuota', 'compute'), 'o/core/v1/resourcequotas/shop/compute/summary'],
  [builtIn('PodSecurity', 'shop'), 'o/core/v1/namespaces/_/shop/summary'],
  [builtIn('NamespaceLifecycle', ''), undefined],
])('links a step to its policy, webhook or object, if it has one (case %#)', (traceStep, path) => {
  const url = getStepUrl(traceStep, { context: 'dev', discovery, namespace: 'shop' })
  expect(url && decodeURIComponent(url).replace('#/c/dev/', '')).toBe(path)
})
