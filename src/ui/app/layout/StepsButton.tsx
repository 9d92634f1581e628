/** The playback bar's button that opens Steps. It is hidden while Steps is open. */
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { ActionButton } from '../../features/actions/ActionButton';
import { useApp } from '../../state/context/appContext';

export function StepsButton(): ReactNode {
  const { stores } = useApp();
  const isOpen = useStore(stores.view, ({ panel }) => panel === 'steps');
  const button = useRef<HTMLButtonElement>(null);
  const wasOpen = useRef(isOpen);
  useEffect(() => {
    const isFocusLost = (): boolean => document.activeElement === document.body;
    if (wasOpen.current && !isOpen && isFocusLost()) {
      button.current?.focus();
      // A phone hides this button, and shows only the one that opens Details.
      if (isFocusLost())
        (button.current?.parentElement?.lastElementChild as HTMLElement | null)?.focus();
    }
    wasOpen.current = isOpen;
  }, [isOpen]);
  if (isOpen) return null;
  return (
    <ActionButton
      ref={button}
      action="steps"
      className="edge-tab edge-tab--steps"
      expanded={false}
      showLabel
    />
  );
}
