/** Renders overlays inside a landmark in index.html, so that all content belongs to a landmark. */
export function getPortalProps(): { readonly UNSTABLE_portalContainer: Element } {
  return { UNSTABLE_portalContainer: document.getElementById('overlays') ?? document.body }
}
