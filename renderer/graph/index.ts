/**
 * A live graph with an outline of the same data. It knows nothing about Kubernetes: a view converts its
 * data to `GraphGroup` values and renders `GraphView`. Import this folder only from lazily loaded code.
 */
export { GraphView, type GraphViewHandle } from './GraphView.tsx'
export type { GraphEdge, GraphGroup, GraphHeader, GraphNode, GraphStatus, Point } from './model.ts'
