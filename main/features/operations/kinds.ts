import { type KindOperation, kindInfo } from '#shared/kinds/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { type OperationContext, operationError } from './targets.ts'

/** Returns a key such as `apps/Deployment`, or `/Pod` for the core group. */
export function kindKey({ group, kind }: Pick<ResourceInfo, 'group' | 'kind'>): string {
  return `${group}/${kind}`
}

/** @throws AppError if the kind registry does not list the operation for this kind */
export function requireOperation({ info }: OperationContext, type: KindOperation, message: string): void {
  if (!kindInfo(info).operations?.includes(type)) throw operationError('WrongKind', message)
}
