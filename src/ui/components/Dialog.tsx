/** A modal dialog, which traps the focus and closes on Esc or an outside click. */
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { Dialog as AriaDialog, Modal, ModalOverlay } from 'react-aria-components';
import { useKeepFocusInside } from '../lib/useKeepFocusInside';
import './dialog.css';

interface DialogProps {
  /** A class that may set `--dialog-width`. */
  readonly className: string;
  /** If false, an outside click does nothing. */
  readonly isDismissable?: boolean;
  readonly onClose: () => void;
  /** Must include a `Heading` in the slot `title`, which names the dialog. */
  readonly children: ReactNode;
}

export function Dialog(props: DialogProps): ReactNode {
  const { className, isDismissable = true, onClose, children } = props;
  return (
    <ModalOverlay
      className="veil"
      isOpen
      isDismissable={isDismissable}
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
