/** A button that opens one of the page's menus. The menus load on first use. */
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { ButtonProps } from '../../components/Button';
import { Button } from '../../components/Button';
import { ErrorBoundary } from '../../components/ErrorBoundary';
import {
  createLazyComponent,
  resetFailedLazyComponents,
} from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import type { PageMenuId } from './PageMenu';

export const loadPageMenu = () => import('./PageMenu');
const PageMenu = createLazyComponent(async () => (await loadPageMenu()).PageMenu);

interface MenuButtonProps extends Omit<ButtonProps, 'onPress'> {
  readonly menu: PageMenuId;
}

export function MenuButton({ menu, ...button }: MenuButtonProps): ReactNode {
  const trigger = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  // The button takes the focus first, so that a dialog opened by the action returns the focus to it.
  const closeAndRun = (action: () => void): void => {
    flushSync(close);
    trigger.current?.focus();
    action();
  };
  return (
    <>
      <Button
        {...button}
        ref={trigger}
        opensMenu
        expanded={isOpen}
        onPress={() => setOpen(!isOpen)}
      />
      {isOpen && (
        <ErrorBoundary fallback={() => <MenuFailure onClose={close} />}>
          <LazyBoundary>
            <PageMenu menu={menu} triggerRef={trigger} onClose={close} onRun={closeAndRun} />
          </LazyBoundary>
        </ErrorBoundary>
      )}
    </>
  );
}

/** Reports that the menu failed to load or render, and closes it so that the next press tries again. */
function MenuFailure({ onClose }: { readonly onClose: () => void }): ReactNode {
  useEffect(() => {
    notifyLoadFailed();
    resetFailedLazyComponents();
    onClose();
  }, [onClose]);
  return null;
}
