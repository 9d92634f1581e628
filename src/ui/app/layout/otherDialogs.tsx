/** The dialogs that are too small for a chunk each. */
import type { ReactNode } from 'react';
import { compareTexts } from '../../../i18n/en/compare';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { LeaderBarLegend } from '../../features/playback/LeaderBarLegend';
import { FullLegendDialog } from '../../features/legend/FullLegendDialog';

export { NetworkLinkSettingsDialog } from '../../features/actions/NetworkLinkSettingsDialog';
export { CompareDialog } from '../../features/compare/CompareDialog';
export { ExperimentsDialog } from '../../features/experiments/ExperimentsDialog';
export { resumeExperiments } from '../../features/experiments/openedRun';
export { GlossaryDialog } from '../../features/glossary/GlossaryDialog';
export { ScenarioDescription } from '../../features/inspector/overview/ScenarioDescription';
export { ShortcutsDialog } from '../../features/help/ShortcutsDialog';
export { AboutConclaveDialog } from './AboutConclaveDialog';

registerUiTranslations(compareTexts);

export function LegendDialog(): ReactNode {
  return (
    <FullLegendDialog>
      <LeaderBarLegend />
    </FullLegendDialog>
  );
}
