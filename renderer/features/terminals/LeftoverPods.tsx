import { useState } from 'react'
import { announce, announceError, Banner, Button, useAction } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useLeftoverPods } from '#renderer/platform/live/index.ts'
import type { LeftoverPod } from '#shared/ipc/index.ts'

export interface LeftoverPodsProps extends ContextProps {
  readonly node: string
}

/** Lists debug Pods left on a node by earlier terminals, each with a Delete button. */
export function LeftoverPods({ context, node }: LeftoverPodsProps) {
  const pods = useLeftoverPods().filter(pod => pod.context === context && pod.node === node)
  return pods.map(pod => <LeftoverPodBanner key={pod.id} leftover={pod} />)
}

function LeftoverPodBanner({ leftover }: { readonly leftover: LeftoverPod }) {
  const { run, isBusy } = useAction(announceError)
  const [isDeleted, setIsDeleted] = useState(false)
  const podName = `${leftover.namespace}/${leftover.pod}`
  const deletePod = async () => {
    await engine.call('terminals.removeLeftoverPod', { id: leftover.id })
    setIsDeleted(true)
    announce(`Deleted Pod ${podName}`)
  }
  return (
    <Banner
      tone="warning"
      actions={
        <Button
          isDisabled={isBusy || isDeleted}
          label={`Delete Pod ${podName}`}
          onPress={() => run(deletePod)}
        >
          Delete Pod
        </Button>
      }
    >
      {leftover.isConfirmed
        ? `The debug Pod ${podName} from an earlier terminal session was not deleted.`
        : `The request to create the debug Pod ${podName} got no response. The Pod may have been created. Delete it if you do not need it.`}
    </Banner>
  )
}
