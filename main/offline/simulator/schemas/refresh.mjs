// Regenerates this folder's discovery data, OpenAPI schemas (without descriptions) and Table columns from a
// real API server. Run it when the test cluster's Kubernetes version changes:
// node refresh.mjs KUBECONFIG
// KUBECONFIG must use token authentication, like the one that the test cluster writes.
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { request } from 'node:https'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import { parse } from 'yaml'

const folder = fileURLToPath(new URL('./', import.meta.url))

/** The API groups and versions that the sample cluster serves. */
const served = {
  '': ['v1'],
  'admissionregistration.k8s.io': ['v1'],
  'apiextensions.k8s.io': ['v1'],
  apps: ['v1'],
  'authentication.k8s.io': ['v1'],
  'authorization.k8s.io': ['v1'],
  autoscaling: ['v2'],
  batch: ['v1'],
  'certificates.k8s.io': ['v1'],
  'coordination.k8s.io': ['v1'],
  'discovery.k8s.io': ['v1'],
  'flowcontrol.apiserver.k8s.io': ['v1'],
  'networking.k8s.io': ['v1'],
  policy: ['v1'],
  'rbac.authorization.k8s.io': ['v1'],
  'scheduling.k8s.io': ['v1'],
  'storage.k8s.io': ['v1'],
}

const kubeconfig = parse(await readFile(process.argv[2] ?? '', 'utf8'))
const cluster = kubeconfig.clusters[0].cluster
const token = kubeconfig.users[0].user.token

function get(path, accept = 'application/json') {
  const options = {
    ca: Buffer.from(cluster['certificate-authority-data'], 'base64'),
    headers: { authorization: `Bearer ${token}`, accept },
  }
  return new Promise((resolve, reject) => {
    request(new URL(path, cluster.server), options, response => {
      const chunks = []
      response.on('data', chunk => chunks.push(chunk))
      response.on('end', () => {
        const text = Buffer.concat(chunks).toString('utf8')
        if (response.statusCode === 200) resolve(JSON.parse(text))
        else reject(new Error(`${path}: ${response.statusCode} ${text.slice(0, 200)}`))
      })
    })
      .on('error', reject)
      .end()
  })
}

/** Removes descriptions, but keeps properties that are named `description`. */
function withoutDescriptions(value, isFieldMap = false) {
  if (Array.isArray(value)) return value.map(item => withoutDescriptions(item))
  if (value === null || typeof value !== 'object') return value
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key, child]) => isFieldMap || key !== 'description' || typeof child !== 'string')
      .map(([key, child]) => [key, withoutDescriptions(child, key === 'properties' || key === 'schemas')]),
  )
}

const discoveryAccept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
const tableAccept = 'application/json;as=Table;v=v1;g=meta.k8s.io'

const coreGroup = await get('/api', discoveryAccept)
const namedGroups = await get('/apis', discoveryAccept)
const groups = [...coreGroup.items, ...namedGroups.items]
  .filter(group => (group.metadata.name ?? '') in served)
  .map(group => ({
    ...group,
    versions: group.versions.filter(version => served[group.metadata.name ?? ''].includes(version.version)),
  }))

const columns = {}
for (const group of groups) {
  const name = group.metadata.name ?? ''
  for (const version of group.versions) {
    const root = name === '' ? `/api/${version.version}` : `/apis/${name}/${version.version}`
    for (const resource of version.resources) {
      if (!resource.verbs.includes('list')) continue
      const table = await get(`${root}/${resource.resource}?limit=1`, tableAccept)
      columns[`${name}/${version.version}/${resource.resource}`] = table.columnDefinitions
    }
  }
}

await rm(`${folder}openapi`, { recursive: true, force: true })
await mkdir(`${folder}openapi`)
const paths = Object.keys((await get('/openapi/v3')).paths)
for (const path of paths) {
  const [root, group, version] = path.split('/')
  const isServed =
    root === 'api' ? path !== 'api' : root === 'apis' && (served[group] ?? []).includes(version)
  if (!isServed) continue
  const document = await get(`/openapi/v3/${path}`)
  const stripped = withoutDescriptions(document)
  const file = `${path.replaceAll('/', '_')}.json.gz`
  await writeFile(`${folder}openapi/${file}`, gzipSync(JSON.stringify(stripped), { level: 9 }))
}
const gzipJson = value => gzipSync(JSON.stringify(value), { level: 9 })
await writeFile(`${folder}discovery.json.gz`, gzipJson(groups))
await writeFile(`${folder}columns.json.gz`, gzipJson(columns))
await writeFile(`${folder}version.json`, `${JSON.stringify(await get('/version'), null, 2)}\n`)
