/** The contexts and snapshots for the pictures that need more clusters than the sample. */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { isolatedEnv } from '../support/cli.ts'
import type { AppOptions } from './app.ts'

/** A policy that limits replicas, with its binding and its parameter. */
export const replicaLimitYaml = (namespace: string, maxReplicas: number, action: string): string => `---
apiVersion: v1
kind: ConfigMap
metadata: {name: replica-limit, namespace: ${namespace}}
data: {max: "${maxReplicas}"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: replica-limit}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
  validations: [{expression: object.spec.replicas <= int(params.data.max)}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replica-limit}
spec:
  policyName: replica-limit
  validationActions: [${action}]
  paramRef: {name: replica-limit, namespace: ${namespace}, parameterNotFoundAction: Deny}
`

const clusterYaml = (maxReplicas: number, action: string, podSecurity: string): string => `
apiVersion: v1
kind: Namespace
metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: ${podSecurity}}}
${replicaLimitYaml('shop', maxReplicas, action)}`

const roleYaml = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: log-reader}
rules: [{apiGroups: [""], resources: [pods/log], verbs: [get]}]
`

/** These contexts are only listed, never opened. */
const contextNames: readonly string[] = ['development', 'edge-eu', 'edge-us']

const kubeconfigJson = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Config',
  clusters: contextNames.map(name => ({ name, cluster: { server: `https://${name}.example.com` } })),
  users: [{ name: 'alex', user: {} }],
  contexts: contextNames.map(name => ({ name, context: { cluster: name, user: 'alex', namespace: 'shop' } })),
})

/** Fills a home folder with a kubeconfig and the group `shop`, whose two snapshots differ. */
export async function writeExampleClusters(home: string): Promise<AppOptions> {
  const folder = settingsFolder(isolatedEnv(home), process.platform)
  const settings = {
    snapshots: [
      { id: 'snapshot-s', paths: [join(home, 'staging')], assumeComplete: true },
      { id: 'snapshot-p', paths: [join(home, 'production')], assumeComplete: true },
    ],
    clusterGroups: [{ name: 'shop', contexts: ['snapshot-s', 'snapshot-p'] }],
  }
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'settings.json'), JSON.stringify(settings))
  await writeFile(join(home, 'staging'), clusterYaml(10, 'Deny', 'restricted') + roleYaml)
  await writeFile(join(home, 'production'), clusterYaml(100, 'Warn', 'baseline'))
  await writeFile(join(home, 'kubeconfig'), kubeconfigJson)
  return { dataFolder: home, kubeconfig: join(home, 'kubeconfig') }
}
