import { type ReactNode, useState } from 'react'
import { SaveToFolderDialog } from '#renderer/components/panels/SaveToFolderDialog.tsx'
import { Banner, Button, Checkbox, Select } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { compareVersions } from '#shared/apiserver/schema/deprecation.ts'
import { getCrdVersions } from '#shared/kinds/index.ts'
import { getRetirableVersions } from './draft.ts'
import type { FormProps } from './form.ts'

/** Selects the CRD version to retire, and offers a backup of the objects. */
export function RetireVersionForm({
  request,
  object,
  operation,
  onChange,
}: FormProps<'retireVersion'>): ReactNode {
  const { context, targets } = request
  const [ref] = targets
  const { version, allowLoss = false } = operation
  // The initial version may exist only in managedFields.
  const [initialVersion] = useState(version)
  const [isSaving, setIsSaving] = useState(false)
  const [otherPaths, setOtherPaths] = useState<readonly string[]>([])
  const { storage } = getCrdVersions(object)
  const versions = [...new Set([...getRetirableVersions(object), initialVersion])]
  if (ref === undefined || version === '')
    return (
      <Banner tone="warning">
        The storage version cannot be retired. Edit the CRD to store and serve another version first.
      </Banner>
    )
  return (
    <>
      <p className="hint-text">
        Retiring a version rewrites the objects in the storage version, moves their field ownership, removes
        the version from <code>storedVersions</code> and stops serving it. Rewrites cannot be undone, so save
        a backup first.
      </p>
      <div className="row">
        <Select
          label="Version"
          value={version}
          options={versions.map(id => ({ id, label: id }))}
          onChange={selected => onChange({ ...operation, version: selected })}
        />
        <Button autoFocus onPress={() => setIsSaving(true)}>
          Save backup…
        </Button>
      </div>
      {storage !== '' && compareVersions(version, storage) > 0 && (
        <Banner tone="warning">
          {`${version} is newer than the storage version ${storage}. To retire ${storage} instead, edit the CRD to store ${version} first.`}
        </Banner>
      )}
      {otherPaths.length > 0 && (
        <Banner tone="warning">
          {`Fields that ${storage} lacks are saved in a separate backup: ${otherPaths.join(', ')}`}
        </Banner>
      )}
      <Checkbox
        isChecked={allowLoss}
        onChange={isChecked => onChange({ ...operation, allowLoss: isChecked })}
        description="Also rewrites objects that would lose fields or field ownership. The review lists them."
      >
        Allow data loss
      </Checkbox>
      {isSaving && (
        <SaveToFolderDialog
          title="Save backup"
          save={async folder => {
            const saved = await engine.call('operations.saveBackup', { context, ref, version, folder })
            setOtherPaths(saved.otherPaths)
            return saved
          }}
          onClose={() => setIsSaving(false)}
        />
      )}
    </>
  )
}
