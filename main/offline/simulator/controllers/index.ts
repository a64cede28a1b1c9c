/**
 * Simulated controllers, scheduler and kubelets for the sample cluster. They react to client writes in
 * memory. No containers run and nothing is persisted.
 */
export type { ControllerOptions } from './cluster.ts'
export { Controllers } from './controllers.ts'
