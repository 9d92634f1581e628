/** Orders the elements that a painter keeps for each node. */
import type { CachedSvgElement } from './cachedSvgElements';

/**
 * Keeps the DOM order equal to the node order, which painting, keyboard navigation and screen readers
 * follow. A new run or unfolding may insert nodes between existing ones. `parts` has exactly these nodes.
 */
export function keepNodeOrder<Parts extends { readonly root: CachedSvgElement }>(
  layer: CachedSvgElement,
  parts: Map<string, Parts>,
  nodes: readonly { readonly id: string }[],
): void {
  let at = 0;
  for (const known of parts.keys()) {
    if (known === nodes[at++]?.id) continue;
    for (const { id } of nodes) {
      const own = parts.get(id) as Parts;
      parts.delete(id);
      parts.set(id, own);
      const { element } = own.root;
      // Moving an element takes its focus away. An exported element has no document.
      const hasFocus = element.ownerDocument?.activeElement === element;
      layer.element.appendChild(element);
      if (hasFocus) element.focus();
    }
    return;
  }
}
