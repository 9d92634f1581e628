/** Takes the focus when Steps is opened by its button, its key or a click on its tab. */
import type { RefObject } from 'react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';

/** Returns the ref for the root of Steps, which takes the focus while there are no rows. */
export function useRequestedFocus(): RefObject<HTMLDivElement | null> {
  const { steps } = useApp().stores;
  const root = useRef<HTMLDivElement>(null);
  const isRequested = useStore(steps, (state) => state.isFocusRequested);
  // Runs after every render, so that the first rows take the focus over from the root.
  useEffect(() => {
    if (!isRequested && document.activeElement !== root.current) return;
    const rows = root.current?.querySelector<HTMLElement>('[role=listbox]');
    (rows ?? root.current)?.focus({ preventScroll: true });
    if (isRequested) steps.setState({ isFocusRequested: false });
  });
  return root;
}
