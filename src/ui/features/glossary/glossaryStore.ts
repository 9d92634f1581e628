/** Tracks which glossary card is open, where, and how it was opened. */
import { createStore } from 'zustand/vanilla';
import { getZoomCorrectedBoundingRect } from '../../lib/cssZoom';

export interface OpenGlossaryTerm {
  readonly id: string;
  /** The term element that opened the card. It may have been unmounted since. */
  readonly trigger: Element;
  readonly at: DOMRect;
  /**
   * `hover` and `focus` cards close when the pointer or focus leaves. A `press` card stays until it
   * is closed.
   */
  readonly by: 'hover' | 'focus' | 'press';
  /** True if opened by keyboard. The card then takes focus and returns it on close. */
  readonly byKey: boolean;
}

export interface GlossaryState {
  readonly open: OpenGlossaryTerm | null;
}

export const glossaryStore = createStore<GlossaryState>(() => ({ open: null }));

export function openGlossaryCard(
  trigger: Element,
  id: string,
  by: OpenGlossaryTerm['by'],
  byKey: boolean = false,
): void {
  const before = glossaryStore.getState().open;
  before?.trigger.setAttribute('aria-expanded', 'false');
  trigger.setAttribute('aria-expanded', 'true');
  const open = { id, trigger, at: getZoomCorrectedBoundingRect(trigger), by, byKey };
  glossaryStore.setState({ open });
}

/** Closes the glossary card. If the card had focus, focus returns to the term that opened it. */
export function closeGlossaryCard(): void {
  const { open } = glossaryStore.getState();
  if (open === null) return;
  open.trigger.setAttribute('aria-expanded', 'false');
  glossaryStore.setState({ open: null });
}
