import { useState } from 'react'
import { Chip, Section, Select } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { formatSchemaPath } from './FieldSummary.tsx'
import type { ContextKindRef } from './kindRef.ts'

export interface VersionDifferencesProps {
  readonly kindRef: ContextKindRef
  readonly versions: readonly string[]
}

const tones = { added: 'good', removed: 'bad', changed: 'warning' } as const

/** Lists the fields that were added, removed or changed between two versions of a kind. */
export function VersionDifferences({ kindRef, versions }: VersionDifferencesProps) {
  const { context, group, version, kind } = kindRef
  const otherVersions = versions.filter(candidate => candidate !== version)
  const [selected, setSelected] = useState('')
  const baseVersion = otherVersions.includes(selected) ? selected : ''
  const {
    value: differences,
    error,
    isLoading,
  } = useCall(
    'explorer.compareVersions',
    baseVersion === '' ? null : { context, group, kind, from: baseVersion, to: version },
  )
  return (
    <Section
      title="Compare versions"
      actions={
        <Select
          label="Version"
          options={[{ id: '', label: 'none' }, ...otherVersions.map(id => ({ id, label: id }))]}
          value={baseVersion}
          onChange={setSelected}
        />
      }
    >
      {error !== null && <p className="error-text">{error.message}</p>}
      {isLoading && <p className="caption-text">Comparing…</p>}
      {differences?.length === 0 && (
        <p className="caption-text">{`${version} and ${baseVersion} have the same fields.`}</p>
      )}
      {differences !== null && differences.length > 0 && (
        <ul className="spaced-column" aria-label={`Differences between ${version} and ${baseVersion}`}>
          {differences.map(({ path, change, detail }) => (
            <li className="text-line small gap-2" key={`${change} ${path.join('.')}`}>
              <Chip tone={tones[change]}>{change}</Chip>
              <code className="break-anywhere">{formatSchemaPath(path)}</code>
              {detail !== '' && <span className="caption-text">{detail}</span>}
            </li>
          ))}
        </ul>
      )}
    </Section>
  )
}
