/** Errors of Kubernetes whose text implies a cause without stating it. */

const explanations: readonly (readonly [RegExp, (match: readonly string[]) => string])[] = [
  [
    /forbidden sysctl: "([\w./-]{1,253})" not (?:allow|white)listed/,
    ([name]) =>
      `The kubelet does not allow the unsafe sysctl ${name}. Remove it from securityContext.sysctls, or add it to the kubelet’s allowedUnsafeSysctls.`,
  ],
  [
    /insufficient quota to match these scopes: \[\{(\w{1,63}) /,
    ([scope]) =>
      `The API server allows these Pods only in a namespace that has a ResourceQuota for their ${scope} scope, and this namespace has none. Create one with a matching scopeSelector, or change the Pods so that the scope does not apply.`,
  ],
  [
    /cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on/,
    () =>
      'The client lacks the update permission on the finalizers subresource of the owner. Add it to the role of the controller or user that sent the request.',
  ],
  [
    /Pod "([a-z\d.-]{53,253})-\d{1,10}" is invalid: .{0,1024}?Invalid value: "\1-\w{1,10}": must be no more than 63/,
    ([name = '']) =>
      `The StatefulSet’s name has ${name.length} characters, which is too long for the controller-revision-hash label of its Pods. Create it with a name of at most 52 characters.`,
  ],
]

/** Empty for any other error. */
export function describeKnownError(text: string): string {
  for (const [pattern, explain] of explanations) {
    const match = pattern.exec(text)
    if (match !== null) return explain(match.slice(1))
  }
  return ''
}
