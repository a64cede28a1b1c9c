import { readVersionFile } from '../schemas.ts'

/** Returns the `/version` response for the bundled schemas, with a suffix to mark it as simulated. */
export function getVersionInfo(suffix: string): object {
  const upstream = readVersionFile()
  return { ...upstream, gitVersion: `${upstream.gitVersion}-${suffix}` }
}

/** Kubernetes minor version of the bundled schemas. */
export function builtInMinor(): number {
  return Number(/^v1\.(\d+)/.exec(readVersionFile().gitVersion)?.[1])
}
