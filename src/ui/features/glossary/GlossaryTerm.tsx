/**
 * A focusable term that opens its glossary entry on hover, focus, key press, click or
 * tap. If it unmounts while focused, focus moves to the surrounding text.
 */
import type { KeyboardEvent, ReactNode } from 'react';
import { useLayoutEffect, useRef } from 'react';
import { closeGlossaryCard, openGlossaryCard, glossaryStore } from './glossaryStore';

export interface GlossaryTermProps {
  /** ID of the glossary entry. */
  readonly id: string;
  readonly children: ReactNode;
}

export function GlossaryTerm({ id, children }: GlossaryTermProps): ReactNode {
  const element = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const word = element.current;
    const container = word?.closest<HTMLElement>('[data-terms]');
    return () => {
      if (word !== null && document.activeElement === word)
        container?.focus({ preventScroll: true });
    };
  }, []);
  const toggle = (byKey: boolean): void => {
    const { open } = glossaryStore.getState();
    const word = element.current;
    if (word === null) return;
    if (open?.trigger === word && open.by === 'press') closeGlossaryCard();
    else openGlossaryCard(word, id, 'press', byKey);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    toggle(true);
  };
  return (
    <span
      ref={element}
      className="term"
      role="button"
      tabIndex={0}
      aria-haspopup="dialog"
      aria-expanded="false"
      data-term={id}
      onClick={() => toggle(false)}
      onKeyDown={onKeyDown}
    >
      {children}
    </span>
  );
}
