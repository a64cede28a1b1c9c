/**
 * Simulated controllers, scheduler and kubelets for the sample cluster. They react to client writes in
 * memory. No containers run and nothing is persisted.
 */
export { Controllers } from './controllers.ts'
