import type { ReactNode } from 'react'
import { createPolicy } from '#renderer/components/panels/create.ts'
import { Button, Menu } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { policyTemplates } from '#shared/policy/authoring/templates.ts'
import { useCanWrite } from '../useCanWrite.ts'

const resource = {
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  resource: 'validatingadmissionpolicies',
}

export function CreatePolicyButton({ context }: ContextProps): ReactNode {
  if (!useCanWrite(context, { resource, namespace: '', name: '' }, ['create'])) return null
  return (
    <Menu
      label="Policy templates"
      trigger={<Button>Create policy</Button>}
      entries={policyTemplates.map(template => ({
        id: template.name,
        label: template.title,
        run: () => createPolicy(context, template),
      }))}
    />
  )
}
