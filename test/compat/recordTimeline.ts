import { join } from 'node:path'
import type { Cluster } from '../cluster/harness/index.ts'
import { type CliOptions, runCli } from '../support/cli.ts'

/** Records a creation, an update and a deletion, as a user who can read few kinds, to keep the files few. */
export async function recordTimeline(cluster: Cluster, options: CliOptions): Promise<void> {
  const resources = 'validatingadmissionpolicies,validatingadmissionpolicybindings'
  await cluster.kubectl([
    'create',
    'clusterrole',
    'policies',
    '--verb=get,list,watch',
    `--resource=${resources}`,
  ])
  const changes = [
    ['create', 'clusterrolebinding', 'policies', '--clusterrole=policies', '--user=viewer'],
    ['apply', '-f', join(import.meta.dirname, 'inputs/policy.yaml')],
    ['label', 'validatingadmissionpolicy', 'no-data', 'team=shop'],
    ['delete', 'validatingadmissionpolicybinding', 'no-data'],
  ]
  for (const args of changes) {
    await cluster.kubectl(args)
    await runCli(['timeline', '--kubeconfig', cluster.userKubeconfig('viewer')], options)
  }
}
