import type { OptionalFindingId } from '../ids.ts'
import type { CheckText } from './text.ts'

export const optionalCheckTexts: Readonly<Record<OptionalFindingId, CheckText>> = {
  'rbac-escalation': {
    severity: 'medium',
    title: 'Subject can become cluster admin',
    description:
      'A subject that is not a cluster admin has permissions that lead there in one or more steps.',
    impact: 'The subject is as powerful as a cluster admin.',
    fix: 'Remove or narrow the permission of the first step.',
  },
  'rbac-anonymous': {
    severity: 'high',
    title: 'Anonymous users have a role',
    description: 'A binding names `system:anonymous` or `system:unauthenticated`.',
    impact: 'If anonymous requests are enabled, anyone who can reach the API server has these permissions.',
    fix: 'Remove the subject from the binding.',
  },
  'rbac-missing-reference': {
    severity: 'low',
    title: 'Binding refers to a missing role or ServiceAccount',
    description: 'The role or a ServiceAccount of a binding does not exist.',
    impact: 'The binding takes effect as soon as someone creates an object with that name.',
    fix: 'Correct the name, or delete the binding.',
  },
  'network-selects-nothing': {
    severity: 'low',
    title: 'Network policy selects no Pods',
    description: 'No Pod or workload template matches the policy’s selector.',
    impact: 'The policy has no effect.',
    fix: 'Correct the selector, or delete the policy.',
  },
  'network-blocks-dns': {
    severity: 'medium',
    title: 'Network policy blocks DNS',
    description: 'Egress is restricted, and no rule allows UDP port 53 to a resolver.',
    impact: 'The selected Pods cannot resolve names.',
    fix: 'Add an egress rule for port 53 to the cluster’s DNS Pods.',
  },
  'network-service-port': {
    severity: 'medium',
    title: 'Network policy allows a Service’s port',
    description:
      'An ingress rule allows the port of a Service, and no rule allows its different target port.',
    impact: 'Policies apply to the Pod’s port, so connections through the Service are denied.',
    fix: 'Use the Service’s target port in the rule.',
  },
  'network-blocks-webhook': {
    severity: 'high',
    title: 'Network policy blocks a webhook',
    description:
      'The Pods of an admission webhook are isolated, and no ingress rule allows their port. The severity is medium if the rules for the port allow only Pods.',
    impact: 'Unless the API server runs on the same node, its calls to the webhook fail.',
    fix: 'Allow ingress to the webhook’s target port from the API server’s addresses.',
  },
}
