import { Select, TextField } from '#renderer/components/ui/index.ts'
import type { PodContainer } from '#renderer/platform/live/index.ts'
import type { DebugTarget } from '#shared/ipc/index.ts'
import styles from './Terminal.module.css'

export interface DebugOptions {
  readonly image: string
  readonly profile: DebugTarget['profile']
  /** The container whose process namespace to share. Empty for none. */
  readonly target: string
  /** The namespace of a node debug Pod. */
  readonly namespace: string
  /** Space-separated arguments. Empty runs the image's default command. */
  readonly command: string
}

export interface DebugFieldsProps {
  readonly options: DebugOptions
  /** Null for a node. */
  readonly containers: readonly PodContainer[] | null
  readonly onChange: (patch: Partial<DebugOptions>) => void
  readonly onSubmit: () => void
}

const profileDescriptions: Readonly<Record<DebugTarget['profile'], string>> = {
  general:
    'Can trace processes (SYS_PTRACE). When debugging a node, can also access host processes and files.',
  baseline: 'Complies with the baseline Pod Security Standard.',
  restricted: 'Complies with the restricted Pod Security Standard: non-root, no capabilities.',
  netadmin: 'Can configure and capture network traffic (NET_ADMIN, NET_RAW).',
  sysadmin: 'Privileged, with full access to the node.',
}

export function DebugFields({ options, containers, onChange, onSubmit }: DebugFieldsProps) {
  return (
    <div className={styles.fields}>
      <TextField
        label="Image"
        value={options.image}
        isMono
        autoFocus
        description="An image with your debugging tools. Gatehouse remembers your choice."
        onChange={image => onChange({ image })}
        onSubmit={onSubmit}
      />
      <div>
        <Select
          label="Profile"
          options={Object.entries(profileDescriptions).map(([id, detail]) => ({ id, label: id, detail }))}
          value={options.profile}
          onChange={id => onChange({ profile: id as DebugOptions['profile'] })}
        />
        <p className={styles.hint}>{profileDescriptions[options.profile]}</p>
      </div>
      {containers === null ? (
        <TextField
          label="Pod namespace"
          value={options.namespace}
          isMono
          onChange={namespace => onChange({ namespace })}
          onSubmit={onSubmit}
        />
      ) : (
        <div>
          <Select
            label="Target container"
            options={[
              ...containers.map(({ name, image }) => ({
                id: name,
                label: name,
                detail: image,
              })),
              { id: noTargetId, label: 'none' },
            ]}
            value={options.target === '' ? noTargetId : options.target}
            onChange={id => onChange({ target: id === noTargetId ? '' : id })}
          />
        </div>
      )}
      <TextField
        label="Command"
        value={options.command}
        isMono
        placeholder="default command of the image"
        onChange={command => onChange({ command })}
        onSubmit={onSubmit}
      />
    </div>
  )
}

/** A sentinel that is not a valid container name. */
const noTargetId = '/none'
