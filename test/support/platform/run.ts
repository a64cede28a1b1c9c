/** Starts the platform fixture, prints a kubeconfig with its four contexts, and runs until it is stopped. */
import { writeCloudKubeconfig } from './contexts.ts'
import { startPlatform } from './index.ts'

const platform = await startPlatform()
for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.once(signal, () => void platform.stop().then(() => process.exit()))
process.stdout.write(`${JSON.stringify({ kubeconfig: await writeCloudKubeconfig(platform.cluster) })}\n`)
