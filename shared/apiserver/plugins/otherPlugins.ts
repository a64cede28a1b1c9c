import type { TraceRequest } from '#shared/apiserver/request/types.ts'

interface OtherPlugin {
  readonly plugin: string
  /** The requests that the plugin handles, as `group/resource[/subresource]`. */
  readonly on: readonly string[]
  readonly does: string
}

/** Plugins that are enabled by default but not simulated. */
const onByDefault: readonly OtherPlugin[] = [
  {
    plugin: 'CertificateApproval',
    on: ['certificates.k8s.io/certificatesigningrequests/approval'],
    does: 'checks the "approve" permission on the signer',
  },
  {
    plugin: 'CertificateSigning',
    on: ['certificates.k8s.io/certificatesigningrequests/status'],
    does: 'checks the "sign" permission on the signer',
  },
  {
    plugin: 'CertificateSubjectRestriction',
    on: ['certificates.k8s.io/certificatesigningrequests'],
    does: 'rejects client certificates for the group system:masters',
  },
  {
    plugin: 'ClusterTrustBundleAttest',
    on: ['certificates.k8s.io/clustertrustbundles'],
    does: 'checks the "attest" permission on the signer',
  },
  {
    plugin: 'PodTopologyLabels',
    on: ['/pods', '/pods/binding'],
    does: 'copies node topology labels to a bound Pod',
  },
  {
    plugin: 'PodResizeValidator',
    on: ['/pods/resize'],
    does: 'rejects resizes that the node cannot support',
  },
]

/** Describes the trace's assumptions about plugins that are not simulated. */
export function assumedPlugins(request: TraceRequest): readonly string[] {
  const { group, resource } = request.resource
  const target = `${group}/${resource}${request.subresource === '' ? '' : `/${request.subresource}`}`
  const others = onByDefault
    .filter(({ on }) => on.includes(target))
    .map(
      ({ plugin, does }) => `The ${plugin} plugin, which ${does}, is assumed to allow the request unchanged.`,
    )
  const isNode = request.user.groups.includes('system:nodes')
  const restriction = isNode
    ? ['The NodeRestriction plugin is assumed to be disabled, which is the default. Many clusters enable it.']
    : []
  return [
    ...others,
    ...restriction,
    'The trace assumes that only the default built-in admission plugins are enabled.',
  ]
}
