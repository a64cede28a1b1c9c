import { useState } from 'react'
import { announce, announceError, Banner, Button } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useLeftPods } from '#renderer/platform/live/index.ts'
import type { LeftPod } from '#shared/ipc/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'

export interface LeftPodsProps {
  readonly context: ContextId
  readonly node: string
}

/** Lists debug Pods left on a node by earlier terminals, each with a Delete button. */
export function LeftPods({ context, node }: LeftPodsProps) {
  const left = useLeftPods().filter(one => one.context === context && one.node === node)
  return left.map(one => <Left key={one.id} left={one} />)
}

function Left({ left }: { readonly left: LeftPod }) {
  const [isRemoving, setIsRemoving] = useState(false)
  const place = visibleText(`${left.namespace}/${left.pod}`)
  const remove = async () => {
    setIsRemoving(true)
    try {
      await engine.call('terminals.removeLeft', { id: left.id })
      announce(`Deleted Pod ${place}`)
    } catch (error) {
      announceError(error)
      setIsRemoving(false)
    }
  }
  return (
    <Banner
      meaning="warning"
      actions={
        <Button isDisabled={isRemoving} label={`Delete Pod ${place}`} onPress={() => void remove()}>
          Delete Pod
        </Button>
      }
    >
      {left.isCertain
        ? `The debug Pod ${place} from an earlier terminal session was not deleted.`
        : `The request to create the debug Pod ${place} got no response. The Pod may have been created. Delete it if you do not need it.`}
    </Banner>
  )
}
