/**
 * Attaches the stage's DOM listeners for pointers, the wheel, the context menu and keys on a
 * focused node. The pointer state machine and the zoom and move handlers interpret the events.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Point } from '../../../scene/types';
import { openActs } from '../../state/stores/actStore';
import { meantByKnife, selectNode } from '../../state/stores/selectionStore';
import { holdTool } from '../../state/stores/toolStore';
import type { App } from '../../state/context/app';
import type { Stores } from '../../state/stores/stores';
import { moveKey } from '../../state/actions/moveGestures';
import type { PointerMachine } from './pointer';
import { pointerOf } from './stageGestures';
import type { StageHandles } from './useStage';
import { wheel } from '../../state/actions/zoomGestures';

/** A touch held for this long opens the action menu. */
const LONG_PRESS_MS = 500;

const ARROWS: { readonly [key: string]: number } = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

/** Returns the node's SVG element that contains `target`. */
export function nodeElementOf(target: EventTarget | null): Element | null {
  return target instanceof Element ? target.closest('[data-node]') : null;
}

/** Returns the ID of the node that contains `target`. */
export function nodeOf(target: EventTarget | null): NodeId | null {
  return nodeElementOf(target)?.getAttribute('data-node') ?? null;
}

function pointOf(event: MouseEvent, svg: SVGSVGElement): Point {
  const at = new DOMPoint(event.clientX, event.clientY);
  const { x, y } = at.matrixTransform(svg.getScreenCTM()?.inverse());
  return { x, y };
}

/**
 * On a focused node, the arrow keys move focus (or the node itself in move mode), and Enter opens
 * the toolbar.
 */
function onNodeKey(app: App, event: KeyboardEvent, stage: StageHandles): void {
  const node = nodeOf(event.target);
  if (node === null || event.ctrlKey || event.metaKey || event.altKey) return;
  const { key, shiftKey } = event;
  const step = ARROWS[key];
  const { tool, moving } = app.stores.tool.getState();
  if (moving === node) {
    if (step === undefined && key !== 'Enter' && key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    moveKey(app, node, key, shiftKey);
    return;
  }
  if (shiftKey) return;
  if (step !== undefined) {
    const ids = stage.scene()?.nodes.map((one) => one.id) ?? [];
    const next = ids[(ids.indexOf(node) + step + ids.length) % ids.length];
    event.preventDefault();
    if (next !== undefined) stage.picture.current?.nodeElement(next)?.focus();
  }
  const cuts = tool === 'knife' && meantByKnife(app.stores.selection.getState()).length > 0;
  if (key === 'Enter' && !cuts) {
    event.preventDefault();
    selectNode(app.stores.selection, node);
    stage.openToolbar({ node, byKey: true });
  }
}

/** Handles one or two pointers, and long presses. */
function listenToPointers(
  stores: Stores,
  svg: SVGSVGElement,
  { hover }: StageHandles,
  pointer: PointerMachine,
  stop: AbortSignal,
): void {
  let resting = 0;
  const on = <E extends keyof SVGSVGElementEventMap>(
    name: E,
    heard: (event: SVGSVGElementEventMap[E]) => void,
  ): void => svg.addEventListener(name, heard, { signal: stop });
  on('pointerdown', (event) => {
    window.clearTimeout(resting);
    const touch = event.pointerType !== 'mouse';
    if (event.button !== 0 || (!touch && !event.isPrimary)) return;
    svg.setPointerCapture(event.pointerId);
    const knife = stores.tool.getState().tool === 'knife' || event.altKey;
    pointer.down(event.pointerId, pointOf(event, svg), { knife, touch });
    if (pointer.waits) resting = window.setTimeout(() => pointer.held(), LONG_PRESS_MS);
  });
  on('pointermove', (event) => {
    const at = pointOf(event, svg);
    if (pointer.busy) {
      pointer.move(event.pointerId, at);
      if (!pointer.waits) window.clearTimeout(resting);
    } else if (event.pointerType === 'mouse' && stores.tool.getState().tool === 'hand') {
      const ground = stores.view.getState().zoom === null ? '' : 'grab';
      const over = pointer.over(at);
      svg.style.cursor = over.of === 'ground' ? ground : 'pointer';
      hover(over.of === 'node' ? over.node : null);
    }
  });
  on('pointerup', (event) => {
    window.clearTimeout(resting);
    if (pointer.busy) pointer.up(event.pointerId, pointOf(event, svg));
  });
  on('pointerleave', () => hover(null));
  on('pointercancel', () => {
    window.clearTimeout(resting);
    pointer.abort();
  });
  stop.addEventListener('abort', () => window.clearTimeout(resting));
}

/** Returns a function that removes the listeners. */
export function listen(app: App, svg: SVGSVGElement, stage: StageHandles): () => void {
  const pointer = pointerOf(app, stage.gestures);
  const stop = new AbortController();
  const { signal } = stop;
  listenToPointers(app.stores, svg, stage, pointer, signal);
  svg.addEventListener('keydown', (event) => onNodeKey(app, event, stage), { signal });
  svg.addEventListener(
    'contextmenu',
    (event) => {
      event.preventDefault();
      const node = nodeOf(event.target);
      // The context menu key reports no mouse button. A long press fires this event while the
      // pointer is still down.
      if (event.button !== 2 && !pointer.busy && node !== null) {
        selectNode(app.stores.selection, node);
        stage.openToolbar(null);
        openActs(app.stores.acts, { of: 'node', node }, true);
      } else if (pointer.busy) pointer.held();
      else pointer.menuAt(pointOf(event, svg));
    },
    { signal },
  );
  svg.addEventListener(
    'wheel',
    (event) => {
      event.preventDefault();
      const at = pointOf(event, svg);
      stage.away();
      wheel(app, at, event);
    },
    { signal, passive: false },
  );
  // Escape cancels a stroke or drag. Use the capture phase to run before other Escape handlers.
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape' || !pointer.abort()) return;
      holdTool(app.stores.tool, 'hand');
      event.preventDefault();
      event.stopPropagation();
    },
    { signal, capture: true },
  );
  return () => stop.abort();
}
