/** The Network view: whether one workload can reach another, the matrix of all connections, and allowed peers. */
export { NetworkView } from './NetworkView.tsx'
