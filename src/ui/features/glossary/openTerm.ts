/** Tracks which glossary card is open, where, and how it was opened. */
import { createStore } from 'zustand/vanilla';
import { getViewportRect } from '../../lib/cssZoom';

export interface OpenTerm {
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

export interface TermState {
  readonly open: OpenTerm | null;
}

export const termStore = createStore<TermState>(() => ({ open: null }));

export function openTerm(
  trigger: Element,
  id: string,
  by: OpenTerm['by'],
  byKey: boolean = false,
): void {
  const before = termStore.getState().open;
  before?.trigger.setAttribute('aria-expanded', 'false');
  trigger.setAttribute('aria-expanded', 'true');
  const open = { id, trigger, at: getViewportRect(trigger), by, byKey };
  termStore.setState({ open });
}

/** Focus returns to the term if the card had it. */
export function closeTerm(): void {
  const { open } = termStore.getState();
  if (open === null) return;
  open.trigger.setAttribute('aria-expanded', 'false');
  termStore.setState({ open: null });
}
