import type { FindingId } from '#shared/admission/findings/ids.ts'
import { type Example, mutatingPolicyYaml, now, servingCertificate } from './builders.ts'
import { copyExamples } from './copyExamples.ts'
import { crdCases } from './crdExamples.ts'
import { engineCases } from './engineExamples.ts'
import {
  apiService,
  boundMutation,
  boundPolicy,
  condition,
  crd,
  day,
  excludeNamespaces,
  healthyMetrics,
  pod,
  podRules,
  sampleRun,
  serviceRef,
  webhookWithClient,
} from './snippets.ts'

/**
 * For each check, an example that triggers it and a nearly identical one that does not.
 * builders.ts defines the shorthands, such as `hook:`, and the named CA bundles, such as `soon`.
 */
export const cases: Readonly<Record<FindingId, Example | readonly Example[]>> = {
  ...crdCases,
  ...engineCases,
  'no-target': { failing: webhookWithClient('{}'), passing: 'hook: {}' },
  'address-refused': [
    {
      failing: webhookWithClient('{url: "http://a.example.com/x"}'),
      passing: webhookWithClient('{url: "https://a.example.com/x"}'),
    },
    {
      failing: webhookWithClient('{url: "https://u:p@a.example.com/x?y#z"}'),
      passing: webhookWithClient('{url: "https://a.example.com:8443"}'),
    },
    {
      failing: webhookWithClient('{url: "https://localhost/x"}'),
      passing: webhookWithClient('{url: "https://localhost.example.com/x"}'),
    },
  ],
  'service-missing': [
    {
      failing: webhookWithClient('{service: {namespace: acme, name: gone, path: /x}, caBundle: good}'),
      passing: 'hook: {}',
    },
    {
      failing: crd('{service: {namespace: acme, name: gone}, caBundle: good}'),
      passing: crd(`{${serviceRef}, caBundle: good}`),
    },
    {
      failing: apiService('{service: {namespace: acme, name: gone}, caBundle: good}'),
      passing: apiService('{service: {namespace: acme, name: hook, port: 443}, caBundle: good}'),
    },
  ],
  'service-port-missing': {
    failing: webhookWithClient(
      '{service: {namespace: acme, name: hook, port: 8443, path: /x}, caBundle: good}',
    ),
    passing: webhookWithClient('{service: {namespace: acme, name: hook, path: /x}, caBundle: good}'),
  },
  'service-no-endpoints': { failing: 'hook: {}', passing: 'hook: {}', failingState: { endpoints: [] } },
  'service-not-ready': {
    failing: 'hook: {}',
    passing: 'hook: {}',
    failingState: { endpoints: [false, false] },
    passingState: { endpoints: [true, false] },
  },
  'service-single-endpoint': {
    failing: 'hook: {}',
    passing: 'hook: {failurePolicy: Ignore}',
    failingState: { endpoints: [true] },
    passingState: { endpoints: [true] },
  },
  'service-path-odd': [
    {
      failing: webhookWithClient('{service: {namespace: acme, name: hook, path: check//x}, caBundle: good}'),
      passing: webhookWithClient('{service: {namespace: acme, name: hook, path: /check/x/}, caBundle: good}'),
    },
    {
      failing:
        'hook: {}\n---\nmutatingHook: {clientConfig: {service: {namespace: acme, name: hook}, caBundle: good}}',
      passing: webhookWithClient('{service: {namespace: acme, name: hook}, caBundle: good}'),
    },
  ],
  'ca-bundle-missing': [
    {
      failing: webhookWithClient(`{${serviceRef}}`),
      passing: webhookWithClient('{url: "https://a.example.com/x"}'),
    },
    { failing: crd(`{${serviceRef}}`), passing: crd(`{${serviceRef}}`, '[{name: v1, storage: true}]') },
  ],
  'ca-bundle-unreadable': {
    failing: webhookWithClient(`{${serviceRef}, caBundle: garbage}`),
    passing: 'hook: {}',
  },
  'ca-bundle-expired': [
    {
      failing: webhookWithClient(`{${serviceRef}, caBundle: expired}`),
      passing: webhookWithClient(`{${serviceRef}, caBundle: soon}`),
    },
    { failing: crd(`{${serviceRef}, caBundle: expired}`), passing: crd(`{${serviceRef}, caBundle: good}`) },
  ],
  'ca-bundle-not-yet-valid': {
    failing: webhookWithClient(`{${serviceRef}, caBundle: future}`),
    passing: 'hook: {}',
  },
  'ca-bundle-no-authority': {
    failing: webhookWithClient(`{${serviceRef}, caBundle: leaf}`),
    passing: 'hook: {}',
  },
  'ca-bundle-expires': { failing: webhookWithClient(`{${serviceRef}, caBundle: soon}`), passing: 'hook: {}' },
  'serving-certificate-untrusted': {
    failing: 'hook: {}',
    passing: 'hook: {}',
    failingState: { serving: servingCertificate({}, [{ type: 'untrusted', text: 'Issued by CN=other.' }]) },
    passingState: { serving: servingCertificate({}) },
  },
  'serving-certificate-name': {
    failing: 'hook: {}',
    passing: 'hook: {}',
    failingState: { serving: servingCertificate({}, [{ type: 'name', text: 'Hostname mismatch.' }]) },
    passingState: { serving: servingCertificate({}) },
  },
  'serving-certificate-expires': {
    failing: 'hook: {}',
    passing: 'hook: {}',
    failingState: { serving: servingCertificate({ notAfter: now + 2 * day }) },
    passingState: { serving: servingCertificate({ notAfter: now + 20 * day }) },
  },
  'review-versions': [
    {
      failing: 'hook: {admissionReviewVersions: [v2]}',
      passing: 'hook: {admissionReviewVersions: [v2, v1]}',
    },
    {
      failing: crd(`{${serviceRef}, caBundle: good}`).replace('[v1], clientConfig', '[v3], clientConfig'),
      passing: crd(`{${serviceRef}, caBundle: good}`),
    },
  ],
  'review-version-deprecated': {
    failing: 'hook: {admissionReviewVersions: [v1beta1]}',
    passing: 'hook: {admissionReviewVersions: [v1beta1, v1]}',
  },
  'api-service-unavailable': {
    failing: apiService(
      '{service: {namespace: acme, name: hook, port: 443}, caBundle: good}',
      '{conditions: [{type: Available, status: "False", reason: FailedDiscoveryCheck}]}',
    ),
    passing: apiService(
      '{service: {namespace: acme, name: hook, port: 443}, caBundle: good}',
      '{conditions: [{type: Available, status: "True"}]}',
    ),
  },
  'api-service-insecure': {
    failing: apiService('{service: {namespace: acme, name: hook, port: 443}, insecureSkipTLSVerify: true}'),
    passing: apiService('{service: {namespace: acme, name: hook, port: 443}, caBundle: good}'),
  },
  'webhook-deadlock': {
    failing: `hook: {${podRules}}`,
    passing: `hook: {${podRules}, ${excludeNamespaces('acme', 'kube-system')}}`,
    failingState: { endpoints: [false] },
    passingState: { endpoints: [false] },
  },
  'blocks-own-namespace': {
    failing: `hook: {${podRules}, ${excludeNamespaces('kube-system')}}`,
    passing: `hook: {${podRules}, ${excludeNamespaces('acme', 'kube-system')}}`,
  },
  'kube-system-not-excluded': [
    {
      failing: `hook: {${podRules}, ${excludeNamespaces('acme')}}`,
      passing: `hook: {${podRules}, ${excludeNamespaces('acme', 'kube-system')}}`,
    },
    {
      failing: `hook: {${podRules}, ${excludeNamespaces('acme')}, matchConditions: [{name: c, expression: 'request.userInfo.username != "alice"'}]}`,
      passing: `hook: {${podRules}, ${excludeNamespaces('acme')}, matchConditions: [{name: c, expression: 'request.namespace != "kube-system"'}]}`,
    },
  ],
  'wildcard-blast-radius': {
    failing: `hook: {rules: [{operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*']}]}`,
    passing: `hook: {rules: [{operations: ['*'], apiGroups: [example.com], apiVersions: ['*'], resources: ['*/*']}]}`,
  },
  'intercepts-reviews': {
    failing: `hook: {rules: [{operations: [CREATE], apiGroups: [authentication.k8s.io], apiVersions: [v1], resources: [tokenreviews]}]}`,
    passing: `hook: {failurePolicy: Ignore, rules: [{operations: [CREATE], apiGroups: [authentication.k8s.io], apiVersions: [v1], resources: [tokenreviews]}]}`,
  },
  'intercepts-leases': {
    failing: `hook: {rules: [{operations: [UPDATE], apiGroups: [coordination.k8s.io], apiVersions: [v1], resources: [leases]}]}`,
    passing: `hook: {${excludeNamespaces('kube-system', 'kube-node-lease')}, rules: [{operations: [UPDATE], apiGroups: [coordination.k8s.io], apiVersions: [v1], resources: [leases]}]}`,
  },
  'slow-chain': {
    failing: 'hooks: [{name: a.x.io, timeoutSeconds: 20}, {name: b.x.io, timeoutSeconds: 15}]',
    passing: 'hooks: [{name: a.x.io, timeoutSeconds: 20}, {name: b.x.io, timeoutSeconds: 14}]',
  },
  'blocks-dry-run': { failing: 'hook: {sideEffects: Some}', passing: 'hook: {sideEffects: NoneOnDryRun}' },
  'webhook-failing': {
    failing: 'hook: {}',
    passing: 'hook: {}',
    failingState: { metrics: { ...healthyMetrics, failed: 30 } },
    passingState: { metrics: { ...healthyMetrics, denied: 30 } },
  },
  'webhook-failing-open': {
    failing: 'hook: {failurePolicy: Ignore}',
    passing: 'hook: {failurePolicy: Ignore}',
    failingState: { metrics: { ...healthyMetrics, failed: 20 } },
    passingState: { metrics: healthyMetrics },
  },
  'webhook-slow': {
    failing: 'hook: {timeoutSeconds: 5}',
    passing: 'hook: {timeoutSeconds: 5}',
    failingState: { metrics: { ...healthyMetrics, 'le2.5': 90 } },
    passingState: { metrics: { calls: 3, 'le2.5': 2, 'le+Inf': 3 } },
  },
  'no-rules': { failing: 'hook: {rules: []}', passing: 'hook: {}' },
  'rules-not-served': {
    failing:
      'hook: {rules: [{operations: [CREATE], apiGroups: [extensions], apiVersions: [v1beta1], resources: [ingresses]}]}',
    passing: 'hook: {}',
  },
  'rules-exempt': [
    {
      failing: `hook: {rules: [{operations: ['*'], apiGroups: [admissionregistration.k8s.io], apiVersions: ['*'], resources: [validatingwebhookconfigurations]}]}`,
      passing: boundPolicy(
        `{matchConstraints: {resourceRules: [{operations: [DELETE], apiGroups: [admissionregistration.k8s.io], apiVersions: ['*'], resources: [validatingwebhookconfigurations]}]}, validations: [{expression: 'oldObject.metadata.name != "x"'}]}`,
      ),
    },
    {
      failing: boundMutation(
        `{matchConstraints: {resourceRules: [{operations: [CREATE, DELETE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]}}`,
      ),
      passing: boundMutation(
        `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]}}`,
      ),
    },
  ],
  'rule-redundant': {
    failing: `hook: {rules: [{operations: ['*'], apiGroups: [''], apiVersions: ['*'], resources: [configmaps]}, {operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}]}`,
    passing: `hook: {rules: [{operations: ['*'], apiGroups: [''], apiVersions: ['*'], resources: [configmaps]}, {operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [secrets]}]}`,
  },
  'rules-excluded': {
    failing: boundPolicy(
      `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}], excludeResourceRules: [{operations: ['*'], apiGroups: [''], apiVersions: ['*'], resources: ['*']}]}}`,
    ),
    passing: boundPolicy(
      `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}], excludeResourceRules: [{operations: ['*'], apiGroups: [''], apiVersions: ['*'], resources: ['*'], resourceNames: [kube-root-ca.crt]}]}}`,
    ),
  },
  'rules-disjoint': {
    failing: `policy: {}\n---\nbinding: {matchResources: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]}}`,
    passing: `policy: {}\n---\nbinding: {matchResources: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: ['*']}]}}`,
  },
  'reaches-nothing': {
    failing: 'hook: {namespaceSelector: {matchLabels: {team: unknown}}}',
    passing: 'hook: {namespaceSelector: {matchLabels: {team: shop}}}',
  },
  'connect-never-matches': {
    failing: `hook: {objectSelector: {matchExpressions: [{key: skip, operator: DoesNotExist}]}, rules: [{operations: [CONNECT], apiGroups: [''], apiVersions: [v1], resources: [pods/exec]}]}`,
    passing: `hook: {rules: [{operations: [CONNECT], apiGroups: [''], apiVersions: [v1], resources: [pods/exec]}]}`,
  },
  'exact-misses-versions': {
    failing:
      'hook: {matchPolicy: Exact, rules: [{operations: [CREATE], apiGroups: [autoscaling], apiVersions: [v2], resources: [horizontalpodautoscalers]}]}',
    passing:
      'hook: {matchPolicy: Exact, rules: [{operations: [CREATE], apiGroups: [autoscaling], apiVersions: [v1, v2], resources: [horizontalpodautoscalers]}]}',
  },
  'equivalent-converts': {
    failing:
      'hook: {rules: [{operations: [CREATE], apiGroups: [autoscaling], apiVersions: [v1], resources: [horizontalpodautoscalers]}]}',
    passing:
      'hook: {rules: [{operations: [CREATE], apiGroups: [autoscaling], apiVersions: [v2], resources: [horizontalpodautoscalers]}]}',
  },
  'object-selector-dodgeable': [
    {
      failing: 'hook: {objectSelector: {matchExpressions: [{key: skip, operator: NotIn, values: ["true"]}]}}',
      passing:
        'mutatingHook: {objectSelector: {matchExpressions: [{key: skip, operator: NotIn, values: ["true"]}]}}',
    },
    {
      failing:
        'policy: {}\n---\nbinding: {matchResources: {objectSelector: {matchLabels: {checked: "yes"}}}}',
      passing:
        'policy: {}\n---\nbinding: {validationActions: [Warn], matchResources: {objectSelector: {matchLabels: {checked: "yes"}}}}',
    },
  ],
  'scale-not-covered': {
    failing: boundPolicy(
      `{matchConstraints: {resourceRules: [{operations: [CREATE, UPDATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]}, validations: [{expression: object.spec.replicas <= 5}]}`,
    ),
    passing: boundPolicy(
      `{matchConstraints: {resourceRules: [{operations: [CREATE, UPDATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments, deployments/scale]}]}, validations: [{expression: object.spec.replicas <= 5}]}`,
    ),
  },
  'ephemeral-containers-not-covered': {
    failing: boundPolicy(
      `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]}, validations: [{expression: 'object.spec.containers.all(c, c.image != "")'}]}`,
    ),
    passing: boundPolicy(
      `{matchConstraints: {resourceRules: [{operations: [CREATE, UPDATE], apiGroups: [''], apiVersions: [v1], resources: [pods, pods/ephemeralcontainers]}]}, validations: [{expression: 'object.spec.containers.all(c, c.image != "")'}]}`,
    ),
  },
  'policy-not-bound': { failing: 'policy: {}', passing: boundPolicy('{}') },
  'binding-without-policy': { failing: 'binding: {policyName: gone}', passing: boundPolicy('{}') },
  'copy-outdated': copyExamples,
  'parameter-missing': {
    failing: `policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}}`,
    passing: `policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}}\n---\n{apiVersion: example.com/v1, kind: Limit, metadata: {name: l}}`,
  },
  'parameter-kind-not-served': {
    failing: `policy: {paramKind: {apiVersion: example.com/v9, kind: Limit}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}}`,
    passing: boundPolicy('{}'),
  },
  'parameter-invalid': {
    failing: `policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {paramRef: {name: l, namespace: shop, parameterNotFoundAction: Deny}}`,
    passing: boundPolicy('{}'),
  },
  'parameter-ignored': {
    failing: 'policy: {}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}}',
    passing: boundPolicy('{}'),
  },
  'parameter-null': {
    failing: 'policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {}',
    passing: boundPolicy('{}'),
  },
  'parameter-action-unset': {
    failing: `policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {paramRef: {name: l}}\n---\n{apiVersion: example.com/v1, kind: Limit, metadata: {name: l}}`,
    passing: `policy: {paramKind: {apiVersion: example.com/v1, kind: Limit}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Allow}}\n---\n{apiVersion: example.com/v1, kind: Limit, metadata: {name: l}}`,
  },
  'parameter-deadlock': {
    failing: `policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}\n---\nbinding: {paramRef: {name: l, namespace: shop, parameterNotFoundAction: Deny}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: l, namespace: shop}}`,
    passing: `policy: {paramKind: {apiVersion: v1, kind: ConfigMap}, matchConstraints: {${excludeNamespaces('shop')}, resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}]}}\n---\nbinding: {paramRef: {name: l, namespace: shop, parameterNotFoundAction: Deny}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: l, namespace: shop}}`,
  },
  'parameter-locks-new-namespaces': {
    failing: `policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}}`,
    passing: `policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}\n---\nbinding: {paramRef: {name: l, parameterNotFoundAction: Deny}, matchResources: {namespaceSelector: {matchLabels: {team: shop}}}}`,
  },
  'parameter-builtin-kind': {
    failing: `policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}\n---\nbinding: {paramRef: {name: l, namespace: shop, parameterNotFoundAction: Allow}}`,
    passing: `policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}\n---\nbinding: {paramRef: {name: l, namespace: shop, parameterNotFoundAction: Allow}}\n---\nbinding: {objectName: b2, paramRef: {name: l, namespace: shop, parameterNotFoundAction: Allow}}`,
  },
  'expression-invalid': [
    {
      failing: boundPolicy('{validations: [{expression: object.spec.replicas}]}'),
      passing: boundPolicy('{validations: [{expression: object.spec.replicas == 1}]}'),
    },
    { failing: condition('variables.x'), passing: condition('request.name != ""') },
  ],
  'expression-fails': {
    failing: boundPolicy('{}'),
    passing: boundPolicy('{}'),
    failingState: {
      sampleRuns: [{ ...sampleRun, failedCount: 1, example: { object: pod, message: 'no such key: x' } }],
    },
    passingState: { sampleRuns: [sampleRun] },
  },
  'condition-constant': [
    { failing: condition('1 > 2'), passing: condition('request.operation == "CREATE"') },
    {
      failing: boundPolicy('{validations: [{expression: "true"}]}'),
      passing: boundPolicy('{validations: [{expression: "false"}]}'),
    },
  ],
  'condition-namespace-object': {
    failing: condition('has(namespaceObject.metadata)'),
    passing: boundPolicy('{validations: [{expression: "namespaceObject.metadata.name != \'x\'"}]}'),
  },
  'object-null-on-delete': {
    failing: boundPolicy(
      `{matchConstraints: {resourceRules: [{operations: [CREATE, DELETE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}]}}`,
    ),
    passing: boundPolicy('{}'),
  },
  'type-warnings': {
    failing: `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: p, generation: 1}, spec: {matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [configmaps]}]}, validations: [{expression: object.x == 1}]}, status: {observedGeneration: 1, typeChecking: {expressionWarnings: [{fieldRef: 'spec.validations[0].expression', warning: 'v1, Kind=ConfigMap: ERROR: <input>:1:7: undefined field ''x'''}]}}}\n---\nbinding: {}`,
    passing: boundPolicy('{}'),
  },
  'cost-near-limit': [
    {
      failing: boundPolicy(
        `{validations: [{expression: 'authorizer.path("/a").check("get").allowed() && authorizer.path("/b").check("get").allowed() && authorizer.path("/c").check("get").allowed()'}]}`,
      ),
      passing: boundPolicy(
        `{validations: [{expression: 'authorizer.path("/a").check("get").allowed() && authorizer.path("/b").check("get").allowed()'}]}`,
      ),
    },
    {
      failing: boundPolicy('{}'),
      passing: boundPolicy('{}'),
      failingState: { sampleRuns: [{ ...sampleRun, highestCost: 600_000, costliestObject: pod }] },
      passingState: { sampleRuns: [{ ...sampleRun, highestCost: 400_000, costliestObject: pod }] },
    },
  ],
  'cost-grows': {
    failing: boundPolicy(
      '{validations: [{expression: "object.data.all(k, object.data.exists(other, other != k))"}]}',
    ),
    passing: boundPolicy('{validations: [{expression: "object.list.all(c, c.ports.all(p, p.port > 0))"}]}'),
  },
  'mutation-atomic': [
    {
      failing: boundMutation(
        `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]}, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{spec: Object.spec{tolerations: [Object.spec.tolerations{key: "a"}]}}'}}]}`,
      ),
      passing: boundMutation(
        `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]}, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{spec: Object.spec{containers: [Object.spec.containers{name: "a", image: "b"}]}}'}}]}`,
      ),
    },
    {
      failing: `${boundMutation(`{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [example.com], apiVersions: [v1], resources: [limits]}]}, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{spec: Object.spec{hosts: ["a"]}}'}}]}`)}\n---\n{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: limits.example.com}, spec: {versions: [{name: v1, storage: true, schema: {openAPIV3Schema: {properties: {spec: {properties: {hosts: {type: array}}}}}}}]}}`,
      passing: `${boundMutation(`{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [example.com], apiVersions: [v1], resources: [limits]}]}, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{spec: Object.spec{hosts: ["a"]}}'}}]}`)}\n---\n{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: limits.example.com}, spec: {versions: [{name: v1, storage: true, schema: {openAPIV3Schema: {properties: {spec: {properties: {hosts: {type: array, x-kubernetes-list-type: set}}}}}}}]}}`,
    },
  ],
  'mutation-panics-server': [
    {
      failing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/initContainers", value: [Object.spec.initContainers{name: "x"}]}]'}}]}`,
      ),
      passing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec", value: Object.spec{initContainers: [Object.spec.initContainers{name: "x"}]}}]'}}]}`,
      ),
    },
    {
      failing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/x", value: object.spec.containers.map(c, Object.spec.x{name: c.name})}]'}}]}`,
      ),
      passing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/x", value: [Object.spec.x{name: "a"}].map(x, x.name)}]'}}]}`,
      ),
    },
    {
      failing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/x", value: has(object.spec) ? {"a": Object.spec.x{}} : {}}]'}}]}`,
      ),
      passing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: 'object.spec.containers.map(c, JSONPatch{op: "add", path: "/spec/x/-", value: Object.spec.x{name: c.name}})'}}]}`,
      ),
    },
    {
      failing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/x", value: object.spec.x + [Object.spec.x{name: "a"}]}]'}}]}`,
      ),
      passing: boundMutation(
        `{mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/x", value: [Object.spec.x{name: "a"}] + [Object.spec.x{name: "b"}]}]'}}]}`,
      ),
    },
  ],
  'mutation-not-idempotent': {
    failing: boundMutation(
      `{reinvocationPolicy: IfNeeded, mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/containers/-", value: Object.spec.containers{name: "x"}}]'}}]}`,
    ),
    passing: boundMutation(
      `{reinvocationPolicy: IfNeeded, mutations: [{patchType: JSONPatch, jsonPatch: {expression: 'object.spec.containers.exists(c, c.name == "x") ? [] : [JSONPatch{op: "add", path: "/spec/containers/-", value: Object.spec.containers{name: "x"}}]'}}]}`,
    ),
  },
  'mutation-equivalent-version': [
    {
      failing: boundMutation(
        '{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [autoscaling], apiVersions: [v1], resources: [horizontalpodautoscalers]}]}}',
      ),
      passing: boundMutation(
        '{matchConstraints: {matchPolicy: Exact, resourceRules: [{operations: [CREATE], apiGroups: [autoscaling], apiVersions: [v1, v2], resources: [horizontalpodautoscalers]}]}}',
      ),
    },
    {
      failing: boundMutation(
        `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [events]}]}}`,
      ),
      passing: boundMutation(
        `{matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: ['', events.k8s.io], apiVersions: [v1], resources: [events]}]}}`,
      ),
    },
  ],
  'mutation-two-writers': [
    {
      failing: `${mutatingPolicyYaml('p', 'b', 'metadata: Object.metadata{labels: {"tier": "a"}}')}\n---\n${mutatingPolicyYaml('q', 'c', 'metadata: Object.metadata{labels: {"tier": "b"}}')}`,
      passing: `${mutatingPolicyYaml('p', 'b', 'metadata: Object.metadata{labels: {"tier": "a"}}')}\n---\n${mutatingPolicyYaml('q', 'c', 'metadata: Object.metadata{labels: {"zone": "b"}}')}`,
    },
  ],
  'reinvocation-mutual': {
    failing:
      'hooks: [{name: a.x.io, reinvocationPolicy: IfNeeded}, {name: b.x.io, reinvocationPolicy: IfNeeded}]',
    passing:
      'hooks: [{name: a.x.io, reinvocationPolicy: IfNeeded}, {name: b.x.io, reinvocationPolicy: Never}]',
  },
  'duplicate-webhook-name': {
    failing: 'hook: {objectName: one}\n---\nhook: {objectName: two}',
    passing: 'hook: {objectName: one}\n---\nmutatingHook: {objectName: two}',
  },
  'deprecated-version': {
    failing: `{apiVersion: admissionregistration.k8s.io/v1beta1, kind: ValidatingWebhookConfiguration, metadata: {name: old}, webhooks: []}`,
    passing: `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: new}, webhooks: []}`,
  },
  'declaration-refused': [
    { failing: 'hook: {name: short}', passing: 'hook: {name: a.b.c}' },
    { failing: 'policy: {}\n---\nbinding: {validationActions: [Deny, Warn]}', passing: boundPolicy('{}') },
  ],
}
