/** Recognizes the files of support bundles and backups by their paths. */
import type { BuiltInKinds, KnownKind } from '#main/offline/simulator/catalog/builtInKinds.ts'

export interface LayoutFile {
  readonly layout: 'troubleshoot' | 'sonobuoy' | 'insights' | 'velero'
  /** The bundle's top folder, with a trailing slash. Null if the path is too common to prove a layout. */
  readonly root: string | null
  /** The kind of the file's objects, if the path names a known one. */
  readonly type: KnownKind | null
  /** The file has the collector's errors for `type` instead of objects. */
  readonly isErrorReport?: boolean
}

/** ` » ` separates an archive from a path inside it. */
export function toPosixPath(displayPath: string): string {
  return `/${displayPath.replace(/\\| » (?:\.\/)?/g, '/')}`
}

export function parseLayoutPath(displayPath: string, kinds: BuiltInKinds): LayoutFile | null {
  const path = toPosixPath(displayPath)
  return (
    parseTroubleshoot(path, kinds) ??
    parseSonobuoy(path, kinds) ??
    parseVelero(path, kinds) ??
    parseInsights(path, kinds)
  )
}

const abbreviations = new Map([
  ['pvs', 'persistentvolumes'],
  ['pvcs', 'persistentvolumeclaims'],
  ['pdbs', 'poddisruptionbudgets'],
  ['crd', 'customresourcedefinitions'],
])

function findKind(name: string, kinds: BuiltInKinds): KnownKind | null {
  return kinds.findByName(abbreviations.get(name) ?? name.replaceAll('-', ''))
}

/** Source: replicatedhq/troubleshoot, pkg/collect/cluster_resources.go. */
function parseTroubleshoot(path: string, kinds: BuiltInKinds): LayoutFile | null {
  const layout = 'troubleshoot'
  if (path.includes('/cluster-resources/custom-resources/'))
    return { layout, root: null, type: null, isErrorReport: path.endsWith('/custom-resources-errors.json') }
  const [, root, name = '', suffix] =
    /^(.*\/)cluster-resources\/([\w-]+?)(-errors|\/[^/]+)?\.json$/.exec(path) ?? []
  const type = findKind(name, kinds)
  return root && type ? { layout, root, type, isErrorReport: suffix === '-errors' } : null
}

/** Files are named `GROUP_VERSION_PLURAL.json`, or like `Pods.json` in old archives. Source: sonobuoy, pkg/client/results. */
function parseSonobuoy(path: string, kinds: BuiltInKinds): LayoutFile | null {
  const [, root, group, plural, oldName = ''] =
    /^(.*\/)resources\/(?:ns\/[^/]+|cluster|non-ns)\/(?:([a-z\d.-]*)_v[a-z\d]+_([^/]+)|([A-Z]\w+s)(?:\/[^/]+)?)\.json$/.exec(
      path,
    ) ?? []
  if (root === undefined) return null
  return {
    layout: 'sonobuoy',
    root,
    type: kinds.findByName(plural ?? oldName, group === 'core' ? '' : group),
  }
}

/** Source: Velero's "Output file format". Ark has no version folders. */
function parseVelero(path: string, kinds: BuiltInKinds): LayoutFile | null {
  const [, root, plural = '', group = ''] =
    /^(.*\/)resources\/([a-z\d-]+)(?:\.([^/]+))?\/(?:v\d[^/]*\/)?(?:cluster|namespaces\/[^/]+)\/[^/]+\.json$/.exec(
      path,
    ) ?? []
  const type = kinds.findByName(plural, group)
  return root && (type || group) ? { layout: 'velero', root, type } : null
}

const openShiftKinds = new Map(
  Object.entries({ clusteroperator: 'ClusterOperator', version: 'ClusterVersion' }).map(
    ([name, kind]): [string, KnownKind] => [
      name,
      {
        group: 'config.openshift.io',
        version: 'v1',
        kind,
        resource: `${kind.toLowerCase()}s`,
        namespaced: false,
      },
    ],
  ),
)

/** Source: openshift/insights-operator, docs/insights-archive-sample. */
function parseInsights(path: string, kinds: BuiltInKinds): LayoutFile | null {
  const [, root, name = '', rest = ''] =
    /^(.*\/)config\/(?:storage\/)?([a-z]+)((?:\/[^/]+){0,2})\.json$/.exec(path) ?? []
  const type = openShiftKinds.get(name) ?? findKind(name, kinds)
  if (root === undefined || type === null) return null
  const depth = name === 'version' ? 0 : type.namespaced ? 2 : 1
  if (rest.split('/').length - 1 !== depth) return null
  return { layout: 'insights', root: name === 'clusteroperator' || name === 'pod' ? root : null, type }
}
