/** Moves the keyboard focus from node to node, including the folded ones. */
import type { NodeId } from '../../../engine/protocol';
import type { App } from '../../state/context/appContext';
import { selectNode } from '../../state/stores/selectionStore';

export function focusNextNode(
  app: App,
  from: NodeId,
  step: number,
  findButton: (id: NodeId) => Pick<SVGElement, 'focus'> | null | undefined,
): void {
  const { ids } = app.session.world;
  const next = ids.at((ids.indexOf(from) + step) % ids.length) as NodeId;
  const button = findButton(next);
  if (button) return button.focus();
  // Selecting a node unfolds it in the next frame, unless the view has no room for it.
  selectNode(app.stores.selection, next);
  const off = app.frames.on('after', () => {
    off();
    const at = ids.indexOf(next);
    ids
      .map((_, count) => findButton(ids.at((at + count * step) % ids.length) as NodeId))
      .find(Boolean)
      ?.focus();
  });
  app.frames.invalidate();
}
