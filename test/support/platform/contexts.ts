import { readFile, writeFile } from 'node:fs/promises'
import { parse, stringify } from 'yaml'
import type { Cluster } from '../../cluster/harness/index.ts'

/** The first is the current context. The names of the last two differ only in their project. */
export const cloudContexts = [
  'arn:aws:eks:us-east-1:123456789012:cluster/platform-prod-us-east-1',
  'arn:aws:eks:us-east-1:123456789012:cluster/platform-prod-us-east-2',
  'gke_acme-staging_europe-west1_platform',
  'gke_acme-testing_europe-west1_platform',
] as const

/** Writes a kubeconfig in which every cloud-style context is the admin of this cluster. Returns its path. */
export async function writeCloudKubeconfig(cluster: Cluster): Promise<string> {
  const config = parse(await readFile(cluster.userKubeconfig('admin'), 'utf8'))
  const [{ context }] = config.contexts
  const contexts = cloudContexts.map(name => ({ name, context: { ...context } }))
  const path = `${cluster.kubeconfig}.cloud`
  await writeFile(path, stringify({ ...config, contexts, 'current-context': cloudContexts[0] }))
  return path
}
