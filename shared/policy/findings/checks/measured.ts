import { type Draft, fails, namedWebhook, objectOfWebhook, type Scene } from '../scene.ts'

/** Statuses that come from observed calls. A configuration that cannot work has its own findings. */
export function measured(scene: Scene): readonly Draft[] {
  return scene.webhooks.webhooks.flatMap((entry, index): readonly Draft[] => {
    const { status, reason, observedAt } = scene.health[index] ?? {}
    if (!observedAt || status === 'working') return []
    const id = status === 'slow' ? 'webhook-slow' : fails(entry) ? 'webhook-failing' : 'webhook-failing-open'
    return [{ id, objects: [objectOfWebhook(entry)], evidence: [`${namedWebhook(entry)}: ${reason}.`] }]
  })
}
