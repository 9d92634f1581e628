/** What each dialog shows. Each loads on first use, and is prefetched once the page is idle. */
import type { ComponentType } from 'react';
import type { BugDescription } from '../../../engine/protocol';
import { createLazyComponent } from '../../components/createLazyComponent';
import { loadComparisonPage } from '../../features/compare/comparisonLauncher';
import { loadProgramEditor } from '../../pages/code/layout/programEditorLauncher';
import { loadFileOpener } from '../router/bindFileDropAndPaste';
import type { App } from '../../state/context/appContext';
import type { DialogId } from '../../state/stores/globalUiStore';
import { pageStore } from '../../state/stores/globalUiStore';

export const loaders = {
  scenarios: () => import('../../pages/simulate/library/ScenarioLibrary'),
  search: () => import('../../features/help/CommandPalette'),
  settings: () => import('../../features/settings/SettingsDialog'),
  share: () => import('../../features/share/ShareDialog'),
  otherDialogs: () => import('./otherDialogs'),
  exercise: () => import('../../pages/simulate/new-exercise/ExerciseDialog'),
  export: () => import('../../features/export/ExportDialog'),
  solution: () => import('../../features/export/SolutionDialog'),
  exams: () => import('../../pages/teach/worksheets/ExamDialogs'),
  charts: () => import('../../features/export/exportCharts'),
  breakIt: () => import('../../pages/simulate/find-bugs/BreakItDialog'),
  whatIf: () => import('../../features/what-if/WhatIfPanel'),
  compare: loadComparisonPage,
};

/** If the search fails to load, its dialog still opens, and reports the failure. */
function loadAndSearchWithBug(app: App, bug: BugDescription): void {
  loaders.breakIt().then(
    ({ searchWithBug }) => searchWithBug(app, bug),
    () => pageStore.setState({ dialog: 'breakIt' }),
  );
}

function createLazyDialog<Name extends string>(
  load: () => Promise<Record<NoInfer<Name>, ComponentType>>,
  name: Name,
): ComponentType {
  return createLazyComponent(async () => (await load())[name]);
}

const { otherDialogs } = loaders;
const loadProgressDialogs = () => import('../../pages/learn/study/ProgressDialogs');
const ExerciseDialog = createLazyDialog(loaders.exercise, 'ExerciseDialog');
const WhatIfPanel = createLazyComponent(async () => (await loaders.whatIf()).WhatIfPanel);
const UnappliedCodeWarning = createLazyDialog(loadProgramEditor, 'UnappliedCodeWarning');
const ShareDialogWithOpener = createLazyComponent(async () => {
  const [{ ShareDialog }, opener] = await Promise.all([loaders.share(), loadFileOpener()]);
  return () => (
    <ShareDialog
      programWarning={<UnappliedCodeWarning />}
      onOpenFile={opener.openScenarioOrLessonFile}
    />
  );
});

export const DIALOG_CONTENTS: Readonly<Record<DialogId, ComponentType>> = {
  about: createLazyDialog(otherDialogs, 'ScenarioDescription'),
  scenarios: createLazyDialog(loaders.scenarios, 'ScenarioLibrary'),
  receipt: createLazyDialog(
    () => import('../../pages/learn/homework/ReceiptDialog'),
    'ReceiptDialog',
  ),
  summary: createLazyDialog(
    () => import('../../pages/learn/study/SummarySheetDialog'),
    'SummarySheetDialog',
  ),
  transfer: createLazyDialog(loadProgressDialogs, 'TransferDialog'),
  merge: createLazyDialog(loadProgressDialogs, 'MergeDialog'),
  backup: createLazyDialog(() => import('../backup/BackupDialog'), 'BackupDialog'),
  restore: createLazyDialog(() => import('../backup/RestoreDialog'), 'RestoreDialog'),
  scorm: createLazyDialog(
    () => import('../../pages/teach/publishing/ScormExportDialog'),
    'ScormExportDialog',
  ),
  publish: createLazyDialog(
    () => import('../../pages/teach/publishing/PublishDialog'),
    'PublishDialog',
  ),
  manual: createLazyDialog(() => import('../../features/help/ManualDialog'), 'ManualDialog'),
  submit: createLazyDialog(() => import('../scorm-player/SubmitDialog'), 'SubmitDialog'),
  exercise: ExerciseDialog,
  editExercise: ExerciseDialog,
  example: ExerciseDialog,
  editExample: ExerciseDialog,
  share: ShareDialogWithOpener,
  compare: createLazyDialog(otherDialogs, 'CompareDialog'),
  whatIf: () => <WhatIfPanel onFindCounterexample={loadAndSearchWithBug} />,
  breakIt: createLazyDialog(loaders.breakIt, 'BreakItDialog'),
  promises: createLazyDialog(loaders.compare, 'GuaranteesDialog'),
  keys: createLazyDialog(otherDialogs, 'ShortcutsDialog'),
  setup: createLazyDialog(loaders.settings, 'SettingsDialog'),
  conclave: createLazyDialog(otherDialogs, 'AboutConclaveDialog'),
  palette: createLazyDialog(loaders.search, 'CommandPalette'),
  rules: createLazyDialog(otherDialogs, 'NetworkLinkSettingsDialog'),
  glossary: createLazyDialog(otherDialogs, 'GlossaryDialog'),
  legend: createLazyDialog(otherDialogs, 'LegendDialog'),
  batch: createLazyDialog(otherDialogs, 'ExperimentsDialog'),
  export: createLazyDialog(loaders.export, 'ExportDialog'),
  solution: createLazyDialog(loaders.solution, 'SolutionDialog'),
  slides: createLazyDialog(() => import('../../features/slides/SlidesDialog'), 'SlidesDialog'),
  worksheet: createLazyDialog(loaders.exams, 'WorksheetDialog'),
  quiz: createLazyDialog(loaders.exams, 'QuizExportDialog'),
};
