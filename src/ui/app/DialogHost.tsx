/** The modal container for all dialogs. It traps focus and closes on Esc or an outside click. */
import { X } from 'lucide-react';
import type { ComponentType, ReactNode } from 'react';
import { useRef } from 'react';
import { Dialog, Heading, Modal, ModalOverlay } from 'react-aria-components';
import { useTranslation } from 'react-i18next';
import type { DialogId } from '../state/stores/globalUiStore';
import { pageStore } from '../state/stores/globalUiStore';
import { CommandPalette } from '../features/palette/CommandPalette';
import { NetworkLinkSettingsDialog } from '../features/actions/NetworkLinkSettingsDialog';
import {
  LazyExerciseDialog,
  LazyBreakItDialog,
  LazyGradingDialog,
  loadAndSearchWithBug,
  LazyExportDialog,
  LazySolutionDialog,
  LazyWorksheetDialog,
  LazyQuizExportDialog,
  LazyGuaranteesDialog,
} from './lazyComponents';
import { createLazyComponent } from '../components/createLazyComponent';
import { Button } from '../components/Button';
import { useKeepFocusInside } from '../lib/useKeepFocusInside';
import { GlossaryDialog } from '../features/glossary/GlossaryDialog';
import { LeaderBarLegend } from '../features/playback/LeaderBarLegend';
import { FullLegendDialog } from '../features/stage/FullLegendDialog';
import { CompareDialog } from '../features/compare/CompareDialog';
import { compareTexts } from '../../i18n/en/compare';
import { dialogTexts } from '../../i18n/en/dialogs';
import { scenarioLibraryTexts } from '../../i18n/en/scenarioLibrary';
import { settingsTexts } from '../../i18n/en/settings';
import { registerUiTranslations } from '../../i18n/initTranslations';
import { AboutScenarioDialog } from '../features/library/AboutScenarioDialog';
import { BatchRunDialog } from '../features/experiments/BatchRunDialog';
import { ScenarioLibrary } from '../features/library/ScenarioLibrary';
import { ExportNotices } from '../features/notices/ExportErrorNotices';
import { ShortcutsDialog } from '../features/shortcuts/ShortcutsDialog';
import { AboutConclaveDialog } from './AboutConclaveDialog';
import { NodesAndSeedDialog } from '../features/settings/NodesAndSeedDialog';
import { SettingsDialog } from '../features/settings/SettingsDialog';
import { ShareDialog } from '../features/share/ShareDialog';
import { WhatIfDialog } from '../features/what-if/WhatIfDialog';
import './dialogs.css';
import '../features/settings/settings.css';

registerUiTranslations({
  ...compareTexts,
  ...dialogTexts,
  ...scenarioLibraryTexts,
  ...settingsTexts,
});

const CONTENT: Readonly<Record<DialogId, ComponentType>> = {
  about: AboutScenarioDialog,
  lessons: () => <ScenarioLibrary section="lessons" />,
  scenarios: () => <ScenarioLibrary section="scenarios" />,
  practice: createLazyComponent(
    async () => (await import('../features/practice/PracticeDialog')).PracticeDialog,
  ),
  receipt: createLazyComponent(
    async () => (await import('../features/homework/ReceiptDialog')).ReceiptDialog,
  ),
  exercise: LazyExerciseDialog,
  editExercise: LazyExerciseDialog,
  share: ShareDialog,
  compare: CompareDialog,
  whatIf: () => <WhatIfDialog onFindCounterexample={loadAndSearchWithBug} />,
  breakIt: LazyBreakItDialog,
  promises: LazyGuaranteesDialog,
  keys: ShortcutsDialog,
  setup: SettingsDialog,
  cluster: NodesAndSeedDialog,
  conclave: AboutConclaveDialog,
  palette: CommandPalette,
  rules: NetworkLinkSettingsDialog,
  glossary: GlossaryDialog,
  legend: () => (
    <FullLegendDialog>
      <LeaderBarLegend />
    </FullLegendDialog>
  ),
  answers: LazyGradingDialog,
  batch: BatchRunDialog,
  export: LazyExportDialog,
  solution: LazySolutionDialog,
  worksheet: LazyWorksheetDialog,
  quiz: LazyQuizExportDialog,
};

function DialogBody({ children }: { readonly children: ReactNode }): ReactNode {
  const dialog = useRef<HTMLElement>(null);
  useKeepFocusInside(dialog);
  return (
    <Dialog ref={dialog} className="dialog__body">
      {children}
    </Dialog>
  );
}

export function DialogHost({ open }: { readonly open: DialogId }): ReactNode {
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
      <Modal className={`dialog dialog--${open === 'editExercise' ? 'exercise' : open}`}>
        <DialogBody>
          <div className="dialog__head">
            <Heading slot="title" level={2}>
              {t(`${open}.title`)}
            </Heading>
            <Button label={t('dialog.close')} icon={X} onPress={close} />
          </div>
          <Content />
          <ExportNotices key={open} />
        </DialogBody>
      </Modal>
    </ModalOverlay>
  );
}
