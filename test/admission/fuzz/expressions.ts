import type { Random } from './random.ts'

/** The CEL variables available to an expression. */
export interface ExpressionScope {
  readonly params: boolean
  readonly authorizer: boolean
  /** Names of previously declared policy variables. */
  readonly variables: readonly string[]
}

type Template = (random: Random) => string

const smallInt = (random: Random): number => random.pick([1, 2, 3, 5, 8, 60])
const objectName = (random: Random): string => random.pick(['a', 'b', 'stored', 'new-a'])

/** Boolean expressions for any kind. Missing fields cause errors, which is intended. */
const objectTemplates: readonly Template[] = [
  () => 'true',
  () => 'false',
  random => `size(object.metadata.name) <= ${smallInt(random)}`,
  random => `object.metadata.name.startsWith('${random.pick(['n', 's', 'new'])}')`,
  random => `object.metadata.name == '${objectName(random)}'`,
  () => "has(object.metadata.labels) && 'tier' in object.metadata.labels",
  random => `object.metadata.?labels[?'tier'].orValue('none') == '${random.pick(['web', 'db', 'none', ''])}'`,
  random => `object.metadata.labels['tier'] != '${random.pick(['web', 'db'])}'`,
  random => `object.metadata.labels.all(k, k.size() < ${smallInt(random)})`,
  () => "!has(object.metadata.annotations) || object.metadata.annotations.exists(k, v, v.contains(' '))",
  () => 'object.metadata.namespace == request.namespace',
  random => `object.spec.replicas <= ${smallInt(random)}`,
  random =>
    `has(object.spec) && has(object.spec.replicas) ? object.spec.replicas < ${smallInt(random)} : true`,
  random => `!has(object.data) || size(object.data) < ${smallInt(random)}`,
  random => `object.data.all(k, v, v.size() < ${smallInt(random)})`,
  () => "int(object.data['max']) < 5",
  () => "object.?data['level'].orValue('low') in ['low', 'high', 'x']",
  () => 'object.data.k == oldObject.data.k',
  () => 'oldObject == null',
  () => 'oldObject == null || object == null || object.metadata.?labels == oldObject.metadata.?labels',
  () => 'object != null && oldObject != null ? object.metadata.name == oldObject.metadata.name : true',
  () => "object.spec.template.spec.containers.all(c, c.image.contains(':'))",
  () => 'object.spec.template.spec.containers.exists(c, has(c.resources.requests))',
  () => "object.spec.containers.all(c, !c.image.endsWith(':latest'))",
  () => 'object.spec.containers.map(c, c.name).isSorted()',
  random =>
    `object.spec.template.spec.containers.all(c, !has(c.resources.requests) || quantity(c.resources.requests['cpu']).isLessThan(quantity('${random.pick(['500m', '2', '0.1'])}')))`,
  () => '!object.spec.template.spec.containers.exists(c, c.?securityContext.?privileged.orValue(false))',
  () => 'object.spec.?hostNetwork.orValue(false) == false',
  random => `object.spec.targetCPUUtilizationPercentage > ${40 + smallInt(random)}`,
  () => 'has(object.spec.metrics) && object.spec.metrics.size() == 1',
  random => `object.spec.maxReplicas in [2, ${smallInt(random)}]`,
  random =>
    `object.apiVersion == '${random.pick(['autoscaling/v1', 'autoscaling/v2', 'fuzz.example.com/v1', 'v1'])}'`,
  random => `object.spec.size < ${smallInt(random)}`,
  () => "object.spec.colour == 'blue'",
  () => "has(object.spec.depth) || !has(object.spec.names) || 'a' in object.spec.names",
  random => `object.spec.ports.all(p, p.port < ${random.pick([1024, 100, 9999])})`,
  () => "object.rules.all(r, !('*' in r.verbs))",
  () => "object.kind == 'Scale' || has(object.metadata.uid) || true",
  () => 'object.missing.field == 1',
  () => "type(object.spec) == map && ('replicas' in object.spec || 'size' in object.spec)",
  () => "object.metadata.name.matches('^[a-n]')",
  () => "object.metadata.name.split('-')[1] == 'a'",
  () => "string(object.spec.replicas) + 'x' == '0x'",
]

const requestTemplates: readonly Template[] = [
  random => `request.operation == '${random.pick(['CREATE', 'UPDATE', 'DELETE'])}'`,
  random => `request.operation in ${JSON.stringify(random.sample(['CREATE', 'UPDATE', 'DELETE']))}`,
  () => 'request.dryRun',
  () => "request.userInfo.username == 'token-admin'",
  () => "'system:masters' in request.userInfo.groups",
  () => "request.userInfo.groups.exists(g, g.startsWith('fuzz:'))",
  random => `request.kind.kind == '${random.pick(['ConfigMap', 'Deployment', 'Scale', 'Widget'])}'`,
  random => `request.kind.version == '${random.pick(['v1', 'v2'])}'`,
  random => `request.requestKind.version == '${random.pick(['v1', 'v2'])}'`,
  random => `request.resource.resource == '${random.pick(['configmaps', 'deployments', 'widgets'])}'`,
  () => 'request.requestResource.group == request.resource.group',
  random => `request.name == '${objectName(random)}'`,
  () => 'has(request.name) && size(request.name) > 1',
  () => 'has(request.namespace)',
  () => "has(request.subResource) && request.subResource == 'scale'",
  () => '!has(request.subResource)',
  () => "has(request.options) && request.options.kind == 'CreateOptions'",
  () => "request.options.dryRun == ['All']",
]

const namespaceTemplates: readonly Template[] = [
  () => 'namespaceObject == null',
  () => 'namespaceObject.metadata.name == request.namespace',
  random => `namespaceObject.metadata.labels['env'] == '${random.pick(['prod', 'test'])}'`,
  () => "namespaceObject.metadata.?labels[?'tier'].hasValue()",
  () => "namespaceObject.status.phase == 'Active'",
  () => "namespaceObject.spec.finalizers.exists(f, f == 'kubernetes')",
]

const paramTemplates: readonly Template[] = [
  () => 'params == null',
  () => 'params != null && has(params.metadata.name)',
  random => `size(object.metadata.name) < int(params.data.max) + ${smallInt(random)}`,
  () => 'params.data.level == object.data.level',
  () => 'object.metadata.name in params.spec.names',
  () => 'params.spec.size > 3',
  () => "params.metadata.?namespace.orValue('none') == request.namespace",
]

const authorizerTemplates: readonly Template[] = [
  random =>
    `authorizer.group('apps').resource('deployments').namespace(request.?namespace.orValue('')).check('${random.pick(['create', 'delete'])}').allowed()`,
  random => `authorizer.requestResource.check('${random.pick(['delete', 'update', 'create'])}').allowed()`,
  () => "authorizer.path('/healthz').check('get').allowed()",
  () =>
    "authorizer.serviceAccount(request.?namespace.orValue('default'), 'default').group('').resource('pods').check('get').allowed()",
  () =>
    "authorizer.group('').resource('configmaps').namespace(request.?namespace.orValue('x')).name('stored').check('update').reason() == ''",
]

/** Generates a boolean expression, possibly negated or compound. */
export function generateCondition(random: Random, scope: ExpressionScope, depth = 2): string {
  if (depth > 0 && random.chance(0.25)) {
    const operands = [
      generateCondition(random, scope, depth - 1),
      generateCondition(random, scope, depth - 1),
    ]
    return `(${operands.join(random.pick([') && (', ') || (']))})`
  }
  if (depth > 0 && random.chance(0.08)) return `!(${generateCondition(random, scope, depth - 1)})`
  if (scope.params && random.chance(0.35)) return random.pick(paramTemplates)(random)
  if (scope.authorizer && random.chance(0.07)) return random.pick(authorizerTemplates)(random)
  if (scope.variables.length > 0 && random.chance(0.4))
    return `variables.${random.pick(scope.variables)} == true`
  if (random.chance(0.08)) return random.pick(namespaceTemplates)(random)
  return random.pick(random.chance(0.3) ? requestTemplates : objectTemplates)(random)
}

/** Generates a string expression for a message or audit annotation. */
export function generateStringExpression(random: Random, scope: ExpressionScope): string {
  return random.pick<Template>([
    () => "'name: ' + object.metadata.name",
    () => "'size ' + string(size(object.metadata.name))",
    () => "'operation ' + request.operation",
    () => "object.missing.field + 'x'",
    () => "' '",
    () => "'two\\nlines'",
    () => "'labels ' + string(object.metadata.labels.size())",
    () => "object.spec.replicas > 3 ? 'many' : 'few'",
    ...(scope.params ? [() => "'by ' + params.metadata.name"] : []),
    ...(scope.variables.length > 0 ? [() => `string(variables.${scope.variables[0]})`] : []),
  ])(random)
}
