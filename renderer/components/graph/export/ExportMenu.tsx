import type { ReactNode } from 'react'
import { SaveMenu } from '#renderer/components/panels/SaveMenu.tsx'
import { DropdownButton } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { drawPng } from './png.ts'

const formats = ['svg', 'png'] as const
/** The limit of `diagnostics.saveImage`. */
const maxImageBytes = 9_000_000

interface ExportMenuProps {
  readonly name: string
  readonly isDisabled: boolean
  /** Returns null while the picture is loading. */
  readonly draw: () => SVGSVGElement | null
}

/** Saves a whole picture, including the parts that are scrolled out of view, as an image. */
export function ExportMenu({ name, isDisabled, draw }: ExportMenuProps): ReactNode {
  const save = async (format: 'svg' | 'png', folder: string) => {
    const svg = draw()
    if (svg === null) throw new Error('The graph is still loading. Try again when it appears.')
    const image =
      format === 'png' ? await drawPng(svg) : new Blob([new XMLSerializer().serializeToString(svg)])
    if (image.size > maxImageBytes)
      throw new Error('The image is larger than 9 MB. Collapse some groups and export again.')
    const fileName = `${name.replace(/[^\w.-]+/g, '-').slice(0, 100)}.${format}`
    return engine.call('diagnostics.saveImage', { folder, name: fileName, base64: await toBase64(image) })
  }
  return (
    <SaveMenu
      label="Export"
      trigger={<DropdownButton isDisabled={isDisabled}>Export</DropdownButton>}
      formats={formats.map(id => ({
        label: `${id.toUpperCase()}…`,
        title: `Export as ${id.toUpperCase()}`,
        save: folder => save(id, folder),
      }))}
    />
  )
}

function toBase64(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result).replace(/^[^,]*,/, ''))
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(blob)
  })
}
