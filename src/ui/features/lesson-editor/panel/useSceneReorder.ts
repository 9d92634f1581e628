/** Reorders scenes by dragging their handle, or with the arrow keys while the handle has focus. */
import type { KeyboardEvent, PointerEvent, RefObject } from 'react';
import { useState } from 'react';
import { draftStore } from '../drafts/draftStoreInstance';
import { moveDraftScene } from '../drafts/draftEdits';

const STEPS: { readonly [key: string]: number } = { ArrowUp: -1, ArrowDown: 1 };

/** The lesson scene being dragged, and how many list positions it would move if dropped now. */
interface DraggedScene {
  readonly key: string;
  readonly steps: number;
}

export interface SceneReorder {
  readonly dragged: DraggedScene | null;
  /** Key of the scene last moved by keyboard. Its new position is announced to screen readers. */
  readonly moved: string | null;
  readonly grip: (key: string) => {
    readonly onPointerDown: (event: PointerEvent) => void;
    readonly onPointerMove: (event: PointerEvent) => void;
    readonly onPointerUp: () => void;
    readonly onPointerCancel: () => void;
    readonly onKeyDown: (event: KeyboardEvent) => void;
  };
}

/** Returns how many list positions the dragged lesson scene moves if it is dropped at `y`. */
function getDragOffset(list: HTMLElement | null, key: string, y: number): number {
  const items = [...(list?.children ?? [])] as HTMLElement[];
  const at = items.findIndex((item) => item.dataset['key'] === key);
  const over = items.findIndex((item) => y < item.getBoundingClientRect().bottom);
  return (over < 0 ? items.length - 1 : over) - at;
}

export function useSceneReorder(list: RefObject<HTMLElement | null>): SceneReorder {
  const [dragged, setDragged] = useState<DraggedScene | null>(null);
  const [movedKey, setMoved] = useState<string | null>(null);
  return {
    dragged,
    moved: movedKey,
    grip: (key) => ({
      onPointerDown: (event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        // Collapse the expanded list item, which is too tall to drag among the others.
        draftStore.openScene(null);
        setDragged({ key, steps: 0 });
      },
      onPointerMove: ({ clientY }) => {
        if (dragged?.key !== key) return;
        const steps = getDragOffset(list.current, key, clientY);
        if (steps !== dragged.steps) setDragged({ key, steps });
      },
      onPointerUp: () => {
        if (dragged !== null) draftStore.change(moveDraftScene(key, dragged.steps));
        setDragged(null);
      },
      onPointerCancel: () => setDragged(null),
      onKeyDown: (event) => {
        const step = STEPS[event.key];
        if (step === undefined) return;
        event.preventDefault();
        const { target } = event;
        draftStore.change(moveDraftScene(key, step), `${key} place`);
        setMoved(key);
        // Moving the element in the DOM may have removed its focus.
        requestAnimationFrame(() => (target as HTMLElement).focus());
      },
    }),
  };
}

/**
 * Returns whether the drop indicator is shown before or after the list item at `index`, or null if
 * it is shown elsewhere.
 */
export function getDropIndicatorSide(
  { dragged }: SceneReorder,
  keys: readonly string[],
  index: number,
): 'before' | 'after' | null {
  if (dragged === null || dragged.steps === 0) return null;
  if (keys.indexOf(dragged.key) + dragged.steps !== index) return null;
  return dragged.steps < 0 ? 'before' : 'after';
}
