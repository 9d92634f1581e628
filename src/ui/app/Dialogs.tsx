/** The modal container for all dialogs. It traps focus and closes on Esc or an outside click. */
import { X } from 'lucide-react';
import type { ComponentType, ReactNode } from 'react';
import { Dialog, Heading, Modal, ModalOverlay } from 'react-aria-components';
import { useTranslation } from 'react-i18next';
import type { DialogId } from '../state/stores/pageStore';
import { pageStore } from '../state/stores/pageStore';
import { Palette } from '../features/palette/Palette';
import { RulesSheet } from '../features/actions/RulesSheet';
import { AnswersSheet, ExportSheet, PromisesSheet } from './lazyParts';
import { Press } from '../components/Press';
import { GlossarySheet } from '../features/glossary/GlossarySheet';
import { CompareSheet } from '../features/compare/CompareSheet';
import { compareTexts } from '../../i18n/en/compare';
import { dialogTexts } from '../../i18n/en/dialogs';
import { libraryTexts } from '../../i18n/en/library';
import { setupTexts } from '../../i18n/en/setup';
import { addPageTexts } from '../../i18n/words';
import { AboutSheet } from '../features/library/AboutSheet';
import { ManySheet } from '../features/experiments/ManySheet';
import { ScenarioLibrary } from '../features/library/ScenarioLibrary';
import { ExportNotices } from '../features/notices/ExportNotices';
import { KeysSheet } from '../features/shortcuts/KeysSheet';
import { MoreSheet } from './MoreSheet';
import { SetupSheet } from '../features/settings/SetupSheet';
import { ShareSheet } from '../features/share/ShareSheet';
import './dialogs.css';
import '../features/settings/setup.css';

addPageTexts({ ...compareTexts, ...dialogTexts, ...libraryTexts, ...setupTexts });

const CONTENT: Readonly<Record<DialogId, ComponentType>> = {
  about: AboutSheet,
  scenarios: ScenarioLibrary,
  share: ShareSheet,
  compare: CompareSheet,
  promises: PromisesSheet,
  keys: KeysSheet,
  setup: SetupSheet,
  more: MoreSheet,
  palette: Palette,
  rules: RulesSheet,
  glossary: GlossarySheet,
  answers: AnswersSheet,
  many: ManySheet,
  export: ExportSheet,
};

export function Dialogs({ open }: { readonly open: DialogId }): ReactNode {
  const { t } = useTranslation();
  const close = (): void => pageStore.setState({ dialog: null });
  const Content = CONTENT[open];
  return (
    <ModalOverlay
      className="veil"
      isOpen
      isDismissable
      onOpenChange={(isOpen) => {
        if (!isOpen) close();
      }}
    >
      <Modal className={`dialog dialog--${open}`}>
        <Dialog className="dialog__body">
          <div className="dialog__head">
            <Heading slot="title" level={2}>
              {t(`${open}.title`)}
            </Heading>
            <Press label={t('dialog.close')} icon={X} onPress={close} />
          </div>
          <Content />
          <ExportNotices key={open} />
        </Dialog>
      </Modal>
    </ModalOverlay>
  );
}
