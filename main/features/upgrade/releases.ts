import { waitForSettled } from '#main/cluster/live/index.ts'
import type { HelmRevision, HelmRevisions, StreamSource } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import type { Check } from './check.ts'

const isLoaded = ({ isLoading, revisions }: HelmRevisions): boolean =>
  !isLoading && revisions.every(revision => revision.isLoaded)

/** The revision that `helm upgrade` starts from for each release: the deployed one, or else the latest. */
export async function readReleases(check: Check): Promise<readonly HelmRevision[]> {
  const { context } = check.api
  const releases: HelmRevision[] = []
  for (const latest of await readRevisions(check, notify =>
    check.views['helm.releases']({ context }, notify),
  )) {
    const { namespace, name, status } = latest
    if (status === 'uninstalled' || (check.namespace && namespace !== check.namespace)) continue
    const history =
      status === 'deployed'
        ? []
        : await readRevisions(check, notify =>
            check.views['helm.history']({ context, namespace, name }, notify),
          )
    const release = history.find(revision => revision.status === 'deployed') ?? latest
    if (release.error === null) releases.push(release)
    else check.incomplete.add(`Could not check Helm release ${namespace}/${name}. ${release.error.message}`)
  }
  return releases
}

async function readRevisions(
  { signal, incomplete }: Check,
  open: (notify: () => void) => StreamSource<never, HelmRevisions>,
): Promise<readonly HelmRevision[]> {
  const result = await waitForSettled(open, isLoaded, signal)
  if (result.gap !== null) incomplete.add(`Could not check all Helm releases. ${result.gap.message}`)
  if (result.isStale || !isLoaded(result)) incomplete.add('Could not load the current Helm releases.')
  return result.revisions
}

export function linkToRelease({ namespace, name }: HelmRevision): LinkedObject {
  return { kind: 'HelmRelease', namespace, name, ref: null }
}
