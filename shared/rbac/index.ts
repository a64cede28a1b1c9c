/** The RBAC authorizer: evaluates Roles and bindings as the API server does. */
export * from './authorize.ts'
export * from './heldRules.ts'
