import { type DragEvent, useState } from 'react'

/** Accepts drops of one MIME type, and tracks whether such a drag is over the element. */
export function useDropTarget(mimeType: string, onDrop: (data: string) => void) {
  const [isDropTarget, setIsDropTarget] = useState(false)
  const dropProps = {
    onDragOver: (event: DragEvent) => {
      if (!event.dataTransfer.types.includes(mimeType)) return
      event.preventDefault()
      setIsDropTarget(true)
    },
    onDragLeave: () => setIsDropTarget(false),
    onDrop: (event: DragEvent) => {
      event.preventDefault()
      setIsDropTarget(false)
      onDrop(event.dataTransfer.getData(mimeType))
    },
  }
  return { isDropTarget, dropProps }
}
