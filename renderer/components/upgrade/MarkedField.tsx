import type { ReactNode } from 'react'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import { getWatchFailure, useStream } from '#renderer/platform/live/index.ts'
import { printYaml, withoutServerMetadata } from '#shared/diff/index.ts'
import { locateServerField } from '#shared/manifest/pathRange.ts'
import styles from './Report.module.css'

const contextLines = 5

/** The YAML around a field of a live object. If the field is missing, its parent is marked. */
export function MarkedField({
  context,
  objectRef,
  path,
}: ObjectProps & { readonly path: string }): ReactNode {
  const state = useStream('objects.watch', { context, ref: objectRef })
  const object = state.value?.object
  if (!object) return <p>{getWatchFailure(state)?.message ?? 'The object is not loaded.'}</p>
  const text = printYaml(path.startsWith('metadata') ? object : withoutServerMetadata(object))
  const lines = text.split(/^/m)
  const index = (locateServerField(text, 0, [], path)?.line ?? 1) - 1
  return (
    <pre className={`${styles.yaml} framed`}>
      {lines.slice(Math.max(0, index - contextLines), index).join('')}
      <mark>{lines[index]}</mark>
      {lines.slice(index + 1, index + 1 + contextLines).join('')}
    </pre>
  )
}
