import { expect, it } from 'vitest'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { formatGaps, mentionsResource } from './gaps.ts'

// A gap is an error from a failed read, which leaves a result incomplete.
const forbidden = (resource: string, scope = 'at the cluster scope'): AppErrorBody => ({
  kind: 'denied',
  message: `${resource}.admissionregistration.k8s.io is forbidden: User "viewer" cannot list resource "${resource}" in API group "admissionregistration.k8s.io" ${scope}`,
})

it('merges Forbidden errors with the same verb, group and scope', () => {
  const errors = [
    forbidden('mutatingadmissionpolicies'),
    forbidden('mutatingadmissionpolicybindings'),
    forbidden('mutatingadmissionpolicies'),
    {
      kind: 'denied',
      message:
        'pods is forbidden: User "v" cannot get resource "pods" in API group "" in the namespace "shop"',
    },
    { kind: 'unreachable', message: 'The server is shutting down.' },
  ] as const
  expect(formatGaps(errors)).toEqual([
    'list mutatingadmissionpolicies and mutatingadmissionpolicybindings in API group admissionregistration.k8s.io, cluster scope',
    'get pods, namespace shop',
    'The server is shutting down.',
  ])
})

it('matches whole resource names only', () => {
  const error = forbidden('mutatingadmissionpolicybindings')
  expect(mentionsResource(error, ['mutatingadmissionpolicybindings'])).toBe(true)
  expect(mentionsResource(error, ['mutatingadmissionpolicies'])).toBe(false)
  const errorWithResource = {
    kind: 'denied',
    message: 'Forbidden.',
    resource: 'list mutatingadmissionpolicies',
  } as const
  expect(mentionsResource(errorWithResource, ['mutatingadmissionpolicies'])).toBe(true)
})
