import {
  createExplanation,
  type Explanation,
  explainMissing,
  toUnlinkedObject,
} from '#main/cluster/diagnosis/index.ts'
import { createLink, type Link, linkByName, podKind, pvcKind } from '#main/cluster/model/index.ts'
import { kinds, namespaceOf, referencesOf } from '#shared/kinds/index.ts'
import { at, getListError, type KubeObject, listAt, stringMapAt, textAt } from '#shared/kube/index.ts'
import { findNode, listBindingMismatches, selectNodeByName } from '#shared/scheduling/index.ts'
import type { Capacity } from './capacity.ts'
import { isExpected } from './expected.ts'
import { explainPodDenial, findClaimDenial } from './nextPod.ts'
import { findQuotaDenial } from './quotas.ts'
import { isActivePod, isServingPod, labelOf, outlineOf, type Workload } from './workloads.ts'

interface PodVolumes {
  /** The volumes that the Pod's claims are already bound to. */
  readonly volumes: readonly KubeObject[]
  readonly blocker: Explanation | null
}

/** Checks the claims of one workload's new Pods, which compete for the same volumes. */
export class ClaimChecker {
  readonly #capacity: Capacity
  readonly #workload: Workload
  readonly #isHypothetical: boolean
  /** The new claims that have passed, by name. */
  readonly #created = new Map<string, KubeObject>()
  /** The claim that each available volume is kept for. */
  readonly #reserved = new Map<KubeObject, string>()

  constructor(capacity: Capacity, workload: Workload, isHypothetical: boolean) {
    this.#isHypothetical = isHypothetical
    this.#capacity = capacity
    this.#workload = workload
  }

  check(pod: KubeObject): PodVolumes {
    const { cluster } = this.#capacity
    const volumes: KubeObject[] = []
    for (const volume of listAt(pod, 'spec', 'volumes')) {
      const ephemeral = at(volume, 'ephemeral', 'volumeClaimTemplate')
      const name = ephemeral
        ? `${pod.metadata.name}-${textAt(volume, 'name')}`
        : textAt(volume, 'persistentVolumeClaim', 'claimName')
      if (name === '') continue
      const link = linkByName(cluster.model, pvcKind, namespaceOf(pod), name)
      const template =
        ephemeral ??
        listAt(this.#workload.object, 'spec', 'volumeClaimTemplates').find(
          item => at(item, 'metadata', 'name') === at(volume, 'name'),
        )
      const claim = cluster.objects(pvcKind, link.namespace).get(name)
      const volumeName = textAt(claim, 'spec', 'volumeName')
      const bound = volumeName && cluster.readNamed(linkByName(cluster.model, kinds.volume, '', volumeName))
      if (bound) volumes.push(bound)
      const blocker = claim === undefined ? this.#checkAbsent(link, template) : this.#checkStored(link, claim)
      if (blocker !== null) return { volumes, blocker }
      const conflict = bound ? this.#checkAttachment(link, bound, pod) : null
      if (conflict !== null) return { volumes, blocker: conflict }
    }
    return { volumes, blocker: null }
  }

  /** A ReadWriteOnce volume stays attached to the node of the Pod that uses it. */
  #checkAttachment(link: Link, volume: KubeObject, pod: KubeObject): Explanation | null {
    const capacity = this.#capacity
    const { cluster, stopped } = capacity
    const driverName = textAt(volume, 'spec', 'csi', 'driver')
    if (driverName === '' || listAt(volume, 'spec', 'accessModes').join() !== 'ReadWriteOnce') return null
    const user = [
      ...cluster.model
        .findReferrers(link, podKind)
        .resources.filter(item => isServingPod(item) && !stopped.has(item))
        .map(outlineOf),
      ...this.#findStartedUsers(link),
    ][0]
    const node = textAt(user, 'spec', 'nodeName')
    if (user === undefined || node === '') return null
    const fits = (operator: 'In' | 'NotIn'): boolean => {
      const limited = { ...volume, spec: { nodeAffinity: { required: selectNodeByName(node, operator) } } }
      return findNode(pod, [volume, limited], capacity).node !== null
    }
    if (!fits('NotIn')) return null
    if (
      at(
        cluster.objects({ group: 'storage.k8s.io', kind: 'CSIDriver' }, '').get(driverName),
        'spec',
        'attachRequired',
      ) === false
    )
      return null
    if (!fits('In'))
      return createExplanation('volume', cluster.find(link) ?? toUnlinkedObject(link), {
        title: `PVC ${link.name} cannot be attached to a second node`,
        detail: `Pod ${user.metadata.name} uses the ReadWriteOnce volume, and the new Pod does not fit on its node. Use the Recreate strategy.`,
      })
    const { resource } = this.#workload
    if (!this.#isHypothetical)
      cluster.context.gaps.add(
        `New Pods of ${labelOf(resource)} start only if the scheduler happens to choose the node that has the ReadWriteOnce PVC ${link.name}. Use one replica and the Recreate strategy.`,
      )
    return null
  }

  #findStartedUsers(link: Link): readonly KubeObject[] {
    const { cluster, started } = this.#capacity
    return started.filter(pod =>
      referencesOf(pod).some(item => createLink(cluster.model, item).id === link.id),
    )
  }

  #checkStored(link: Link, claim: KubeObject): Explanation | null {
    const { cluster, stopped } = this.#capacity
    const explain = (title: string): Explanation =>
      createExplanation('volume', cluster.find(link) ?? toUnlinkedObject(link), { title })
    if (claim.metadata.deletionTimestamp !== undefined) return explain(`PVC ${link.name} is being deleted`)
    const isInUse = (): boolean =>
      cluster.model
        .findReferrers(link, podKind)
        .resources.some(pod => isActivePod(pod) && !stopped.has(pod)) ||
      this.#findStartedUsers(link).length > 0
    if (listAt(claim, 'spec', 'accessModes').includes('ReadWriteOncePod') && isInUse())
      return explain(`PVC ${link.name} is ReadWriteOncePod, and another Pod uses it`)
    return textAt(claim, 'spec', 'volumeName') === '' ? this.#checkBinding(link, claim) : null
  }

  #checkAbsent(link: Link, template: unknown): Explanation | null {
    const { cluster } = this.#capacity
    const { namespace, name } = link
    if (this.#created.has(name) || !cluster.isMissing(link)) return null
    if (template === undefined) return isExpected(cluster, link) ? null : explainMissing(null, link)
    const { object } = this.#workload
    // Source: getPersistentVolumeClaims in kubernetes, pkg/controller/statefulset.
    const isOfStatefulSet = listAt(object, 'spec', 'volumeClaimTemplates').includes(template)
    const labels = {
      ...stringMapAt(template, 'metadata', 'labels'),
      ...(isOfStatefulSet && stringMapAt(object, 'spec', 'selector', 'matchLabels')),
    }
    const annotations = stringMapAt(template, 'metadata', 'annotations') ?? {}
    const claim = {
      apiVersion: 'v1',
      kind: pvcKind.kind,
      metadata: { namespace, name, labels, annotations },
      spec: at(template, 'spec'),
    }
    const denial = findQuotaDenial(this.#capacity, claim, [...this.#created.values()])
    const blocker =
      findClaimDenial(cluster, this.#workload, claim) ??
      (denial === null ? this.#checkBinding(link, claim) : explainPodDenial(cluster, this.#workload, denial))
    if (blocker === null) this.#created.set(name, claim)
    return blocker
  }

  #checkBinding(link: Link, claim: KubeObject): Explanation | null {
    const { cluster } = this.#capacity
    const { model } = cluster
    const classes = cluster.objects(kinds.storageClass, '')
    const defaultClass = [...classes.values()].find(({ metadata }) =>
      Object.entries(metadata.annotations ?? {}).some(
        ([key, value]) => key.endsWith('kubernetes.io/is-default-class') && value === 'true',
      ),
    )
    const className = String(at(claim, 'spec', 'storageClassName') ?? defaultClass?.metadata.name ?? '')
    const storageClass = classes.get(className)
    if (storageClass !== undefined && storageClass.provisioner !== 'kubernetes.io/no-provisioner') return null
    const volume = [...cluster.objects(kinds.volume, '').values()].find(
      item =>
        (this.#reserved.get(item) ?? link.name) === link.name &&
        listBindingMismatches(claim, className, item).length === 0,
    )
    if (volume !== undefined) this.#reserved.set(volume, link.name)
    const isKnown = [kinds.storageClass, kinds.volume].every(
      ({ group, kind }) => getListError(model.sources.readKind(group, kind)) === null,
    )
    if (volume !== undefined || !isKnown) return null
    if (className !== '' && storageClass === undefined)
      return explainMissing(null, linkByName(model, kinds.storageClass, '', className))
    return createExplanation('volume', toUnlinkedObject(link), {
      title: `PVC ${link.name} cannot be bound`,
      detail: 'No available PersistentVolume matches the claim, and no StorageClass provisions one.',
    })
  }
}
