import type { ContainerFile } from '#shared/ipc/index.ts'

export function joinPath(folder: string, name: string): string {
  return folder.endsWith('/') ? `${folder}${name}` : `${folder}/${name}`
}

/** The root is its own parent. */
export function dirname(path: string): string {
  return path.replace(/\/*[^/]*\/*$/, '') || '/'
}

/** Returns an empty string for the root. */
export function basename(path: string): string {
  return /([^/]*)\/*$/.exec(path)?.[1] ?? ''
}

export function isFolder({ type, isFolderLink }: ContainerFile): boolean {
  return type === 'folder' || isFolderLink === true
}

const collator = new Intl.Collator('en', { numeric: true })

/** Sorts folders first, then by name in natural order. */
export function sortFiles(files: readonly ContainerFile[]): readonly ContainerFile[] {
  const rank = (file: ContainerFile): number => (isFolder(file) ? 0 : 1)
  return [...files].sort((a, b) => rank(a) - rank(b) || collator.compare(a.name, b.name))
}
