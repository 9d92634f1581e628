/** The container for all dialogs: a side panel, or a modal that traps focus and closes on Esc or an outside click. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { Dialog, Heading, Modal, ModalOverlay } from 'react-aria-components';
import { useTranslation } from 'react-i18next';
import type { DialogId } from '../state/stores/globalUiStore';
import { pageStore } from '../state/stores/globalUiStore';
import { SidePanel } from './SidePanel';
import { DIALOG_CONTENTS } from './dialogContents';
import { Button } from '../components/Button';
import { useKeepFocusInside } from '../lib/useKeepFocusInside';
import { dialogTexts } from '../../i18n/en/dialogs';
import { scenarioLibraryTexts } from '../../i18n/en/scenarioLibrary';
import { settingsTexts } from '../../i18n/en/settings';
import { registerUiTranslations } from '../../i18n/initTranslations';
import { ExportNotices } from '../features/notices/ExportErrorNotices';
import './dialogs.css';
import '../features/settings/settings.css';

registerUiTranslations({ ...dialogTexts, ...scenarioLibraryTexts, ...settingsTexts });

export { loaders as dialogLoaders } from './dialogContents';

function DialogBody({ children }: { readonly children: ReactNode }): ReactNode {
  const dialog = useRef<HTMLElement>(null);
  useKeepFocusInside(dialog);
  return (
    <Dialog ref={dialog} className="dialog__body">
      {children}
    </Dialog>
  );
}

interface DialogHostProps {
  readonly open: DialogId;
  readonly isSidePanel: boolean;
}

export function DialogHost({ open, isSidePanel }: DialogHostProps): ReactNode {
  const { t } = useTranslation();
  const close = (): void => pageStore.setState({ dialog: null });
  const Content = DIALOG_CONTENTS[open];
  const title = t(`${open}.title`);
  const renderContent = (onClose: () => void): ReactNode => (
    <>
      <div className="dialog__head">
        <Heading slot="title" level={2}>
          {title}
        </Heading>
        <Button label={t('dialog.close')} icon={X} onPress={onClose} />
      </div>
      <Content />
      <ExportNotices key={open} />
    </>
  );
  if (isSidePanel) return <SidePanel label={title}>{renderContent}</SidePanel>;
  return (
    <ModalOverlay
      className="veil"
      isOpen
      isDismissable
      onOpenChange={(isOpen) => {
        if (!isOpen) close();
      }}
    >
      <Modal className={`dialog dialog--${open === 'editExercise' ? 'exercise' : open}`}>
        <DialogBody>{renderContent(close)}</DialogBody>
      </Modal>
    </ModalOverlay>
  );
}
