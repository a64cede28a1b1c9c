/** Adds rendered folders to a snapshot, and accounts for what they leave out. */

import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  type Coverage,
  fromOmission,
  isBuildError,
  keyOf,
  type NotChecked,
  type Rendering,
} from '#main/offline/repository/index.ts'
import type { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { PartialLists, SnapshotProblem, SnapshotRepository } from '#shared/ipc/index.ts'
import {
  guessResourceName,
  type KubeObject,
  parseApiVersion,
  textAt,
  toManifestRef,
} from '#shared/kube/index.ts'
import { type FilePosition, formatResultObject, type ResultObject } from '#shared/printing/results.ts'
import { placeholderAnnotation } from '#shared/secrets/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { partialListError } from '../reading/bundles.ts'
import type { ObjectCollector } from '../reading/objectCollector.ts'
import type { Problems } from '../reading/problems.ts'
import { isPolicy } from './renderFolders.ts'
import { isWithin } from './sourceFolders.ts'

export interface BuiltFolders {
  readonly coverage: Coverage
  readonly summary: SnapshotRepository
  readonly fileCount: number
  /** The gaps that assuming a complete snapshot closes. */
  readonly selections: PartialLists
  /** The lists that lack an object, because its values are unknown. */
  readonly failedLists: PartialLists
  /** Whether the reader has dealt with a file, so that it must not be read as it is. */
  covers(path: string): boolean
  locate(object: ResultObject): FilePosition | undefined
}

const maxListedGaps = 1000
/** Formats that only snapshots have. An archive in `charts` is the dependency of a chart. */
const snapshotFilePattern = /(?<![\\/]charts)[\\/][^\\/]+\.(?:jsonl|ndjson|t?gz|tar|zip)$/i

function toProblem({ object, reason, position }: NotChecked): SnapshotProblem {
  const message = object.apiVersion === '' ? reason : `${formatResultObject(object)}: ${reason}`
  return position
    ? { file: resolve(position.file), line: position.line, message }
    : { file: object.name, message }
}

function markPlaceholders(secret: KubeObject): KubeObject {
  const annotations = { ...secret.metadata.annotations, [placeholderAnnotation]: 'true' }
  return { ...secret, metadata: { ...secret.metadata, annotations } }
}

export function addRenderings(
  folders: readonly string[],
  renderings: readonly Rendering[],
  collector: ObjectCollector,
  problems: Problems,
  kinds: BuiltInKinds,
): BuiltFolders {
  const objects = renderings.flatMap(item => item.objects)
  const omissions = renderings.flatMap(item => item.omissions)
  const notChecked: NotChecked[] = []
  const gaps: SnapshotProblem[] = []
  const report = (item: NotChecked, isProblem: boolean): void => {
    const problem = toProblem(item)
    notChecked.push(item)
    if (isProblem) problems.add(problem.file, problem.line ?? 0, problem.message)
    else gaps.push(problem)
  }
  for (const item of omissions)
    report(
      fromOmission(item),
      isBuildError(item.code) || item.code === 'unknownValue' || item.dropsLocalObjects === true,
    )
  const failedLists: Record<string, AppErrorBody> = {}
  for (const { object, unknown, locate, deployer } of objects) {
    const ref = toManifestRef(object)
    if (unknown)
      report(
        { code: 'unknownValue', object: ref, reason: unknown.message, position: locate() },
        isPolicy(object),
      )
    if (unknown?.scope !== 'object') {
      collector.addDocument(unknown ? markPlaceholders(object) : object, {
        file: deployer.id,
        line: 0,
        hint: null,
        layout: null,
      })
      continue
    }
    const { group } = parseApiVersion(object.apiVersion)
    const crd = objects.find(
      ({ object: { spec } }) =>
        textAt(spec, 'group') === group && textAt(spec, 'names', 'kind') === object.kind,
    )
    const resource =
      kinds.findInAnyVersion(group, object.kind)?.resource ??
      (textAt(crd?.object, 'spec', 'names', 'plural') || guessResourceName(object.kind))
    failedLists[`${group}/${resource}`] ??= partialListError(
      `${formatResultObject(ref)} was not checked. ${unknown.message}`,
    )
  }
  const cluster = renderings.find(item => item.cluster !== '')?.cluster ?? ''
  const checkedCount = objects.filter(({ unknown }) => !unknown).length
  const skipped = renderings.flatMap(item => item.skipped)
  const assumptions = renderings.flatMap(item => item.assumptions)
  const usedFiles = new Set(renderings.flatMap(item => item.files ?? []).map(file => resolve(file)))
  const locators = new Map(objects.map(({ object, locate }) => [keyOf(object), locate]))
  return {
    coverage: { cluster, checkedCount, notChecked, skipped, assumptions, isRendered: true },
    summary: {
      folders,
      checkedCount,
      notCheckedCount: notChecked.length,
      skippedCount: skipped.length,
      gaps: gaps.slice(0, maxListedGaps),
      assumptions,
    },
    fileCount: usedFiles.size,
    selections:
      omissions.length === 0
        ? {}
        : {
            '*': partialListError(
              `${pluralize(omissions.length, 'part of the repository was', 'parts of the repository were')} not built, so objects may be missing.`,
            ),
          },
    failedLists,
    covers: path =>
      (folders.some(folder => isWithin(path, folder)) && !snapshotFilePattern.test(path)) ||
      usedFiles.has(realpathSync.native(path)),
    locate: ({ apiVersion, kind, namespace, name, field }) =>
      locators.get(keyOf({ apiVersion, kind, metadata: { namespace, name } }))?.(field),
  }
}
