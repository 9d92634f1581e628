/**
 * Shows a glossary card for the term that is hovered, focused or clicked. A card opened by a click
 * stays open even if the caption changes.
 */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { closeTerm, openTerm, termStore } from './openTerm';
import { TermCard } from './TermCard';

/** Hover delay before a card opens. `CLOSE_DELAY_MS` applies after the pointer leaves. */
const REST_MS = 300;
const LEAVE_MS = 250;

export function TermHost(): ReactNode {
  const open = useStore(termStore, (state) => state.open);
  useListening();
  return open === null ? null : <TermCard open={open} />;
}

/** Returns the term that an event targets, and whether the event is inside the open card. */
function aimOf({ target }: Event): { readonly word: Element | null; readonly inside: boolean } {
  if (!(target instanceof Element)) return { word: null, inside: false };
  return { word: target.closest('.term'), inside: target.closest('.term-card') !== null };
}

function useListening(): void {
  useEffect(() => {
    let timer = 0;
    /**
     * The term whose card Escape just closed. Focus returns to it, which must not reopen the card.
     */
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
    /**
     * The last pointer position. Text that appears under a stationary pointer does not count as
     * hovered.
     */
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
      // The pointer is still over the term, so cancel any pending hover.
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
