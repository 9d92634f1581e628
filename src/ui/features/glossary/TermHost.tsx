/**
 * Opens an entry of the glossary at a word that is pointed at, reached or pressed. It stays while it is read,
 * whatever becomes of the word: captions change, an entry that was pressed does not.
 */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { closeTerm, openTerm, termStore } from './openTerm';
import { TermCard } from './TermCard';

/** Wall ms of rest before an entry opens, and before it goes once the pointer has left. */
const REST_MS = 300;
const LEAVE_MS = 250;

export function TermHost(): ReactNode {
  const open = useStore(termStore, (state) => state.open);
  useListening();
  return open === null ? null : <TermCard open={open} />;
}

/** The word under an event, and whether the event is inside the open entry. */
function aimOf({ target }: Event): { readonly word: Element | null; readonly inside: boolean } {
  if (!(target instanceof Element)) return { word: null, inside: false };
  return { word: target.closest('.term'), inside: target.closest('.term-card') !== null };
}

function useListening(): void {
  useEffect(() => {
    let timer = 0;
    /** The word whose entry Escape has just closed: the focus comes back to it, the entry does not. */
    let dismissed: Element | null = null;
    const later = (ms: number, act: () => void): void => {
      window.clearTimeout(timer);
      timer = window.setTimeout(act, ms);
    };
    const show = (word: Element, by: 'hover' | 'focus'): void => {
      const id = word.getAttribute('data-term');
      const { open } = termStore.getState();
      if (id !== null && word.isConnected && open?.by !== 'press') openTerm(word, id, by);
    };
    /** Where the pointer was last: a text that comes to lie under it has not been pointed at. */
    let [restX, restY] = [-1, -1];
    const move = ({ clientX, clientY }: PointerEvent): void => {
      [restX, restY] = [clientX, clientY];
    };
    const over = (event: PointerEvent): void => {
      if (event.pointerType === 'touch') return;
      if (event.clientX === restX && event.clientY === restY) return;
      const { word, inside } = aimOf(event);
      const { open } = termStore.getState();
      if (word !== null && open?.trigger !== word) later(REST_MS, () => show(word, 'hover'));
      else if (word !== null || inside) window.clearTimeout(timer);
      else if (open?.by === 'hover') later(LEAVE_MS, closeTerm);
      else window.clearTimeout(timer);
    };
    const focus = (event: FocusEvent): void => {
      const { word, inside } = aimOf(event);
      const isBack = word !== null && word === dismissed;
      dismissed = null;
      if (isBack) return;
      if (word?.matches(':focus-visible') === true) show(word, 'focus');
      else if (!inside && termStore.getState().open?.by === 'focus') closeTerm();
    };
    const down = (event: PointerEvent): void => {
      const { word, inside } = aimOf(event);
      if (word === null && !inside) closeTerm();
    };
    const key = (event: KeyboardEvent): void => {
      const { open } = termStore.getState();
      if (event.key !== 'Escape' || open === null) return;
      event.preventDefault();
      event.stopPropagation();
      dismissed = open.by === 'press' && open.byKey ? open.trigger : null;
      // The pointer still rests on the word: that must not open it again.
      window.clearTimeout(timer);
      closeTerm();
    };
    document.addEventListener('pointermove', move, true);
    document.addEventListener('pointerover', over);
    document.addEventListener('focusin', focus);
    document.addEventListener('pointerdown', down, true);
    document.addEventListener('keydown', key, true);
    return () => {
      window.clearTimeout(timer);
      document.removeEventListener('pointermove', move, true);
      document.removeEventListener('pointerover', over);
      document.removeEventListener('focusin', focus);
      document.removeEventListener('pointerdown', down, true);
      document.removeEventListener('keydown', key, true);
    };
  }, []);
}
