/** A modal dialog, which traps the focus and closes on Esc or an outside click. */
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { Dialog as AriaDialog, Modal, ModalOverlay } from 'react-aria-components';
import { useKeepFocusInside } from '../lib/useKeepFocusInside';
import './dialog.css';

interface DialogProps {
  /** A class that may set `--dialog-width`. */
  readonly className: string;
  readonly onClose: () => void;
  /** Must include a `Heading` in the slot `title`, which names the dialog. */
  readonly children: ReactNode;
}

export function Dialog({ className, onClose, children }: DialogProps): ReactNode {
  return (
    <ModalOverlay
      className="veil"
      isOpen
      isDismissable
      onOpenChange={(isOpen) => !isOpen && onClose()}
    >
      <Modal className={`dialog ${className}`}>
        <DialogBody>{children}</DialogBody>
      </Modal>
    </ModalOverlay>
  );
}

function DialogBody({ children }: Pick<DialogProps, 'children'>): ReactNode {
  const dialog = useRef<HTMLElement>(null);
  useKeepFocusInside(dialog);
  return (
    <AriaDialog ref={dialog} className="dialog__body">
      {children}
    </AriaDialog>
  );
}
