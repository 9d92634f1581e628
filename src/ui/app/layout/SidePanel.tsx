/** Shows a dialog's content beside the cluster, so that the run stays visible and usable. */
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useKeepFocusInside } from '../../lib/useKeepFocusInside';
import { useApp } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';

interface Props {
  readonly label: string;
  /** True if the page's shortcuts and a remote also work while the focus is in the panel. */
  readonly sharesKeys: boolean;
  /** Receives the function that closes the panel and returns the focus. */
  readonly children: (close: () => void) => ReactNode;
}

export function SidePanel({ label, sharesKeys, children }: Props): ReactNode {
  const { stores } = useApp();
  const panel = useRef<HTMLDivElement>(null);
  const [opener] = useState(document.activeElement);
  useStore(stores.player, (state) => state.opened);
  useKeepFocusInside(panel);
  useEffect(() => {
    if (!panel.current?.contains(document.activeElement)) panel.current?.focus();
    // A tab of the details panel needs this place.
    return stores.view.subscribe((now, before) => {
      if (now.panel !== null && now.panel !== before.panel) pageStore.setState({ dialog: null });
    });
  }, [stores]);
  const close = (): void => {
    pageStore.setState({ dialog: null });
    if (opener instanceof HTMLElement) opener.focus();
  };
  return (
    <div className="panel side-panel">
      <div
        ref={panel}
        className="dialog__body"
        role="dialog"
        aria-label={label}
        data-shares-keys={sharesKeys || undefined}
        tabIndex={-1}
        onKeyDown={({ key, defaultPrevented }) => key === 'Escape' && !defaultPrevented && close()}
      >
        {children(close)}
      </div>
    </div>
  );
}
