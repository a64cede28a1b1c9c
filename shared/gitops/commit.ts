/** Turns a change of a managed object into the text to commit to its source. */

import { type MergeSchema, printYaml } from '#shared/diff/index.ts'
import { getArgoSources, kindOf, namespaceOf } from '#shared/kinds/index.ts'
import {
  type Fields,
  fieldsOf,
  identityOf,
  isSet,
  type KubeObject,
  listAt,
  namespacedName,
  textAt,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { containsSecretData } from '#shared/secrets/index.ts'
import { hashText } from '#shared/text/index.ts'
import { createOriginLookup, listChangedFields } from './fields.ts'
import {
  containsValues,
  formatManager,
  isInInventory,
  isSuspended,
  locateSources,
  type Manager,
  type SourceLocation,
} from './manager.ts'
import { createMergePatch } from './mergePatch.ts'
import { predictRevert } from './predictRevert.ts'

type PatchFormat = 'kustomize' | 'postRenderer' | 'values' | 'fields'

export interface Commit {
  /** For example `Flux Kustomization flux-system/apps`. */
  readonly manager: string
  /** Empty if unknown. */
  readonly sources: readonly SourceLocation[]
  readonly format: PatchFormat | 'manifest' | 'removal' | 'edit'
  /** What to do with `text`. */
  readonly instruction: string
  /** YAML. Empty for `removal` and `edit`. */
  readonly text: string
  readonly notes: readonly string[]
}

type Content = Pick<Commit, 'format' | 'instruction' | 'text'>

const instructions: Readonly<Record<PatchFormat, string>> = {
  kustomize:
    'Save this file next to kustomization.yaml, and list it there under “transformers”. If there is no kustomization.yaml, set the fields under “patch” in the object’s manifest.',
  postRenderer:
    'Add this to spec.postRenderers of the HelmRelease, or change the chart’s values to the same effect.',
  values: 'Change the chart’s values so that it renders these fields.',
  fields: 'Set these fields in the object’s manifest.',
}
/** Kustomize appends this to the name of a generated ConfigMap or Secret after it has applied all patches. */
const hashSuffix = /-[245-9bcdfghkmt]{10}$/m

/**
 * Returns null if a commit cannot make the change. If `before` and `after` are the same object, the user has to
 * supply the values. For a new object, `manager` is that of a related object.
 */
export function createCommit(change: ObjectChange, owner: Manager, schema: MergeSchema): Commit | null {
  const object = change.before ?? change.after
  if (object === null || object.kind === 'Secret' || owner.kind === 'release') return null
  // A policy can embed a Secret, and a patch repeats whole lists.
  if (containsSecretData(change.before) || containsSecretData(change.after)) return null
  // A new object is not part of the chart, and belongs next to the manifest that installs it.
  const manager = (change.before === null && owner.parent) || owner
  const content = createContent(change, object, manager, schema)
  if (content === null) return null
  const isSubstituted = [manager, manager.parent].some(item => isSet(item?.object, 'spec', 'postBuild'))
  return {
    ...content,
    ...(isSubstituted && { text: content.text.replaceAll('${', () => '$${') }),
    manager: formatManager(manager),
    sources: locateSources(manager),
    notes: listNotes(content, object, manager),
  }
}

function createContent(
  { before, after }: ObjectChange,
  object: KubeObject,
  manager: Manager,
  schema: MergeSchema,
): Content | null {
  const label = `${object.kind} ${namespacedName(identityOf(object))}`
  const format = chooseFormat(manager)
  const isChart = format === 'values' || format === 'postRenderer'
  if (before === null) {
    const instruction =
      format === 'values' && !containsValues(manager)
        ? 'Add this manifest to the chart’s templates.'
        : 'Add this manifest. If the folder has a kustomization.yaml, list the file there under “resources”.'
    return { format: 'manifest', instruction, text: printYaml(after) }
  }
  if (after === null)
    return {
      format: 'removal',
      text: '',
      instruction: isChart
        ? `Change the chart’s values so that it omits ${label}.`
        : `Remove the manifest of ${label}.`,
    }
  if (after === before)
    return {
      format: 'edit',
      text: '',
      instruction: isChart ? `Change the chart’s values for ${label}.` : `Edit the manifest of ${label}.`,
    }
  const revert = predictRevert({ before, after, schema, fieldManager: '' }, manager)
  // The manager would not apply the commit.
  if (revert === null || (revert.outcome === 'stays' && revert.reason !== 'undeclared')) return null
  const fields = createMergePatch(before, after, createOriginLookup(before, manager.kind))
  return fields === undefined
    ? null
    : { format, instruction: instructions[format], text: printPatch(format, before, fields, manager) }
}

function chooseFormat({ kind, object }: Manager): PatchFormat {
  if (kind !== 'Application') return kind === 'HelmRelease' ? 'postRenderer' : 'kustomize'
  const sources = getArgoSources(object)
  const type = textAt(object, 'status', 'sourceType')
  if (type === 'Helm' || sources.some(source => source.chart || source.helm)) return 'values'
  return type === 'Kustomize' || sources.some(source => source.kustomize) ? 'kustomize' : 'fields'
}

function printPatch(format: PatchFormat, object: KubeObject, fields: Fields, manager: Manager): string {
  const {
    apiVersion,
    kind,
    metadata: { name },
  } = object
  const patch = printYaml({ ...fields, apiVersion, kind, metadata: { name, ...fieldsOf(fields.metadata) } })
  if (format === 'values' || format === 'fields') return patch
  const entry = { target: createTarget(object, manager), patch }
  if (format === 'postRenderer') return printYaml([{ kustomize: { patches: [entry] } }])
  // Unlike an entry in `patches`, a transformer runs after namePrefix, namespace, images and replicas.
  const metadata = { name: `patch-${hashText(JSON.stringify(entry))}` }
  return printYaml({ apiVersion: 'builtin', kind: 'PatchTransformer', metadata, ...entry })
}

/** The name and namespace are regular expressions. */
function createTarget(object: KubeObject, manager: Manager): Fields {
  const { group, kind } = kindOf(object)
  const [namespace, name] = [namespaceOf(object), object.metadata.name]
  const escaped = name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
  const hasNamesake = listAt(manager.object, 'status', 'resources').some(
    item =>
      textAt(item, 'kind') === kind &&
      textAt(item, 'name') === name &&
      textAt(item, 'namespace') !== namespace,
  )
  return {
    ...(group !== '' && { group }),
    kind,
    name: kind === 'ConfigMap' ? escaped.replace(hashSuffix, '($&)?') : escaped,
    // Helm and Argo CD fill in a missing namespace after the build.
    ...(namespace !== '' && (manager.kind === 'Kustomization' || hasNamesake) && { namespace }),
  }
}

function listNotes({ format, text }: Content, object: KubeObject, manager: Manager): readonly string[] {
  const { kind } = manager
  const [namespace, target] = [namespaceOf(object), textAt(manager.object, 'spec', 'targetNamespace')]
  const isMoved =
    format === 'manifest' && kind === 'Kustomization' && namespace !== '' && ![namespace, ''].includes(target)
  return [
    manager.object === null &&
      `The repository is unknown, because the ${kind} ${manager.isUnreadable ? 'could not be read' : 'was not found'}.`,
    isSuspended(manager) && `The ${kind} is suspended, so a commit takes effect only after it is resumed.`,
    isMoved &&
      `The Kustomization would move this object to namespace ${target}. Commit it to a folder that deploys to ${namespace}.`,
    format === 'removal' && 'The object is deleted only if pruning is enabled.',
    format === 'kustomize' &&
      object.kind !== 'ConfigMap' &&
      hashSuffix.test(text) &&
      'The patch refers to a generated name. Remove its hash suffix, and make any change of content in the generator.',
  ].filter(note => note !== false)
}

/** Whether the change only touches what was edited or deleted outside the source, which is then not at fault. */
export function undoesManualEdit(
  { before, after }: ObjectChange,
  manager: Manager,
  schema: MergeSchema,
): boolean {
  if (after === null) return false
  if (before === null) return isInInventory(manager, after) === true
  const origins = listChangedFields(before, after, schema).map(createOriginLookup(before, manager.kind))
  return (
    origins.some(({ isEdited }) => isEdited) &&
    origins.every(({ isEdited, isDeclared }) => isEdited || !isDeclared)
  )
}

/** Joins the texts that go to the same place. */
export function mergeCommits(commits: readonly Commit[]): readonly Commit[] {
  const groups = Map.groupBy(commits, commit => JSON.stringify({ ...commit, text: '' }))
  return [...groups.values()].flatMap(group => {
    const [first] = group
    const separator = first?.format === 'postRenderer' ? '' : '---\n'
    return first === undefined ? [] : { ...first, text: group.map(({ text }) => text).join(separator) }
  })
}
