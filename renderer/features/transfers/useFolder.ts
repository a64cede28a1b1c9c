import { useMemo, useState } from 'react'
import { useCall } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContainerFile } from '#shared/ipc/index.ts'
import { inOrder, isFolder, nameOf, parentOf, within } from './paths.ts'
import type { FilesPlace } from './place.ts'

/** The current folder in a container, and its active entry. */
export interface OpenFolder {
  readonly folder: string
  /** Null while loading or after an error. */
  readonly files: readonly ContainerFile[] | null
  readonly isCut: boolean
  readonly error: AppErrorBody | null
  /** -1 if there are no entries. */
  readonly at: number
  /** The active entry. */
  readonly file: ContainerFile | null
  readonly move: (at: number) => void
  readonly go: (folder: string) => void
  readonly up: () => void
  /** Opens a folder or a symlink to a folder. */
  readonly open: (file: ContainerFile) => void
  readonly again: () => void
}

export function useFolder(place: FilesPlace, first: string): OpenFolder {
  const [{ folder, cursor }, setPlace] = useState({ folder: first, cursor: '' })
  const { value, error, again } = useCall('transfers.folder', { ...place, path: folder })
  const files = useMemo(() => (value === null ? null : inOrder(value.files)), [value])
  const found = files?.findIndex(({ name }) => name === cursor) ?? -1
  const at = found < 0 && files !== null && files.length > 0 ? 0 : found
  return {
    folder,
    files,
    isCut: value?.isCut ?? false,
    error,
    at,
    file: files?.[at] ?? null,
    move: to => setPlace({ folder, cursor: files?.[to]?.name ?? '' }),
    go: to => setPlace({ folder: to, cursor: '' }),
    // Select the folder that the user came from.
    up: () => {
      if (folder !== '/') setPlace({ folder: parentOf(folder), cursor: nameOf(folder) })
    },
    open: file => {
      if (isFolder(file)) setPlace({ folder: within(folder, file.name), cursor: '' })
    },
    again,
  }
}
