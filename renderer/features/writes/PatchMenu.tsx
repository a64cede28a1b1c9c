import { createMergePatch, createUnifiedPatch } from '#renderer/components/diff/patch.ts'
import { announce, copyText, DropdownButton, Menu } from '#renderer/components/ui/index.ts'
import type { DiffRow } from '#shared/diff/index.ts'

export interface PatchMenuProps {
  readonly rows: readonly DiffRow[]
  /** Name of the file in the patch. */
  readonly file: string
  /** Returns the old and new objects for a merge patch. Null if a merge patch is unavailable. */
  readonly getVersions: (() => readonly unknown[]) | null
}

/** Copies differences as a patch. */
export function PatchMenu({ rows, file, getVersions }: PatchMenuProps) {
  const copyMergePatch = () => {
    const [before, after] = getVersions?.() ?? []
    if (before && after) void copyText(JSON.stringify(createMergePatch(before, after)), 'the merge patch')
    else announce('Cannot create a patch. Fix the YAML errors first.')
  }
  return (
    <Menu
      label="Copy as patch"
      trigger={<DropdownButton variant="quiet">Copy as patch</DropdownButton>}
      entries={[
        {
          id: 'diff',
          label: 'Unified diff (git apply)',
          run: () => void copyText(createUnifiedPatch(rows, file), 'the patch'),
        },
        {
          id: 'merge',
          label: 'Merge patch (kubectl patch)',
          isDisabled: getVersions === null,
          run: copyMergePatch,
        },
      ]}
    />
  )
}
