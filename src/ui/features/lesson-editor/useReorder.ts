/** Scenes change their places: dragged by their grip, or moved by the arrow keys while it has the focus. */
import type { KeyboardEvent, PointerEvent, RefObject } from 'react';
import { useState } from 'react';
import { desk } from './ourDesk';
import { moved } from './edits';

const STEPS: { readonly [key: string]: number } = { ArrowUp: -1, ArrowDown: 1 };

/** A scene that is dragged, and by how many places it would move if it were let go. */
interface Dragged {
  readonly key: string;
  readonly steps: number;
}

export interface Reorder {
  readonly dragged: Dragged | null;
  /** The scene that was moved by keys last: where it stands now is said aloud. */
  readonly moved: string | null;
  readonly grip: (key: string) => {
    readonly onPointerDown: (event: PointerEvent) => void;
    readonly onPointerMove: (event: PointerEvent) => void;
    readonly onPointerUp: () => void;
    readonly onPointerCancel: () => void;
    readonly onKeyDown: (event: KeyboardEvent) => void;
  };
}

/** By how many places a scene moves if it is held at this height. */
function stepsTo(list: HTMLElement | null, key: string, y: number): number {
  const items = [...(list?.children ?? [])] as HTMLElement[];
  const at = items.findIndex((item) => item.dataset['key'] === key);
  const over = items.findIndex((item) => y < item.getBoundingClientRect().bottom);
  return (over < 0 ? items.length - 1 : over) - at;
}

export function useReorder(list: RefObject<HTMLElement | null>): Reorder {
  const [dragged, setDragged] = useState<Dragged | null>(null);
  const [movedKey, setMoved] = useState<string | null>(null);
  return {
    dragged,
    moved: movedKey,
    grip: (key) => ({
      onPointerDown: (event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        // Open, it would be too long to be seen among the others.
        desk.openScene(null);
        setDragged({ key, steps: 0 });
      },
      onPointerMove: ({ clientY }) => {
        if (dragged?.key !== key) return;
        const steps = stepsTo(list.current, key, clientY);
        if (steps !== dragged.steps) setDragged({ key, steps });
      },
      onPointerUp: () => {
        if (dragged !== null) desk.change(moved(key, dragged.steps));
        setDragged(null);
      },
      onPointerCancel: () => setDragged(null),
      onKeyDown: (event) => {
        const step = STEPS[event.key];
        if (step === undefined) return;
        event.preventDefault();
        const { target } = event;
        desk.change(moved(key, step), `${key} place`);
        setMoved(key);
        // Moved in the page it may have lost the focus.
        requestAnimationFrame(() => (target as HTMLElement).focus());
      },
    }),
  };
}

/** Where the line is drawn at which a scene would come to stand; null: not at the scene at this index. */
export function dropAt(
  { dragged }: Reorder,
  keys: readonly string[],
  index: number,
): 'before' | 'after' | null {
  if (dragged === null || dragged.steps === 0) return null;
  if (keys.indexOf(dragged.key) + dragged.steps !== index) return null;
  return dragged.steps < 0 ? 'before' : 'after';
}
