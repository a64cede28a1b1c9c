/** Helm releases: the list, and a release with its changes, resources, drift, history and content. */
export { HelmView } from './HelmView.tsx'
