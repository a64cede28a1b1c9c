import { useMemo, useState } from 'react'
import { useCall } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContainerFile } from '#shared/ipc/index.ts'
import type { ContainerTarget } from './containerTarget.ts'
import { basename, dirname, isFolder, joinPath, sortFiles } from './paths.ts'

/** The current folder in a container, and its active entry. */
export interface FolderBrowser {
  readonly folder: string
  /** Null while loading or after an error. */
  readonly files: readonly ContainerFile[] | null
  readonly isTruncated: boolean
  readonly error: AppErrorBody | null
  /** -1 if there are no entries. */
  readonly activeIndex: number
  readonly activeFile: ContainerFile | null
  readonly select: (activeIndex: number) => void
  readonly navigate: (folder: string) => void
  readonly goUp: () => void
  /** Opens a folder or a symlink to a folder. */
  readonly open: (file: ContainerFile) => void
  readonly refresh: () => void
}

export function useFolderBrowser(target: ContainerTarget, initialFolder: string): FolderBrowser {
  const [{ folder, activeName }, setLocation] = useState({ folder: initialFolder, activeName: '' })
  const { value, error, refetch } = useCall('transfers.folder', { ...target, path: folder })
  const files = useMemo(() => (value === null ? null : sortFiles(value.files)), [value])
  const foundIndex = files?.findIndex(({ name }) => name === activeName) ?? -1
  const activeIndex = foundIndex < 0 && files !== null && files.length > 0 ? 0 : foundIndex
  return {
    folder,
    files,
    isTruncated: value?.isTruncated ?? false,
    error,
    activeIndex,
    activeFile: files?.[activeIndex] ?? null,
    select: index => setLocation({ folder, activeName: files?.[index]?.name ?? '' }),
    navigate: path => setLocation({ folder: path, activeName: '' }),
    // Select the folder that the user came from.
    goUp: () => {
      if (folder !== '/') setLocation({ folder: dirname(folder), activeName: basename(folder) })
    },
    open: file => {
      if (isFolder(file)) setLocation({ folder: joinPath(folder, file.name), activeName: '' })
    },
    refresh: refetch,
  }
}
