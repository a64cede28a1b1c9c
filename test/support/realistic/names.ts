const tenants = [
  'billing',
  'catalog',
  'identity',
  'logistics',
  'marketing',
  'payments',
  'research',
  'support',
]
const platformNamespaces = [
  'shop',
  'data',
  'search',
  'blog',
  'monitoring',
  'argocd',
  'flux-system',
  'gateways',
]

const formatIndex = (index: number): string => String(index + 1).padStart(3, '0')
const tenantAt = (index: number): string => tenants[index % tenants.length] ?? ''

/** Names and values of the objects in the realistic fixture. */
export const realisticFixture = {
  /** The default namespace of the user `team`, and the only one in which it has permissions. */
  teamNamespace: 'shop',
  /** 200 namespaces, in addition to the four built-in ones. */
  namespaces: [
    ...platformNamespaces,
    ...Array.from({ length: 192 }, (_, index) => `tenant-${tenantAt(index)}-${formatIndex(index)}`),
  ],
  /** 300 policies with 50-character names, each with a binding of the same name. They match tenant namespaces only. */
  policies: Array.from({ length: 300 }, (_, index) =>
    `${tenantAt(index)}-workloads-must-not-use-reserved-label-prefixes`
      .slice(0, 46)
      .replace(/-$/, 's')
      .concat(`-${formatIndex(index)}`),
  ),
  releases: {
    /** Three revisions. Deployment, Service, Ingress, ConfigMap, Secret and ServiceAccount `checkout`, and hooks. */
    checkout: { namespace: 'shop', name: 'checkout' },
    /** Two revisions. The second adds a HorizontalPodAutoscaler. */
    storefront: { namespace: 'shop', name: 'storefront' },
    /** A StatefulSet with two bound volumes. */
    redis: { namespace: 'shop', name: 'redis' },
    /** Stored in ConfigMaps instead of Secrets. */
    dashboards: { namespace: 'monitoring', name: 'dashboards' },
  },
  /** The values that revision 3 of `checkout` changes. */
  lastUpgrade: {
    before: { tag: '2.3.0', logLevel: 'info', apiKey: 'first-api-key-5d1c' },
    after: { tag: '2.4.0', logLevel: 'debug', apiKey: 'second-api-key-9f3e' },
  },
  /** Manages Deployment and Service `search/search`. */
  application: { namespace: 'argocd', name: 'search' },
  /** Manages Deployment and Service `blog/blog`. */
  kustomization: { namespace: 'flux-system', name: 'blog' },
  gateway: { namespace: 'gateways', name: 'public' },
  /** Routes from the Gateway to Service `shop/storefront`. */
  route: { namespace: 'shop', name: 'storefront' },
  /** Owns the Gateway's TLS Secret, which has the same name. */
  certificate: { namespace: 'gateways', name: 'public-tls' },
  /** Owns the StatefulSet and the Service of the same name. */
  database: { namespace: 'data', name: 'orders' },
  /** Serves v1 (storage) and v1beta1, with validation rules and a conversion webhook. */
  databaseCrd: 'databases.db.example.com',
} as const
