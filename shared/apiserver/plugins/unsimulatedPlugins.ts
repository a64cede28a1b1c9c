import type { TraceRequest } from '#shared/apiserver/request/types.ts'

interface UnsimulatedPlugin {
  readonly plugin: string
  /** The requests that the plugin handles, as `group/resource[/subresource]`. */
  readonly resources: readonly string[]
  readonly description: string
}

/** Plugins that are enabled by default but not simulated. */
const unsimulatedPlugins: readonly UnsimulatedPlugin[] = [
  {
    plugin: 'CertificateApproval',
    resources: ['certificates.k8s.io/certificatesigningrequests/approval'],
    description: 'checks the "approve" permission on the signer',
  },
  {
    plugin: 'CertificateSigning',
    resources: ['certificates.k8s.io/certificatesigningrequests/status'],
    description: 'checks the "sign" permission on the signer',
  },
  {
    plugin: 'CertificateSubjectRestriction',
    resources: ['certificates.k8s.io/certificatesigningrequests'],
    description: 'rejects client certificates for the group system:masters',
  },
  {
    plugin: 'ClusterTrustBundleAttest',
    resources: ['certificates.k8s.io/clustertrustbundles'],
    description: 'checks the "attest" permission on the signer',
  },
  {
    plugin: 'PodTopologyLabels',
    resources: ['/pods', '/pods/binding'],
    description: 'copies node topology labels to a bound Pod',
  },
  {
    plugin: 'PodResizeValidator',
    resources: ['/pods/resize'],
    description: 'rejects resizes that the node cannot support',
  },
]

/** Describes the trace's assumptions about plugins that are not simulated. */
export function getPluginAssumptions(request: TraceRequest): readonly string[] {
  const { group, resource } = request.resource
  const target = `${group}/${resource}${request.subresource === '' ? '' : `/${request.subresource}`}`
  const assumptions = unsimulatedPlugins
    .filter(({ resources }) => resources.includes(target))
    .map(
      ({ plugin, description }) =>
        `The ${plugin} plugin, which ${description}, is assumed to allow the request unchanged.`,
    )
  const isNode = request.user.groups.includes('system:nodes')
  const restriction = isNode
    ? ['The NodeRestriction plugin is assumed to be disabled, which is the default. Many clusters enable it.']
    : []
  return [
    ...assumptions,
    ...restriction,
    'The trace assumes that only the default built-in admission plugins are enabled.',
  ]
}
