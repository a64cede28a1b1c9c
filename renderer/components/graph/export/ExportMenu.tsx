import { type ReactNode, useState } from 'react'
import { createSaveProps } from '#renderer/components/panels/saving.ts'
import { DropdownButton, Menu, SaveToFolderDialog } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { PositionedGraph } from '../layout/useLayout.ts'
import { drawPng } from './png.ts'
import { drawSvg } from './svg.tsx'

const formats = ['svg', 'png'] as const
/** The limit of `diagnostics.saveImage`. */
const maxImageBytes = 9_000_000

interface ExportMenuProps {
  readonly name: string
  readonly isDisabled: boolean
  readonly getGraph: () => PositionedGraph | null
}

/** Saves the whole graph, including the parts that are scrolled out of view, as an image. */
export function ExportMenu({ name, isDisabled, getGraph }: ExportMenuProps): ReactNode {
  const [request, setRequest] = useState<{
    readonly format: 'svg' | 'png'
    readonly graph: PositionedGraph
  } | null>(null)
  const openSaveDialog = (format: 'svg' | 'png') => {
    const graph = getGraph()
    if (graph !== null) setRequest({ format, graph })
  }
  const save = async ({ format, graph }: NonNullable<typeof request>, folder: string) => {
    const svg = drawSvg(graph)
    const image =
      format === 'png' ? await drawPng(svg) : new Blob([new XMLSerializer().serializeToString(svg)])
    if (image.size > maxImageBytes)
      throw new Error('The image is larger than 9 MB. Collapse some groups and export again.')
    const fileName = `${name.replace(/[^\w.-]+/g, '-').slice(0, 100)}.${format}`
    return engine.call('diagnostics.saveImage', { folder, name: fileName, base64: await toBase64(image) })
  }
  return (
    <>
      <Menu
        label="Export"
        trigger={<DropdownButton isDisabled={isDisabled}>Export</DropdownButton>}
        entries={formats.map(id => ({ id, label: `${id.toUpperCase()}…`, run: () => openSaveDialog(id) }))}
      />
      {request !== null && (
        <SaveToFolderDialog
          title={`Export as ${request.format.toUpperCase()}`}
          {...createSaveProps(folder => save(request, folder))}
          onClose={() => setRequest(null)}
        />
      )}
    </>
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
