import type { CheckText } from './text.ts'

/** Text for the availability, rule and selector checks. The keys are public, stable finding IDs. */
export const matchingCheckTexts = {
  'webhook-deadlock': {
    severity: 'high',
    title: 'Webhook blocks its own Pods',
    description:
      'The webhook matches Pods in its own namespace with failurePolicy Fail, and has no ready endpoints.',
    impact: 'The webhook must be running before its own Pods can be created, so it cannot recover by itself.',
    fix: 'Temporarily set failurePolicy to Ignore, or delete the webhook configuration. After the webhook’s Pods are running again, exclude their namespace with namespaceSelector.',
  },
  'blocks-own-namespace': {
    severity: 'medium',
    title: 'Webhook could block its own Pods',
    description: 'The webhook matches Pods in its own namespace with failurePolicy Fail.',
    impact:
      'If all the webhook’s Pods stop, for example during an upgrade or a restart of all nodes, they cannot be recreated.',
    fix: 'Exclude the webhook’s namespace with namespaceSelector.',
  },
  'kube-system-not-excluded': {
    severity: 'medium',
    title: 'Webhook could block kube-system Pods',
    description: 'The webhook matches Pods in kube-system with failurePolicy Fail.',
    impact:
      'While the webhook is down, DNS and CNI Pods cannot be recreated. The webhook may be unable to recover without those Pods.',
    fix: 'Exclude kube-system with namespaceSelector. If the webhook must check kube-system, add a separate webhook for that namespace with failurePolicy Ignore.',
  },
  'wildcard-blast-radius': {
    severity: 'medium',
    title: 'Webhook matches all resources',
    description: 'A rule matches all API groups and all resources with failurePolicy Fail.',
    impact:
      'While the webhook is down, all matching write requests fail. This includes Lease renewals by nodes and controllers, and the changes needed to repair the webhook.',
    fix: 'In the webhook’s `rules`, list only the resources that the webhook needs to check.',
  },
  'intercepts-reviews': {
    severity: 'medium',
    title: 'Webhook intercepts TokenReviews or SubjectAccessReviews',
    description:
      'The webhook’s rules match TokenReviews or access reviews such as SubjectAccessReview, directly or through a wildcard. failurePolicy is Fail.',
    impact:
      'Cluster components use TokenReviews and SubjectAccessReviews for authentication and authorization. While the webhook is down, these components reject all users.',
    fix: 'Remove the API groups authentication.k8s.io and authorization.k8s.io from the rules.',
  },
  'intercepts-leases': {
    severity: 'medium',
    title: 'Webhook intercepts heartbeat Leases',
    description: 'The webhook’s rules match node or control plane Leases, and failurePolicy is Fail.',
    impact: 'If the webhook is slow or down, nodes become NotReady and controllers lose leader election.',
    fix: 'Remove the API group coordination.k8s.io from the webhook’s rules, or exclude kube-system and kube-node-lease with namespaceSelector.',
  },
  'slow-chain': {
    severity: 'medium',
    title: 'Webhook timeouts exceed the request timeout',
    description:
      'The timeouts of the mutating webhooks that match one request add up to more than 34 seconds.',
    impact:
      'Mutating webhooks are called in sequence, and the API server allows 34 seconds per request. After that, the request fails regardless of failurePolicy.',
    fix: 'Reduce `timeoutSeconds` on the mutating webhooks so that the total is below 34 seconds. A timeout of 5 seconds per webhook is usually enough.',
  },
  'blocks-dry-run': {
    severity: 'medium',
    title: 'Webhook blocks dry runs',
    description: 'The webhook’s `sideEffects` is neither None nor NoneOnDryRun.',
    impact:
      'The API server rejects every matching dry run regardless of failurePolicy. This breaks `kubectl diff` and previews in deployment tools.',
    fix: 'Make sure that the webhook has no side effects on dry runs, then set `sideEffects` to None or NoneOnDryRun.',
  },
  'webhook-failing': {
    severity: 'high',
    title: 'Failed webhook calls are blocking requests',
    description:
      'The most recent calls to an admission or conversion webhook failed, so the requests were rejected.',
    impact:
      'While calls to the webhook fail, the API server rejects valid requests from users and controllers.',
    fix: 'Run Test in Webhooks, or add `--test-webhooks` to the `problems` command, to see whether calls still fail and why. Then check the webhook’s certificate, endpoints and logs.',
  },
  'webhook-failing-open': {
    severity: 'medium',
    title: 'Failed webhook calls are being ignored',
    description: 'The most recent calls to a webhook with `failurePolicy: Ignore` failed.',
    impact: 'Requests were allowed without being validated or mutated by the webhook.',
    fix: 'Run Test in Webhooks, or add `--test-webhooks` to the `problems` command, to see whether calls still fail and why. Then check the webhook’s certificate, endpoints and logs.',
  },
  'webhook-slow': {
    severity: 'low',
    title: 'Webhook is slow',
    description: 'Recent calls take more than a quarter of `timeoutSeconds`, or more than 2.5 seconds.',
    impact: 'Every matching request waits for the webhook, and more load could cause timeouts.',
    fix: 'Give the webhook more CPU or replicas, or reduce its load with narrower rules and match conditions.',
  },
  'no-rules': {
    severity: 'medium',
    title: 'No rules defined',
    description: 'The webhook or policy has no rules.',
    impact:
      'Without rules, the webhook or policy matches no requests. If a controller normally adds the rules at startup, that controller may not be running.',
    fix: 'Add rules to the webhook or policy, or check that the controller that manages the rules is running.',
  },
  'rules-not-served': {
    severity: 'medium',
    title: 'Rules list resources that are not served',
    description: 'The API server does not serve the resources or versions that a rule lists.',
    impact: 'The rule never matches, so the intended resources may be unprotected.',
    fix: 'Change the rule to list resources and API versions that the API server serves, or remove the rule.',
  },
  'rules-exempt': {
    severity: 'medium',
    title: 'Rules list resources that are exempt from admission',
    description:
      'A rule lists requests that the API server exempts from admission. Webhooks are never called for webhook configurations, admission policies or their bindings. Policies are never evaluated for admission policies, their bindings or access reviews. Mutating policies are never evaluated for DELETE requests.',
    impact: 'The rule appears to protect the exempt resources, but has no effect on them.',
    fix: 'Remove the rule and protect the exempt resources with RBAC. To protect webhook configurations, you can also use a ValidatingAdmissionPolicy.',
  },
  'rule-redundant': {
    severity: 'info',
    title: 'Redundant rule',
    description: 'Another rule in the same list matches everything that this rule matches.',
    impact:
      'Removing or narrowing the redundant rule has no effect, because another rule still matches the same requests.',
    fix: 'Remove the redundant rule.',
  },
  'rules-excluded': {
    severity: 'medium',
    title: 'Policy excludes everything it matches',
    description: '`excludeResourceRules` excludes everything that `resourceRules` matches.',
    impact: 'The policy matches no requests, so it has no effect.',
    fix: 'Narrow `excludeResourceRules`.',
  },
  'rules-disjoint': {
    severity: 'medium',
    title: 'Binding and policy rules do not overlap',
    description: 'No request can match both the policy’s rules and the binding’s rules.',
    impact: 'The binding never applies the policy to any request.',
    fix: 'In the binding’s `matchResources.resourceRules`, list resources and operations that the policy also matches. Alternatively, remove that field.',
  },
  'reaches-nothing': {
    severity: 'low',
    title: 'Selector matches no namespace',
    description: 'No existing namespace has the labels that `namespaceSelector` requires.',
    impact:
      'The policy or webhook has no effect until a namespace matches its `namespaceSelector`. A label in the selector may be misspelled.',
    fix: 'Compare `namespaceSelector` with the labels of the namespaces that it should match.',
  },
  'connect-never-matches': {
    severity: 'medium',
    title: 'CONNECT rule never matches',
    description: 'A rule lists CONNECT (exec, port-forward and similar), and objectSelector is set.',
    impact:
      'CONNECT requests have no labels, so they never match an objectSelector. This is true even if the selector uses only NotIn or DoesNotExist.',
    fix: 'Move the CONNECT rule to a separate webhook or policy without an objectSelector.',
  },
  'exact-misses-versions': {
    severity: 'medium',
    title: 'Requests in other API versions bypass the rules',
    description:
      'matchPolicy is Exact, and the API server serves the kind in versions that the rule does not list.',
    impact: 'Requests that use the unlisted API versions are not validated or mutated.',
    fix: 'Set `matchPolicy` to Equivalent, or list all served versions in the rule’s `apiVersions`.',
  },
  'equivalent-converts': {
    severity: 'info',
    title: 'Rules omit the preferred API version',
    description:
      'The rules do not list the preferred API version. The API server converts requests from that version to a listed version before the webhook or policy sees them.',
    impact:
      'After conversion to another API version, fields can have different names or locations, or move into annotations. Mutated objects are then converted back to the requested version.',
    fix: 'Add the preferred version to the rule’s `apiVersions`, if the webhook or the policy’s expressions support that version.',
  },
  'object-selector-dodgeable': {
    severity: 'low',
    title: 'Object labels can be changed to bypass the check',
    description:
      'The webhook or policy can deny requests, but its objectSelector uses labels that the object’s author controls.',
    impact:
      'Anyone who can create or update an object can bypass the webhook or policy by changing the object’s labels.',
    fix: 'Replace objectSelector with a namespaceSelector or a match condition on `request.userInfo`. Alternatively, add a policy that prevents changes to the label.',
  },
  'scale-not-covered': {
    severity: 'low',
    title: 'Rules do not cover the scale subresource',
    description: 'An expression reads `spec.replicas`, but the rules do not include the `scale` subresource.',
    impact: '`kubectl scale` and autoscalers use the `scale` subresource, so their changes are not checked.',
    fix: 'Add `deployments/scale` and similar subresources to the policy’s rules. In requests for `scale`, `object` is an autoscaling/v1 Scale, not the workload.',
  },
  'ephemeral-containers-not-covered': {
    severity: 'low',
    title: 'Rules do not cover ephemeral containers',
    description:
      'An expression reads Pod containers, but the rules do not include `pods/ephemeralcontainers`.',
    impact:
      '`kubectl debug` adds containers to running Pods through `pods/ephemeralcontainers`, so those containers are not checked.',
    fix: 'Add a rule that matches UPDATE on `pods/ephemeralcontainers`. In the expression, also check `spec.ephemeralContainers`.',
  },
} as const satisfies Record<string, CheckText>
