import { useState } from 'react'
import {
  announce,
  announceError,
  Banner,
  Button,
  Checkbox,
  copyText,
  EmptyState,
  TextField,
} from '#renderer/components/ui/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { BundlePreview } from '#shared/ipc/index.ts'
import { bytesText } from '#shared/text/index.ts'
import styles from './Diagnostics.module.css'

/** Previews and saves a support bundle. */
export function SupportTab() {
  const [hidesNames, setHidesNames] = useState(true)
  const prepared = useCall('diagnostics.prepareBundle', { hidesNames })
  if (prepared.error !== null) {
    return (
      <EmptyState
        meaning="bad"
        title="Cannot create the support bundle"
        detail={prepared.error.message}
        actions={<Button onPress={prepared.again}>Retry</Button>}
      />
    )
  }
  const { value } = prepared
  return (
    <div className={styles.tab}>
      <div className={styles.intro}>
        <p>
          A support bundle is one file to attach to a bug report. Gatehouse does not upload it. It contains no
          credentials, kubeconfig contents or cluster objects. You can review its contents before you save it.
        </p>
        <Checkbox isChecked={hidesNames} onChange={setHidesNames}>
          Hide the names of contexts, clusters, servers, users, namespaces, objects and files
        </Checkbox>
      </div>
      {value !== null && value.hidesNames === hidesNames && (
        <>
          <Writing key={`write ${value.id}`} preview={value} again={prepared.again} />
          <Contents key={value.id} preview={value} />
        </>
      )}
    </div>
  )
}

type Outcome =
  | { readonly type: 'written'; readonly path: string }
  | { readonly type: 'failed'; readonly message: string }

function Writing({ preview, again }: { readonly preview: BundlePreview; readonly again: () => void }) {
  const [folder, setFolder] = useState(preview.folder)
  const [isWriting, setIsWriting] = useState(false)
  const [outcome, setOutcome] = useState<Outcome | null>(null)
  const write = async () => {
    setIsWriting(true)
    try {
      const { path } = await engine.call('diagnostics.writeBundle', { id: preview.id, folder })
      setOutcome({ type: 'written', path })
      announce(`Saved ${path}`)
    } catch (error) {
      setOutcome({ type: 'failed', message: errorBody(error).message })
    }
    setIsWriting(false)
  }
  return (
    <>
      <div className={styles.writing}>
        <div className={styles.folder}>
          <TextField
            label="Folder"
            value={folder}
            isMono
            onChange={setFolder}
            onSubmit={() => void write()}
            description={`File name: ${preview.fileName}`}
          />
        </div>
        {isDesktop() && <Button onPress={() => void choose(setFolder)}>Choose…</Button>}
        <Button look="primary" isDisabled={isWriting || folder.trim() === ''} onPress={() => void write()}>
          Save bundle
        </Button>
        <Button onPress={again}>Refresh</Button>
      </div>
      {outcome?.type === 'failed' && <Banner meaning="bad">{outcome.message}</Banner>}
      {outcome?.type === 'written' && (
        <Banner
          meaning="good"
          actions={
            <Button look="quiet" onPress={() => void copyText(outcome.path, 'the bundle path')}>
              Copy path
            </Button>
          }
        >
          Saved as <code>{outcome.path}</code>
        </Banner>
      )}
    </>
  )
}

async function choose(set: (folder: string) => void): Promise<void> {
  try {
    const paths = await engine.call('host.pickPaths', { title: 'Save support bundle', what: 'folder' })
    const [first] = paths ?? []
    if (first !== undefined) set(first)
  } catch (error) {
    announceError(error)
  }
}

function Contents({ preview }: { readonly preview: BundlePreview }) {
  const [chosen, setChosen] = useState(preview.files[0]?.name ?? '')
  const file = preview.files.find(({ name }) => name === chosen)
  const text = useCall('diagnostics.bundleFile', { id: preview.id, name: chosen })
  return (
    <div className={styles.contents}>
      <ul className={styles.files} aria-label="Bundle files">
        {preview.files.map(({ name, what, bytes }) => (
          <li key={name}>
            <button
              type="button"
              className={styles.file}
              aria-pressed={name === chosen}
              onClick={() => setChosen(name)}
            >
              <span className={styles.fileName}>
                <code>{name}</code>
                <span className="hint-text">{bytesText(bytes)}</span>
              </span>
              <span className="hint-text">{what}</span>
            </button>
          </li>
        ))}
      </ul>
      <section
        className={styles.preview}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
        tabIndex={0}
        aria-label={`Content of ${file?.name ?? 'the file'}`}
      >
        {text.error !== null && <p role="alert">{text.error.message}</p>}
        {text.value !== null && <PreviewText text={text.value} />}
      </section>
    </div>
  )
}

/** Long text is slow to lay out, so the rest is rendered on demand. */
const drawnAtFirst = 60_000

function PreviewText({ text }: { readonly text: string }) {
  const [isWhole, setIsWhole] = useState(false)
  const isCut = !isWhole && text.length > drawnAtFirst
  return (
    <>
      <pre>{isCut ? text.slice(0, drawnAtFirst) : text === '' ? 'This file is empty.' : text}</pre>
      {isCut && (
        <Button
          onPress={() => setIsWhole(true)}
        >{`Show ${bytesText(text.length - drawnAtFirst)} more`}</Button>
      )}
    </>
  )
}
