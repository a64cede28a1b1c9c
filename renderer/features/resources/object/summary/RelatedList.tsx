import { type ReactNode, use } from 'react'
import { Chip, Section, useDelay } from '#renderer/components/ui/index.ts'
import { toGap, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { urlFor } from '#renderer/routing/index.ts'
import type { LoadStatus, MapNode } from '#shared/ipc/index.ts'
import { getUnreadableCaveats } from '../../map/mapStatus.tsx'
import { groupRelatedNodes } from '../../map/relations.ts'
import { getNodeStatus } from '../../map/status.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { ObjectMapContext, useObjectMap } from '../tree/useObjectMap.ts'

/** The maximum number of objects listed per relation. The Map tab shows all of them. */
const maxPerRelation = 8

/** Lists the objects that are directly related to this one, such as its owner or mounted Secrets. */
export function RelatedList(): ReactNode {
  const { context, ref } = useCurrentObject()
  const map = useObjectMap()
  const { error } = use(ObjectMapContext)
  const isSlow = useDelay(200)
  useCaveats([
    ...(error === null ? [] : [toGap(`Could not load related objects: ${error.message}`)]),
    ...(map === null ? [] : getUnreadableCaveats(map)),
  ])
  if (error !== null) return <p className="help-text">Related objects are unknown.</p>
  const group = map?.groups[0]
  const currentNode = group?.nodes.find(node => node.isFocused)
  const relations = group && currentNode ? groupRelatedNodes(group, currentNode) : []
  if (map === null || (!map.complete && relations.length === 0))
    return isSlow ? <p className="help-text">Loading related objects…</p> : null
  if (relations.length === 0 && map.unreadable.length === 0) return null
  return (
    <Section
      title="Related"
      subtitle={map.unreadable.length > 0 ? 'incomplete' : undefined}
      actions={<a href={urlFor.object(context, ref, 'tree')}>Map</a>}
    >
      <ul className="spaced-column small">
        {relations.map(([relation, nodes]) => (
          <li key={relation}>
            <span className="caption-text">{relation}</span>
            <ul>
              {nodes.slice(0, maxPerRelation).map(node => (
                <li key={node.id} className={styles.relatedLine}>
                  <RelatedLink node={node} coverage={map} />
                </li>
              ))}
              {nodes.length > maxPerRelation && (
                <li className="help-text">{`${(nodes.length - maxPerRelation).toLocaleString()} more`}</li>
              )}
            </ul>
          </li>
        ))}
      </ul>
    </Section>
  )
}

function RelatedLink({
  node,
  coverage,
}: {
  readonly node: MapNode
  readonly coverage: LoadStatus
}): ReactNode {
  const { context, ref } = useCurrentObject()
  const target = node.object?.ref
  const { text, tone } = getNodeStatus(node, coverage)
  return (
    <>
      {node.type === 'stack' ? (
        <a href={urlFor.object(context, ref, 'tree')}>{node.title}</a>
      ) : (
        <>
          <span className="hint-text">{node.kind}</span>
          {target ? (
            <a className={styles.mono} href={urlFor.object(context, target)}>
              {node.title}
            </a>
          ) : (
            <span className={styles.mono}>{node.title}</span>
          )}
        </>
      )}
      {text !== '' && <Chip tone={tone ?? undefined}>{text}</Chip>}
    </>
  )
}
