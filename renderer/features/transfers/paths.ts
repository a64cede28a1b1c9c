import type { ContainerFile } from '#shared/ipc/index.ts'

export function within(folder: string, name: string): string {
  return folder.endsWith('/') ? `${folder}${name}` : `${folder}/${name}`
}

/** The root is its own parent. */
export function parentOf(path: string): string {
  return path.replace(/\/*[^/]*\/*$/, '') || '/'
}

/** Returns an empty string for the root. */
export function nameOf(path: string): string {
  return /([^/]*)\/*$/.exec(path)?.[1] ?? ''
}

export function isFolder({ type, leadsToFolder }: ContainerFile): boolean {
  return type === 'folder' || leadsToFolder === true
}

const collator = new Intl.Collator('en', { numeric: true })

/** Sorts folders first, then by name in natural order. */
export function inOrder(files: readonly ContainerFile[]): readonly ContainerFile[] {
  const rank = (file: ContainerFile): number => (isFolder(file) ? 0 : 1)
  return [...files].sort((a, b) => rank(a) - rank(b) || collator.compare(a.name, b.name))
}
