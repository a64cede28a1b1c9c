/**
 * Starts the platform fixture, prints a kubeconfig with its four contexts, and runs until it is stopped.
 * `--admission` adds a policy library, more webhooks and three faults.
 */
import { callExampleWebhooks, installAdmissionExample } from './admissionExample.ts'
import { writeCloudKubeconfig } from './contexts.ts'
import { startPlatform } from './index.ts'

const platform = await startPlatform()
if (process.argv.includes('--admission')) {
  await installAdmissionExample(platform)
  await callExampleWebhooks(platform)
  setInterval(() => void callExampleWebhooks(platform), 20_000)
}
for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.once(signal, () => void platform.stop().then(() => process.exit()))
process.stdout.write(`${JSON.stringify({ kubeconfig: await writeCloudKubeconfig(platform.cluster) })}\n`)
