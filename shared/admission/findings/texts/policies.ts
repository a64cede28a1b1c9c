import type { CheckText } from './text.ts'

/** Text for the policy, binding, parameter, expression and validation checks. */
export const policyTexts = {
  'policy-not-bound': {
    severity: 'medium',
    title: 'Policy has no binding',
    description: 'No binding references the policy in its `spec.policyName`.',
    impact: 'A policy without a binding has no effect, and the API server does not warn about it.',
    fix: 'Create a binding for the policy, or delete the policy. For a validating policy, start with `validationActions` set to Warn and Audit.',
  },
  'binding-without-policy': {
    severity: 'high',
    title: 'Binding references a missing policy',
    description: 'The policy named in the binding’s `spec.policyName` does not exist.',
    impact: 'A binding without a policy has no effect, and the API server does not warn about it.',
    fix: 'Correct the binding’s `spec.policyName`, or create the missing policy.',
  },
  'copy-outdated': {
    severity: 'medium',
    title: 'Copy differs from its original',
    description:
      'Enforce or Add exception copied a binding, constraint or policy, and one of the two has changed since.',
    impact: 'The namespaces of the copy do not get the current rules or parameters.',
    fix: 'Enforce the policy again in one of those namespaces, which rebuilds its copies.',
  },
  'parameter-missing': {
    severity: 'high',
    title: 'Parameter not found',
    description: 'The parameter object that the binding’s `paramRef` references does not exist.',
    impact:
      'With parameterNotFoundAction Deny and failurePolicy Fail, every matching request is denied. With parameterNotFoundAction Allow, the policy is skipped.',
    fix: 'Create the parameter object, or correct the binding’s `paramRef`.',
  },
  'parameter-kind-not-served': {
    severity: 'high',
    title: 'Parameter kind is not served',
    description: 'The API server does not serve the kind in the policy’s `paramKind`.',
    impact:
      'The API server cannot evaluate the policy. With failurePolicy Fail, every matching request is denied. With failurePolicy Ignore, the policy is skipped.',
    fix: 'Install the CRD for the parameter kind, or correct `apiVersion` and `kind` in the policy’s `paramKind`.',
  },
  'parameter-invalid': {
    severity: 'high',
    title: 'Invalid parameter reference',
    description:
      'The binding’s `paramRef` is invalid. It must set exactly one of `name` and `selector`, and match the scope of the parameter kind (namespaced or cluster-scoped).',
    impact:
      'Every evaluation of the policy fails. With failurePolicy Fail, every matching request is denied. With failurePolicy Ignore, the policy is skipped.',
    fix: 'Set either `paramRef.name` or `paramRef.selector`. Set `paramRef.namespace` only if the parameter kind is namespaced.',
  },
  'parameter-ignored': {
    severity: 'low',
    title: 'Parameter is ignored',
    description: 'The binding has a `paramRef`, but the policy has no `paramKind`.',
    impact: 'The policy never reads the parameter object, so changing that object has no effect.',
    fix: 'Add `paramKind` to the policy, or remove `paramRef` from the binding.',
  },
  'parameter-null': {
    severity: 'medium',
    title: 'Binding has no paramRef',
    description: 'The policy has a `paramKind`, but the binding has no `paramRef`, so `params` is null.',
    impact: 'Expressions that read `params` return an error, which is handled according to failurePolicy.',
    fix: 'Add a `paramRef` to the binding, or check `params != null` in the policy’s expressions.',
  },
  'parameter-action-unset': {
    severity: 'low',
    title: 'parameterNotFoundAction is not set',
    description:
      'The binding does not set `paramRef.parameterNotFoundAction`, which specifies what happens when the parameter object is missing.',
    impact:
      'Recent Kubernetes versions reject a binding without parameterNotFoundAction. Older versions default to Allow.',
    fix: 'Set the binding’s `paramRef.parameterNotFoundAction` to Deny or Allow.',
  },
  'parameter-deadlock': {
    severity: 'medium',
    title: 'Policy can block creation of its own parameter',
    description:
      'The policy matches CREATE requests for its own parameter object, and denies requests while that object is missing.',
    impact: 'If the parameter is deleted, it cannot be recreated until you change the policy or the binding.',
    fix: 'Exclude the parameter’s kind or namespace from the policy.',
  },
  'parameter-locks-new-namespaces': {
    severity: 'medium',
    title: 'Requests in new namespaces are denied until the parameter exists',
    description:
      'The binding looks for the parameter object in the namespace of each request. parameterNotFoundAction is Deny and failurePolicy is Fail.',
    impact:
      'In a namespace that has no parameter object, such as a new namespace, every matching request is denied.',
    fix: 'Set `paramRef.namespace`, set `paramRef.parameterNotFoundAction` to Allow, or create the parameter object in every new namespace.',
  },
  'parameter-builtin-kind': {
    severity: 'info',
    title: 'Only one binding uses a built-in parameter kind',
    description:
      'The policy’s `paramKind` is a built-in kind, such as ConfigMap, and only one binding uses that kind.',
    impact:
      'If the only binding is deleted or replaced, the API server stops watching the parameter kind. Until the API server restarts, policies miss new parameter objects and keep using deleted ones.',
    fix: 'Keep a second policy and binding that use the same `paramKind`, or use a custom resource for parameters.',
  },
  'expression-invalid': {
    severity: 'high',
    title: 'Expression does not compile',
    description:
      'The CEL expression does not compile, so the API server would reject the policy or webhook configuration that contains it.',
    impact:
      'If the expression is already stored in the cluster, every evaluation returns an error, which is handled according to failurePolicy.',
    fix: 'Correct the CEL expression at the position shown in the compile error.',
  },
  'expression-fails': {
    severity: 'medium',
    title: 'Expression fails on existing objects',
    description: 'The expression returns an error when evaluated against objects in the cluster.',
    impact:
      'With failurePolicy Fail, an expression error counts as a violation. With failurePolicy Ignore, the request is allowed without being checked.',
    fix: 'In the expression, test optional fields with `has()` before reading them, or read them with `.?`.',
  },
  'condition-constant': {
    severity: 'medium',
    title: 'Expression has a constant result',
    description:
      'The expression does not depend on the request. It is either a match condition that is always false or a validation that is always true.',
    impact:
      'A match condition that is always false disables the policy or webhook. A validation that is always true checks nothing.',
    fix: 'Remove the expression, or make it depend on the request.',
  },
  'condition-namespace-object': {
    severity: 'high',
    title: 'namespaceObject is always null in match conditions',
    description: 'A match condition reads `namespaceObject`.',
    impact:
      'The expression compiles, but `namespaceObject` is always null in match conditions. The condition either fails on every request or is never true.',
    fix: 'Use a namespaceSelector instead of reading `namespaceObject` in a match condition. In a validating policy, you can also move the check to `spec.validations`.',
  },
  'object-null-on-delete': {
    severity: 'medium',
    title: 'Expression reads object on DELETE',
    description:
      'The rules match DELETE requests, and an expression reads fields of `object`. In a DELETE request, `object` is null.',
    impact:
      'The expression fails on every DELETE request. With failurePolicy Fail, the request is denied. With failurePolicy Ignore, the request is not checked.',
    fix: 'Read `oldObject` on DELETE, or remove DELETE from the rules.',
  },
  'type-warnings': {
    severity: 'medium',
    title: 'Policy has type-check warnings',
    description:
      'The API server found type errors when it checked the policy’s expressions against the schemas of the matched kinds.',
    impact:
      'The API server accepts a policy with type-check warnings. The expression may fail at run time unless a guard, such as a check of `object.kind`, skips the part with the type error. The type checker ignores guards.',
    fix: 'Correct the field name in the expression, or limit the policy’s rules to kinds that have the field. If the expression is already guarded, no change is needed.',
  },
  'cost-near-limit': {
    severity: 'medium',
    title: 'Expression is close to the CEL cost limit',
    description:
      'On an existing object, the CEL cost is more than half of the per-expression or per-policy limit.',
    impact:
      'On a larger object, evaluation can exceed the CEL cost limit and fail. The limit per expression is 1,000,000, and each `authorizer` check costs 350,000.',
    fix: 'Move repeated subexpressions into `spec.variables`, and put low-cost conditions first. Use fewer loops and regular expressions.',
  },
  'cost-grows': {
    severity: 'info',
    title: 'Expression has quadratic cost',
    description: 'The expression has nested loops over lists in the object.',
    impact:
      'The cost of nested loops grows quickly with list size, so the expression can exceed the CEL cost limit on large objects.',
    fix: 'Check the list size before the loops, or replace the inner loop with a set operation (`sets.contains`, `in`).',
  },
  'mutation-atomic': {
    severity: 'high',
    title: 'Mutation sets an atomic field',
    description:
      'An ApplyConfiguration mutation sets an atomic list, map or struct. Atomic fields can only be replaced as a whole.',
    impact: 'The mutation fails on every request with `may not mutate atomic arrays, maps or structs`.',
    fix: 'Set the atomic field with a JSONPatch mutation instead of an ApplyConfiguration mutation.',
  },
  'mutation-panics-server': {
    severity: 'high',
    title: 'JSONPatch causes an API server panic',
    description:
      'A JSONPatch `value` is a list or map of `Object{}` values. That list or map is not wrapped in another `Object{}`.',
    impact:
      'The API server panics while building the patch and drops the connection. Every matching request fails without a response, even with failurePolicy Ignore. This is a known bug in Kubernetes 1.36.',
    fix: 'Add an empty list first, then append each item with its own JSONPatch whose `path` ends in `/-`. Alternatively, set the parent field to a single `Object{}`.',
  },
  'mutation-not-idempotent': {
    severity: 'medium',
    title: 'Mutation is not idempotent',
    description:
      'A JSONPatch appends an item to a list without checking whether the item already exists. The policy’s reinvocationPolicy is IfNeeded.',
    impact:
      'With reinvocationPolicy IfNeeded, the policy runs again after any mutation, including its own. The list item is then appended twice.',
    fix: 'Set reinvocationPolicy to Never, or add a match condition that skips objects that already have the list item.',
  },
  'mutation-equivalent-version': {
    severity: 'high',
    title: 'Mutating policy fails on other API versions',
    description:
      'The policy matches one API version of a built-in kind, but requests can use other versions. The API server cannot convert the mutated object back to the requested version.',
    impact:
      'With failurePolicy Fail, requests in an API version that the rules do not list are denied with `unknown conversion`. With failurePolicy Ignore, those requests are not mutated.',
    fix: 'List all served API versions in the policy’s rules, or set `matchPolicy` to Exact.',
  },
  'mutation-two-writers': {
    severity: 'medium',
    title: 'Two policies set the same field',
    description: 'Two mutating policies match the same requests and set the same field.',
    impact:
      'Mutating policies run in an undefined order, so you cannot predict which policy sets the final value of the field.',
    fix: 'Set the field in only one policy, or use mutually exclusive match conditions.',
  },
  'reinvocation-mutual': {
    severity: 'info',
    title: 'Webhooks trigger each other’s reinvocation',
    description: 'Several mutating webhooks with reinvocationPolicy IfNeeded match the same requests.',
    impact:
      'When one webhook mutates the object, the others are called again. Each webhook is reinvoked at most once, so it does not see changes made after its second call.',
    fix: 'Set `reinvocationPolicy` to IfNeeded only for webhooks that depend on changes made by other webhooks.',
  },
  'duplicate-webhook-name': {
    severity: 'low',
    title: 'Duplicate webhook name',
    description:
      'Webhooks of the same type (mutating or validating) have the same name in different configurations.',
    impact:
      'Error messages, audit annotations and metrics may not distinguish between webhooks with the same name. If one configuration is an old copy of the other, the webhook is called twice.',
    fix: 'Give each webhook a unique name, or delete the webhook configuration that is no longer needed.',
  },
  'deprecated-version': {
    severity: 'low',
    title: 'Object uses an old API version',
    description:
      'The object uses an alpha or beta API version that newer API servers do not serve. Version `v1` is available.',
    impact:
      'An object in the old API version cannot be applied to a newer cluster. Webhook defaults also differ from v1: in v1beta1, failurePolicy is Ignore and timeoutSeconds is 30.',
    fix: 'Migrate to admissionregistration.k8s.io/v1 and set the fields that v1 requires.',
  },
  'declaration-refused': {
    severity: 'medium',
    title: 'Object is invalid in recent Kubernetes versions',
    description: 'The webhook configuration, policy or binding fails the API server’s validation.',
    impact:
      'The API server rejects requests to create or update this object. If an older Kubernetes version already stored the object, it stays in the cluster.',
    fix: 'Correct the invalid fields that the finding lists.',
  },
} as const satisfies Record<string, CheckText>
