/**
 * The Compare view: two objects, all objects of a kind in two contexts, or a folder of manifests against a
 * cluster. The ignore rules are stored in the settings.
 */
export { CompareView } from './CompareView.tsx'
