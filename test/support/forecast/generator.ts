/** Draws a change that the API server accepts. */
import { isDeepStrictEqual } from 'node:util'
import type { KubeObject } from '#shared/kube/index.ts'
import { pathOf, rejectionOf } from '../platform/api.ts'
import { pick } from '../random.ts'
import { type Case, type Change, referenceTo } from './case.ts'
import { isIsolated } from './copy.ts'
import { drawEdit } from './edits.ts'
import { drawRestriction } from './restrictions.ts'
import { loadSchema } from './schema.ts'
import { apply, findManifest, type Tenant } from './tenant.ts'

const operationWeights: Record<Change['operation'], number> = {
  misspell: 12,
  remove: 6,
  zero: 5,
  enlarge: 3,
  add: 6,
  delete: 6,
  restrict: 7,
  drain: 1,
}
/** Kinds with many fields are edited more often. The default is 1. */
const kindWeights: Record<string, number> = {
  Deployment: 5,
  StatefulSet: 5,
  DaemonSet: 5,
  CronJob: 5,
  Service: 3,
  Ingress: 4,
  ValidatingWebhookConfiguration: 4,
  CustomResourceDefinition: 3,
  APIService: 2,
  ValidatingAdmissionPolicy: 2,
  ValidatingAdmissionPolicyBinding: 2,
}
const maxDraws = 500

function pickWeighted<Item>(
  random: () => number,
  items: readonly Item[],
  weightOf: (item: Item) => number,
): Item {
  return pick(
    random,
    items.flatMap(item => new Array<Item>(weightOf(item)).fill(item)),
  )
}

async function draw(
  random: () => number,
  tenant: Tenant,
  operation: Change['operation'],
): Promise<Change | undefined> {
  if (operation === 'restrict') return drawRestriction(random, tenant)
  if (operation === 'drain')
    return {
      operation,
      target: referenceTo(findManifest(tenant, 'Node', pick(random, tenant.nodes))),
      manifests: [],
    }
  // The Pods of a deleted Node are collected only after a minute.
  if (operation === 'delete')
    return {
      operation,
      target: referenceTo(
        pick(
          random,
          tenant.manifests.filter(({ kind }) => kind !== 'Node'),
        ),
      ),
      manifests: [],
    }
  const manifest = pickWeighted(random, tenant.manifests, ({ kind }) => kindWeights[kind] ?? 1)
  return drawEdit(random, operation, manifest, await loadSchema(tenant.api, manifest))
}

function contentOf(item: KubeObject): object {
  return { ...item, status: undefined, metadata: [item.metadata.labels, item.metadata.annotations] }
}

async function isEffective(tenant: Tenant, manifest: KubeObject): Promise<boolean> {
  if (!isIsolated(tenant, manifest)) return false
  const after = apply(tenant.api, manifest, { dryRun: true })
  if (await rejectionOf(after)) return false
  const before = tenant.api.send('GET', pathOf(manifest))
  return (
    (await rejectionOf(before)) !== undefined ||
    !isDeepStrictEqual(contentOf(await before), contentOf(await after))
  )
}

export async function drawChange(
  random: () => number,
  tenant: Tenant,
): Promise<Pick<Case, 'change' | 'discardedDraws'>> {
  const operation = pickWeighted(
    random,
    Object.keys(operationWeights) as Change['operation'][],
    name => operationWeights[name],
  )
  for (let discardedDraws = 0; discardedDraws < maxDraws; discardedDraws++) {
    const change = await draw(random, tenant, operation)
    if (change && (await Promise.all(change.manifests.map(item => isEffective(tenant, item)))).every(Boolean))
      return { change, discardedDraws }
  }
  throw new Error(`The API server accepted none of ${maxDraws} draws of "${operation}".`)
}
