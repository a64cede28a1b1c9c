import { useState } from 'react'
import { useShownDataKey } from '#renderer/components/panels/shownDataKey.ts'
import { FilterField, KeyList, Section } from '#renderer/components/ui/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { tryDecodeBase64 } from './bytes.ts'
import { DataValue } from './DataValue.tsx'
import { type DataEntry, maskedSize } from './data.ts'

const rowHeight = 26
/** The filter is shown for at least this many keys. */
const filterThreshold = 12

/** Lists the keys of a ConfigMap or Secret, with the selected key's value beside them. */
export function DataSection({ entries }: { readonly entries: readonly DataEntry[] }) {
  const [filter, setFilter] = useState('')
  const [selectedKey, setSelectedKey] = useState<string | null>(null)
  const query = filter.toLowerCase()
  const matching = entries.filter(entry => entry.key.toLowerCase().includes(query))
  const entry = matching.find(({ key }) => key === selectedKey) ?? matching[0]
  const { context, ref } = useCurrentObject()
  useShownDataKey(context, ref, entry?.key)
  return (
    <Section
      title="Data"
      subtitle={entries.length === 1 ? '1 key' : `${entries.length.toLocaleString()} keys`}
    >
      {entries.length >= filterThreshold && (
        <FilterField label="Filter keys" value={filter} onChange={setFilter} />
      )}
      {entries.length === 0 && <p className="help-text">No keys.</p>}
      {entry !== undefined && (
        <div className={styles.data}>
          <KeyList
            keys={matching.map(item => ({ key: item.key, detail: formatEntrySize(item) }))}
            selectedKey={entry.key}
            onSelect={setSelectedKey}
            rowHeight={rowHeight}
            className={styles.keys}
          />
          <DataValue key={entry.key} entry={entry} />
        </div>
      )}
    </Section>
  )
}

function formatEntrySize(entry: DataEntry): string {
  if (entry.type === 'masked') return maskedSize(entry.text)
  if (entry.type === 'binary') return formatBytes(tryDecodeBase64(entry.text)?.length ?? 0)
  return formatBytes(new TextEncoder().encode(entry.text).length)
}
