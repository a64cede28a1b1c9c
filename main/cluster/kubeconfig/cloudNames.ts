import type { ContextEntry } from '#shared/ipc/index.ts'

export interface CloudName {
  readonly cluster: string
  readonly provider?: string
  readonly region?: string | undefined
  /** The AWS account, Google Cloud project, Azure resource group or OpenShift base domain. */
  readonly account?: string | undefined
  readonly user?: string
}

/** The names written by `aws eks update-kubeconfig`, eksctl, gcloud and `oc login`. */
const formats: readonly (readonly [provider: string, pattern: RegExp])[] = [
  ['EKS', /^arn:aws[a-z-]*:eks:(?<region>[^:]+):(?<account>\d+):cluster\/(?<cluster>.+)$/],
  ['EKS', /^(?:(?<user>.+)@)?(?<cluster>[^@.]+)\.(?<region>[^@.]+)\.eksctl\.io$/],
  [
    'GKE',
    /^(?:gke|connectgateway)_(?<account>[^_]+)_(?<region>global|[a-z-]+\d+(?:-[a-z])?)_(?<cluster>.+)$/,
  ],
  ['OpenShift', /^[^/]*\/(?:api-)?(?<cluster>[^/:]+):\d+\/(?<user>.+)$/],
]

/** Splits a generated context name into its parts. Any other name is returned whole, as `cluster`. */
export function parseCloudName({ name, server, user }: ContextEntry): CloudName {
  const host = /^\w+:\/\/([^/:]*)/.exec(server)?.[1] ?? ''
  for (const [provider, pattern] of formats) {
    const groups = pattern.exec(name)?.groups
    if (groups === undefined) continue
    // oc replaces the dots of the host with dashes, so only the server shows where the cluster name ends.
    const domain = name.includes(`/${host.replaceAll('.', '-')}:`)
      ? /^api\.(?<cluster>[^.]+)\.(?<account>.+)$/.exec(host)?.groups
      : undefined
    return { provider, cluster: name, ...groups, ...domain }
  }
  // az names a context after its cluster, and the user `clusterUser_GROUP_CLUSTER`.
  const region = /\.([^.]+)\.azmk8s\.io$/.exec(host)?.[1]
  if (region === undefined) return { cluster: name }
  const account = /^cluster(?:User|Admin)_(.+)_[^_]+$/.exec(user)?.[1]
  return { provider: 'AKS', cluster: name, region, account }
}
