import { boundPolicy } from './snippets.ts'

const crd = (stored: string): string =>
  `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: limits.example.com}, spec: {group: example.com, versions: [{name: v1, served: true, storage: true}, {name: v1beta1, served: false}]}, status: {storedVersions: [${stored}]}}`
const rule = (versions: string, resource = 'limits'): string =>
  `{operations: [CREATE], apiGroups: [example.com], apiVersions: [${versions}], resources: ['${resource}']}`
const webhook = (...rules: readonly string[]): string => `${crd('v1')}\n---\nhook: {rules: [${rules}]}`
const policy = (versions: string): string =>
  `${crd('v1')}\n---\n${boundPolicy(`{matchConstraints: {resourceRules: [${rule(versions)}]}}`)}`

export const crdCases = {
  'crd-stored-versions-stale': { failing: crd('v1beta1, v1'), passing: crd('v1') },
  'rules-version-missing': [
    { failing: policy('v1alpha1'), passing: policy('v1beta1') },
    { failing: policy('v2, v3'), passing: policy('v1, v2') },
    { failing: webhook(rule('v2')), passing: webhook(rule('v2'), rule('v1')) },
    { failing: webhook(rule('v2', '*')), passing: webhook(rule("'*'", '*')) },
    { failing: webhook(rule('v2', 'limits/status')), passing: webhook(rule('v2', 'others')) },
  ],
}
