import { type LinePath, type YamlLine, yamlLines } from '#shared/diff/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'

/** An object's YAML, with the field path of each line. */
export interface YamlDocument {
  readonly text: string
  /** Returns the field names and list indices for a 1-based line. Empty outside any field. */
  pathAt(line: number): readonly (string | number)[]
}

/**
 * @param includeManagedFields Whether to include managedFields and the last-applied annotation, which often
 * make up half of an object.
 */
export function createYamlDocument(object: KubeObject, includeManagedFields: boolean): YamlDocument {
  const lines = yamlLines(includeManagedFields ? object : omitApplyMetadata(object))
  return {
    text: `${lines.map(line => line.text).join('\n')}\n`,
    pathAt: lineNumber => getLinePath(lines[lineNumber - 1]),
  }
}

const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration'

/** Whether the object has managedFields or the last-applied annotation. */
export function hasApplyMetadata({ metadata }: KubeObject): boolean {
  return metadata?.managedFields !== undefined || metadata?.annotations?.[lastAppliedKey] !== undefined
}

function omitApplyMetadata(object: KubeObject): KubeObject {
  if (!hasApplyMetadata(object)) return object
  const { managedFields: _managedFields, annotations, ...metadata } = object.metadata
  if (!isMapping(annotations)) return { ...object, metadata }
  const { [lastAppliedKey]: _lastApplied, ...rest } = annotations
  if (Object.keys(rest).length === 0) return { ...object, metadata }
  return { ...object, metadata: { ...metadata, annotations: rest } }
}

function getLinePath(line: YamlLine | undefined): readonly (string | number)[] {
  const path: (string | number)[] = []
  for (let node: LinePath | null = line?.path ?? null; node !== null; node = node.parent)
    path.unshift(node.element)
  return path
}
