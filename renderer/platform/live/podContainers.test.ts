import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { getPodContainers } from './podContainers.ts'

const pod: KubeObject = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web-0', namespace: 'shop' },
  spec: {
    initContainers: [{ name: 'migrate', image: 'm' }],
    containers: [
      { name: 'proxy', image: 'p' },
      { name: 'web', image: 'w', tty: true, stdin: true, workingDir: '/srv' },
    ],
    ephemeralContainers: [{ name: 'debugger', image: 'd' }],
  },
  status: {
    containerStatuses: [
      { name: 'proxy', state: { waiting: {} } },
      { name: 'web', state: { running: {} } },
    ],
    ephemeralContainerStatuses: [{ name: 'debugger', state: { running: {} } }],
    initContainerStatuses: [{ name: 'migrate', state: { terminated: {} } }],
  },
}

const names = (object: KubeObject) => getPodContainers(object).map(({ name }) => name)

it('lists the first container, then the running ones', () => {
  expect(names(pod)).toEqual(['proxy', 'web', 'debugger', 'migrate'])
})

it('honors the default-container annotation only if it names a regular container', () => {
  const annotated = (value: string): KubeObject => ({
    ...pod,
    metadata: { ...pod.metadata, annotations: { 'kubectl.kubernetes.io/default-container': value } },
  })
  expect(names(annotated('web'))[0]).toBe('web')
  expect(names(annotated('migrate'))[0]).toBe('proxy')
})

it('reads tty, stdin and workingDir, and tolerates malformed fields', () => {
  expect(getPodContainers(pod).find(({ name }) => name === 'web')).toMatchObject({
    isTty: true,
    hasInput: true,
    workingDir: '/srv',
  })
  expect(getPodContainers(pod).find(({ name }) => name === 'proxy')?.workingDir).toBe('/')
  expect(getPodContainers({ ...pod, spec: { containers: 'x' }, status: 4 } as unknown as KubeObject)).toEqual(
    [],
  )
})
