import { useState } from 'react'
import { pickPaths } from '#renderer/components/panels/pickPaths.ts'
import {
  announce,
  Banner,
  Button,
  Checkbox,
  copyText,
  EmptyState,
  ScrollRegion,
  TextField,
  useAction,
} from '#renderer/components/ui/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import type { BundlePreview } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import styles from './Diagnostics.module.css'

/** Previews and saves a support bundle. */
export function SupportTab() {
  const [hideNames, setHideNames] = useState(true)
  const bundleCall = useCall('diagnostics.prepareBundle', { hideNames })
  if (bundleCall.error !== null) {
    return (
      <EmptyState
        tone="bad"
        title="Cannot create the support bundle"
        detail={bundleCall.error.message}
        actions={<Button onPress={bundleCall.refetch}>Retry</Button>}
      />
    )
  }
  const { value } = bundleCall
  return (
    <div className="fill-column">
      <div className={styles.intro}>
        <p>
          A support bundle is one file to attach to a bug report. Gatehouse does not upload it. It contains no
          credentials, kubeconfig contents or cluster objects. You can review its contents before you save it.
        </p>
        <Checkbox isChecked={hideNames} onChange={setHideNames}>
          Hide the names of contexts, clusters, servers, users, namespaces, objects and files
        </Checkbox>
      </div>
      {value !== null && value.hideNames === hideNames && (
        <>
          <SaveForm key={`write ${value.id}`} preview={value} onRefresh={bundleCall.refetch} />
          <Contents key={value.id} preview={value} />
        </>
      )}
    </div>
  )
}

interface SaveFormProps {
  readonly preview: BundlePreview
  readonly onRefresh: () => void
}

function SaveForm({ preview, onRefresh }: SaveFormProps) {
  const [folder, setFolder] = useState(preview.folder)
  const [savedPath, setSavedPath] = useState<string | null>(null)
  const { run, isBusy, error } = useAction(() => setSavedPath(null))
  const save = async () => {
    const { path } = await engine.call('diagnostics.writeBundle', { id: preview.id, folder })
    setSavedPath(path)
    announce(`Saved ${path}`)
  }
  const browse = () => pickPaths('Save support bundle', 'folder', ([first = folder]) => setFolder(first))
  return (
    <>
      <div className={styles.saveForm}>
        <div className={styles.folder}>
          <TextField
            label="Folder"
            value={folder}
            isMono
            onChange={setFolder}
            onSubmit={() => run(save)}
            description={`File name: ${preview.fileName}`}
          />
        </div>
        {isDesktop() && <Button onPress={browse}>Choose…</Button>}
        <Button variant="primary" isDisabled={isBusy || folder.trim() === ''} onPress={() => run(save)}>
          Save bundle
        </Button>
        <Button onPress={onRefresh}>Refresh</Button>
      </div>
      {error !== null && <Banner tone="bad">{error.message}</Banner>}
      {savedPath !== null && (
        <Banner
          tone="good"
          actions={
            <Button variant="quiet" onPress={() => void copyText(savedPath, 'the bundle path')}>
              Copy path
            </Button>
          }
        >
          Saved as <code>{savedPath}</code>
        </Banner>
      )}
    </>
  )
}

function Contents({ preview }: { readonly preview: BundlePreview }) {
  const [selected, setSelected] = useState(preview.files[0]?.name ?? '')
  const file = preview.files.find(({ name }) => name === selected)
  const fileCall = useCall('diagnostics.bundleFile', { id: preview.id, name: selected })
  return (
    <div className={styles.contents}>
      <ul className={styles.files} aria-label="Bundle files">
        {preview.files.map(({ name, description, bytes }) => (
          <li key={name}>
            <button
              type="button"
              className={styles.file}
              aria-pressed={name === selected}
              onClick={() => setSelected(name)}
            >
              <span className={styles.fileName}>
                <code>{name}</code>
                <span className="hint-text">{formatBytes(bytes)}</span>
              </span>
              <span className="hint-text">{description}</span>
            </button>
          </li>
        ))}
      </ul>
      <ScrollRegion className={styles.preview} aria-label={`Content of ${file?.name ?? 'the file'}`}>
        {fileCall.error !== null && <p role="alert">{fileCall.error.message}</p>}
        {fileCall.value !== null && <PreviewText text={fileCall.value} />}
      </ScrollRegion>
    </div>
  )
}

/** Long text is slow to lay out, so the rest is rendered on demand. */
const initialPreviewLength = 60_000

function PreviewText({ text }: { readonly text: string }) {
  const [isExpanded, setIsExpanded] = useState(false)
  const isTruncated = !isExpanded && text.length > initialPreviewLength
  return (
    <>
      <pre className="preformatted">
        {isTruncated ? text.slice(0, initialPreviewLength) : text === '' ? 'This file is empty.' : text}
      </pre>
      {isTruncated && (
        <Button
          onPress={() => setIsExpanded(true)}
        >{`Show ${formatBytes(text.length - initialPreviewLength)} more`}</Button>
      )}
    </>
  )
}
