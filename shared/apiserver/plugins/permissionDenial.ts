/** The API server reports authorization and RBAC escalation failures with the same code as policy denials. */
const permissionPattern =
  /forbidden: (?:User ".*" cannot \S+ resource "|user ".* is attempting to grant RBAC permissions|must have cluster-admin privileges)/

/** Whether the API server's message denies the user, and says nothing about the object. */
export function isPermissionDenial(message: string): boolean {
  return permissionPattern.test(message)
}
