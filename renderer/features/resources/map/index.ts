/** The resource map of a namespace or the cluster. The Map tab of an object uses the same `MapPane`. */
export { MapView } from './MapView.tsx'
