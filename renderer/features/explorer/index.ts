/** The API explorer: a request form for every API operation and a schema tree for every kind. */
export { ExplorerView } from './ExplorerView.tsx'
