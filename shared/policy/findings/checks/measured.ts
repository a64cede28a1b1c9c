import { type Draft, fails, namedWebhook, objectOfWebhook, type Scene } from '../scene.ts'

/** Reports webhooks whose observed calls fail or are slow. Other checks cover configuration errors. */
export function measured(scene: Scene): readonly Draft[] {
  return scene.webhooks.webhooks.flatMap((entry, index): readonly Draft[] => {
    const { status, reason, observedAt } = scene.health[index] ?? {}
    if (!observedAt || status === 'working') return []
    const id = status === 'slow' ? 'webhook-slow' : fails(entry) ? 'webhook-failing' : 'webhook-failing-open'
    return [{ id, objects: [objectOfWebhook(entry)], evidence: [`${namedWebhook(entry)}: ${reason}.`] }]
  })
}
