import { announce } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'

/**
 * Adds kubeconfig files and shows the Clusters page.
 * @throws AppError for the first file that cannot be added
 */
export async function addKubeconfigs(paths: readonly string[]): Promise<void> {
  for (const path of paths) await engine.call('contexts.addPath', { path })
  navigate(urlFor.contexts())
  announce(paths.length === 1 ? `Added ${paths[0]}` : `Added ${paths.length} files`)
}
