import type { CheckText } from './text.ts'

/** Checks of policies, their bindings, parameters and expressions, and of declarations. */
export const policyTexts = {
  'policy-not-bound': {
    severity: 'medium',
    title: 'Policy has no binding',
    means: 'No binding references the policy.',
    why: 'A policy without a binding has no effect, and the API server does not warn about it.',
    fix: 'Create a binding, starting with the Warn and Audit actions, or delete the policy.',
  },
  'binding-without-policy': {
    severity: 'high',
    title: 'Binding references a missing policy',
    means: 'The policy in `policyName` does not exist.',
    why: 'A binding without a policy has no effect, and the API server does not warn about it.',
    fix: 'Correct `policyName`, or create the policy.',
  },
  'parameter-missing': {
    severity: 'high',
    title: 'Parameter not found',
    means: 'The parameter object that the binding references does not exist.',
    why: 'With parameterNotFoundAction Deny and failurePolicy Fail, every matching request is denied. With parameterNotFoundAction Allow, requests are allowed unchecked.',
    fix: 'Create the parameter object, or correct `paramRef`.',
  },
  'parameter-kind-not-served': {
    severity: 'high',
    title: 'Parameter kind is not served',
    means: 'The API server does not serve the kind in the policy’s `paramKind`.',
    why: 'The API server cannot evaluate the policy. With failurePolicy Fail, every matching request is denied. With Ignore, the policy is skipped.',
    fix: 'Install the CRD, or correct `apiVersion` and `kind` in `paramKind`.',
  },
  'parameter-invalid': {
    severity: 'high',
    title: 'Invalid parameter reference',
    means:
      '`paramRef` does not match the scope of the parameter kind (namespaced or cluster-scoped), or does not set exactly one of `name` and `selector`.',
    why: 'Every evaluation of the policy fails. With failurePolicy Fail, every matching request is denied. With Ignore, the policy is skipped.',
    fix: 'Set either `name` or `selector`. Set `namespace` only for namespaced kinds.',
  },
  'parameter-ignored': {
    severity: 'low',
    title: 'Parameter is ignored',
    means: 'The binding has a `paramRef`, but the policy has no `paramKind`.',
    why: 'Changing the parameter object has no effect.',
    fix: 'Add `paramKind` to the policy, or remove `paramRef` from the binding.',
  },
  'parameter-null': {
    severity: 'medium',
    title: 'Binding has no parameter',
    means: 'The policy has a `paramKind`, but the binding has no `paramRef`, so `params` is null.',
    why: 'Expressions that read `params` return an error, which is handled according to failurePolicy.',
    fix: 'Add a `paramRef`, or check `params != null` in the expressions.',
  },
  'parameter-action-unset': {
    severity: 'low',
    title: 'parameterNotFoundAction is not set',
    means: 'The binding does not specify what happens when the parameter is missing.',
    why: 'Recent Kubernetes versions reject a binding without parameterNotFoundAction. Older versions default to Allow.',
    fix: 'Set `parameterNotFoundAction` to Deny or Allow.',
  },
  'parameter-deadlock': {
    severity: 'medium',
    title: 'Policy can block creation of its own parameter',
    means:
      'The policy matches creation of its own parameter object, and denies requests while that object is missing.',
    why: 'If the parameter is deleted, it cannot be recreated until you change the policy or the binding.',
    fix: 'Exclude the parameter’s kind or namespace from the policy.',
  },
  'parameter-locks-new-namespaces': {
    severity: 'medium',
    title: 'Requests in new namespaces are denied until the parameter exists',
    means:
      'The parameter is looked up in each request’s namespace, with parameterNotFoundAction Deny and failurePolicy Fail.',
    why: 'In a namespace without the parameter, such as a new one, every matching request is denied.',
    fix: 'Set `paramRef.namespace`, use parameterNotFoundAction Allow, or create the parameter with every new namespace.',
  },
  'parameter-builtin-kind': {
    severity: 'info',
    title: 'Only one binding uses a built-in parameter kind',
    means: 'The parameter is a built-in kind, and only one binding uses that kind.',
    why: 'If that binding is deleted or replaced, the API server stops watching the parameter kind until the API server restarts. Policies then miss new parameter objects and keep using deleted ones.',
    fix: 'Keep a second policy and binding that use the kind, or use a custom resource for parameters.',
  },
  'expression-invalid': {
    severity: 'high',
    title: 'Expression does not compile',
    means: 'The API server would reject the CEL expression.',
    why: 'If the expression is already stored in the cluster, every evaluation returns an error, which is handled according to failurePolicy.',
    fix: 'Correct the expression at the reported position.',
  },
  'expression-fails': {
    severity: 'medium',
    title: 'Expression fails on existing objects',
    means: 'The expression returns an error when evaluated against objects in the cluster.',
    why: 'With failurePolicy Fail, an error counts as a violation. With Ignore, the request is allowed unchecked.',
    fix: 'Guard optional fields with `has()` or `.?`.',
  },
  'condition-constant': {
    severity: 'medium',
    title: 'Expression has a constant result',
    means:
      'A match condition is always false, or a validation is always true, because it does not read the request.',
    why: 'A match condition that is always false disables the policy or webhook. A validation that is always true checks nothing.',
    fix: 'Remove the expression, or make it depend on the request.',
  },
  'condition-namespace-object': {
    severity: 'high',
    title: 'namespaceObject is always null in match conditions',
    means: 'A match condition reads `namespaceObject`.',
    why: 'The expression compiles, but `namespaceObject` is always null in match conditions. The condition either fails on every request or is never true.',
    fix: 'Use a namespaceSelector instead. In a policy, you can also move the check to a validation.',
  },
  'object-null-on-delete': {
    severity: 'medium',
    title: 'Expression reads object on DELETE',
    means: 'The rules match DELETE, where `object` is null, and an expression reads fields of `object`.',
    why: 'The expression fails on every DELETE. With failurePolicy Fail, the request is denied. With Ignore, it is not checked.',
    fix: 'Read `oldObject` on DELETE, or remove DELETE from the rules.',
  },
  'type-warnings': {
    severity: 'medium',
    title: 'Policy has type-check warnings',
    means:
      'The API server checked the expressions against the schemas of the matched kinds and found a mismatch.',
    why: 'The API server accepts a policy with type-check warnings, but the expression fails at run time on objects of the reported kind.',
    fix: 'Correct the field name, or limit the rules to kinds that have the field.',
  },
  'cost-near-limit': {
    severity: 'medium',
    title: 'Expression is close to the CEL cost limit',
    means: 'The CEL cost is more than half of the per-expression or per-policy limit.',
    why: 'On a larger object, evaluation can exceed the CEL cost limit and fail. The limit is 1,000,000, and each `authorizer` check costs 350,000.',
    fix: 'Move repeated parts into variables, put cheap conditions first, and limit loops and regular expressions.',
  },
  'cost-grows': {
    severity: 'info',
    title: 'Expression has quadratic cost',
    means: 'The expression has nested loops over lists in the object.',
    why: 'The lists have no size limit, so the expression can exceed the cost limit on large objects.',
    fix: 'Check the list size first, or use set operations (`sets.contains`, `in`).',
  },
  'mutation-atomic': {
    severity: 'high',
    title: 'Mutation sets an atomic field',
    means:
      'An apply configuration sets an atomic list, map or struct, which can only be replaced as a whole.',
    why: 'The mutation fails on every request with `may not mutate atomic arrays, maps or structs`.',
    fix: 'Use a JSONPatch for this field.',
  },
  'mutation-panics-server': {
    severity: 'high',
    title: 'JSONPatch causes an API server panic',
    means: 'A JSONPatch value is a list or map of `Object{}` values that is not inside another `Object{}`.',
    why: 'The API server panics while building the patch and drops the connection. Every matching request fails without a response, even with failurePolicy Ignore (kubernetes/kubernetes#142181, seen on 1.36).',
    fix: 'Add an empty list, then append each item with its own JSONPatch at a path ending in `/-`. Or set the parent struct as one `Object{}`.',
  },
  'mutation-not-idempotent': {
    severity: 'medium',
    title: 'Mutation is not idempotent',
    means:
      'A JSON patch appends to a list without checking for the item, and reinvocationPolicy is IfNeeded.',
    why: 'With IfNeeded, the policy runs again after any mutation, including its own, so the item is appended twice.',
    fix: 'Set reinvocationPolicy to Never, or add a match condition that checks whether the item exists.',
  },
  'mutation-equivalent-version': {
    severity: 'high',
    title: 'Mutating policy fails on other API versions',
    means:
      'The policy matches one version of a built-in kind, but requests can use other versions. The API server cannot convert the mutated object back.',
    why: 'With failurePolicy Fail, requests in another version are denied with `unknown conversion`. With Ignore, they are not mutated.',
    fix: 'List all served versions in the rules, or use matchPolicy Exact.',
  },
  'mutation-two-writers': {
    severity: 'medium',
    title: 'Two policies set the same field',
    means: 'Two mutating policies match the same requests and set the same field.',
    why: 'Mutating policies run in an undefined order, so the final value can change at any time.',
    fix: 'Set the field in only one policy, or use mutually exclusive match conditions.',
  },
  'reinvocation-mutual': {
    severity: 'info',
    title: 'Webhooks trigger each other’s reinvocation',
    means: 'Several mutating webhooks with reinvocationPolicy IfNeeded match the same requests.',
    why: 'When one webhook mutates the object, the others are called again. Each webhook is reinvoked at most once, so it does not see changes made after its second call.',
    fix: 'Use IfNeeded only for webhooks that depend on changes made by others.',
  },
  'duplicate-webhook-name': {
    severity: 'low',
    title: 'Duplicate webhook name',
    means:
      'Webhooks of the same type (mutating or validating) have the same name in different configurations.',
    why: 'Error messages, audit annotations and metrics may not show which of the webhooks was involved. If one configuration is a leftover copy, the webhook is called twice.',
    fix: 'Rename one webhook, or delete the leftover configuration.',
  },
  'deprecated-version': {
    severity: 'low',
    title: 'Object uses an old API version',
    means: 'The object uses an API version that newer API servers do not serve, and `v1` is available.',
    why: 'The object cannot be applied to a newer cluster. Defaults also differ: in v1beta1, failurePolicy is Ignore and timeoutSeconds is 30.',
    fix: 'Migrate to admissionregistration.k8s.io/v1 and set the fields that v1 requires.',
  },
  'declaration-refused': {
    severity: 'medium',
    title: 'Object is invalid in recent Kubernetes versions',
    means: 'The object fails the API server’s validation.',
    why: 'The API server rejects requests to create or update this object. If an older Kubernetes version already stored the object, it stays in the cluster.',
    fix: 'Correct the reported fields.',
  },
} as const satisfies Record<string, CheckText>
