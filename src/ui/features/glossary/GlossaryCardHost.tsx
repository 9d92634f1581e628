/**
 * Shows a glossary card for the term that is hovered, focused or clicked. A card opened by a click
 * stays open even if the caption changes.
 */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { closeGlossaryCard, openGlossaryCard, glossaryStore } from './glossaryStore';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';

const LazyGlossaryCard = createLazyComponent(
  async () => (await import('./GlossaryCard')).GlossaryCard,
);

/** How long the pointer must hover over a term before its glossary card opens. */
const OPEN_DELAY_MS = 300;
const CLOSE_DELAY_MS = 250;

export function GlossaryCardHost(): ReactNode {
  const open = useStore(glossaryStore, (state) => state.open);
  useTermListeners();
  if (open === null) return null;
  return (
    <LazyBoundary>
      <LazyGlossaryCard open={open} />
    </LazyBoundary>
  );
}

/** Returns the term that an event targets, and whether the event is inside the open card. */
function getEventTarget({ target }: Event): {
  readonly word: Element | null;
  readonly inside: boolean;
} {
  if (!(target instanceof Element)) return { word: null, inside: false };
  return { word: target.closest('.term'), inside: target.closest('.term-card') !== null };
}

function useTermListeners(): void {
  useEffect(() => {
    let timer = 0;
    /**
     * The term whose card Escape just closed. Focus returns to it, which must not reopen the card.
     */
    let dismissed: Element | null = null;
    const schedule = (ms: number, callback: () => void): void => {
      window.clearTimeout(timer);
      timer = window.setTimeout(callback, ms);
    };
    const show = (word: Element, by: 'hover' | 'focus'): void => {
      const id = word.getAttribute('data-term');
      const { open } = glossaryStore.getState();
      if (id !== null && word.isConnected && open?.by !== 'press') openGlossaryCard(word, id, by);
    };
    /**
     * The last pointer position. Text that appears under a stationary pointer does not count as
     * hovered.
     */
    let [lastX, lastY] = [-1, -1];
    const handlePointerMove = ({ clientX, clientY }: PointerEvent): void => {
      [lastX, lastY] = [clientX, clientY];
    };
    const handlePointerOver = (event: PointerEvent): void => {
      if (event.pointerType === 'touch') return;
      if (event.clientX === lastX && event.clientY === lastY) return;
      const { word, inside } = getEventTarget(event);
      const { open } = glossaryStore.getState();
      if (word !== null && open?.trigger !== word)
        schedule(OPEN_DELAY_MS, () => show(word, 'hover'));
      else if (word !== null || inside) window.clearTimeout(timer);
      else if (open?.by === 'hover') schedule(CLOSE_DELAY_MS, closeGlossaryCard);
      else window.clearTimeout(timer);
    };
    const handleFocusIn = (event: FocusEvent): void => {
      const { word, inside } = getEventTarget(event);
      const isBack = word !== null && word === dismissed;
      dismissed = null;
      if (isBack) return;
      if (word?.matches(':focus-visible') === true) show(word, 'focus');
      else if (!inside && glossaryStore.getState().open?.by === 'focus') closeGlossaryCard();
    };
    const handlePointerDown = (event: PointerEvent): void => {
      const { word, inside } = getEventTarget(event);
      if (word === null && !inside) closeGlossaryCard();
    };
    const handleKeyDown = (event: KeyboardEvent): void => {
      const { open } = glossaryStore.getState();
      if (event.key !== 'Escape' || open === null) return;
      event.preventDefault();
      event.stopPropagation();
      dismissed = open.by === 'press' && open.byKey ? open.trigger : null;
      // The pointer is still over the term, so cancel any pending hover.
      window.clearTimeout(timer);
      closeGlossaryCard();
    };
    const listeners = new AbortController();
    const { signal } = listeners;
    document.addEventListener('pointermove', handlePointerMove, { signal, capture: true });
    document.addEventListener('pointerover', handlePointerOver, { signal });
    document.addEventListener('focusin', handleFocusIn, { signal });
    document.addEventListener('pointerdown', handlePointerDown, { signal, capture: true });
    document.addEventListener('keydown', handleKeyDown, { signal, capture: true });
    return () => {
      window.clearTimeout(timer);
      listeners.abort();
    };
  }, []);
}
