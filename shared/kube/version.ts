/** The newest Kubernetes 1.x release that Gatehouse knows. */
export const newestMinor = 36

/** The minor number of `v1.36.3`, or of a snapshot's `nodes v1.36.3`. Null if the version is unknown. */
export function parseMinorVersion(serverVersion: string | undefined): number | null {
  const minor = /^(?:nodes )?v?1\.(\d+)/.exec(serverVersion ?? '')?.[1]
  return minor === undefined ? null : Number(minor)
}

export function getMinorOrNewest(serverVersion: string | undefined): number {
  return parseMinorVersion(serverVersion) ?? newestMinor
}
