import { announceError, Button, Chip, CopyButton, Icon, Section } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextList, useSettings } from '#renderer/platform/live/index.ts'
import type { KubeconfigFile } from '#shared/ipc/index.ts'
import { Note, RemoveButton, SettingsList, SettingsRow } from './SettingsList.tsx'

export type KubeconfigDialogKind = 'path' | 'paste'

const sourceLabels = {
  KUBECONFIG: 'from KUBECONFIG',
  default: 'default location',
  added: 'added',
  pasted: 'pasted',
} as const

interface KubeconfigFilesProps {
  readonly onOpenDialog: (dialog: KubeconfigDialogKind) => void
}

/** Lists the loaded kubeconfig files and the paths that the user added. */
export function KubeconfigFiles({ onOpenDialog }: KubeconfigFilesProps) {
  const files = useContextList()?.files ?? []
  const addedPaths = useSettings()?.kubeconfigPaths ?? []
  return (
    <>
      <div className="button-row">
        <Button onPress={() => onOpenDialog('path')}>
          <Icon name="plus" /> Add kubeconfig
        </Button>
        <Button onPress={() => onOpenDialog('paste')}>Paste kubeconfig</Button>
      </div>
      <Section title="Loaded files" subtitle={String(files.length)}>
        <Note>
          Gatehouse watches these files for changes. It writes to them only to save refreshed OIDC tokens.
        </Note>
        <SettingsList label="Loaded files">
          {files.map(file => (
            <FileRow key={file.path} file={file} />
          ))}
        </SettingsList>
      </Section>
      <Section title="Added paths" subtitle={String(addedPaths.length)}>
        <Note>
          {addedPaths.length === 0
            ? 'No paths added. Gatehouse always loads the files listed in KUBECONFIG, or ~/.kube/config if KUBECONFIG is not set.'
            : 'These paths are loaded in addition to KUBECONFIG. If a path is a folder, every kubeconfig in it is loaded.'}
        </Note>
        <SettingsList label="Added paths">
          {addedPaths.map(path => (
            <SettingsRow
              key={path}
              action={<RemoveButton label={`Remove ${path}`} onPress={() => remove(path)} />}
            >
              <code>{path}</code>
            </SettingsRow>
          ))}
        </SettingsList>
      </Section>
    </>
  )
}

function remove(path: string): void {
  engine.call('contexts.removePath', { path }).catch(announceError)
}

function FileRow({ file }: { readonly file: KubeconfigFile }) {
  return (
    <SettingsRow
      action={
        <>
          <CopyButton label={`Copy ${file.path}`} text={file.path} subject="path" />
          {file.from === 'pasted' && (
            <Button label={`Delete ${file.path}`} onPress={() => remove(file.path)}>
              Delete
            </Button>
          )}
        </>
      }
    >
      <code>{file.path}</code>
      <Chip>{sourceLabels[file.from]}</Chip>
      <FileState file={file} />
    </SettingsRow>
  )
}

function FileState({ file }: { readonly file: KubeconfigFile }) {
  const { contexts, problem } = file
  if (problem === undefined)
    return <span className="help-text">{contexts === 1 ? '1 context' : `${contexts} contexts`}</span>
  // A missing default kubeconfig is normal on a machine without clusters.
  if (file.from === 'default' && problem.kind === 'gone') return <span className="help-text">not found</span>
  return (
    <span className="primary-text">
      <Chip tone="bad">unreadable</Chip> {problem.message}
    </span>
  )
}
