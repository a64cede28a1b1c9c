import { type ReactNode, useRef } from 'react'
import { Button } from '#renderer/components/ui/index.ts'
import { maxDataBytes, type ValueBytes } from './keyBytes.ts'

export interface FileButtonProps {
  /** The accessible name of the hidden file input. */
  readonly label: string
  readonly children: ReactNode
  readonly onFile: (bytes: ValueBytes, name: string) => void
  readonly setError: (message: string | null) => void
}

/** A button that opens a file picker and reads the file's raw bytes. */
export function FileButton({ label, children, onFile, setError }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null)
  const read = async (file: File) => {
    setError(null)
    if (file.size > maxDataBytes) {
      setError(
        `${file.name} is too large (${file.size.toLocaleString()} bytes). The limit is 1,048,576 bytes.`,
      )
      return
    }
    try {
      onFile(new Uint8Array(await file.arrayBuffer()), file.name)
    } catch {
      setError(`Could not read ${file.name}. Select the file again.`)
    }
  }
  return (
    <>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={label}
        onChange={({ target }) => {
          const [file] = target.files ?? []
          // Reset the input, so that the same file can be selected again.
          target.value = ''
          if (file !== undefined) void read(file)
        }}
      />
      <Button onPress={() => input.current?.click()}>{children}</Button>
    </>
  )
}
