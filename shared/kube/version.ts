/** The newest Kubernetes 1.x release that Gatehouse knows. */
export const newestMinor = 36

/** The minor number of a version such as `v1.36.3`. Falls back to `newestMinor`. */
export function minorOf(serverVersion: string | undefined): number {
  const minor = Number(/^v?1\.(\d+)/.exec(serverVersion ?? '')?.[1])
  return Number.isInteger(minor) ? minor : newestMinor
}
