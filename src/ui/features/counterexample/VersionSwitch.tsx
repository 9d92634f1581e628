/** Shows a What if? switch's counterexample with the bug, with the correct rule, or with both. */
import { Bug } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { switchBugOn } from '../../../scenario/bugSettings';
import { msToUs } from '../../../scenario/parsing/timeUnits';
import { Segmented } from '../../components/forms/Segmented';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { useApp } from '../../state/context/appContext';
import { compareWithCorrectAlgorithm, getCorrectScenario } from './bugActions';
import { openVersion } from './correctedRun';
import type { RunExplanation } from './useExplanation';

const VERSIONS = ['bug', 'correct', 'both'] as const;

export function VersionSwitch({ property, outcome, bug, original }: RunExplanation): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  if (bug === undefined) return null;
  const select = async (version: (typeof VERSIONS)[number]): Promise<void> => {
    const correct = getCorrectScenario(app);
    if (version === 'correct' && original === null) {
      const view = { explain: property, withoutBug: bug.id };
      await openVersion(app, { ...correct, view }, outcome.us);
    } else if (version !== 'correct' && original !== null) {
      const { violation } = original;
      const buggy = { ...switchBugOn(correct, bug), view: { explain: property } };
      await openVersion(
        app,
        buggy,
        violation ? msToUs(violation.atMs) : outcome.us,
        violation?.event,
      );
    }
    if (version === 'both') await compareWithCorrectAlgorithm(app).then(closeDialogAndFocusCaption);
  };
  return (
    <Segmented
      label={t('story.version')}
      segments={VERSIONS.map((id) => ({
        id,
        label: t(`story.version.${id}`),
        ...(id === 'bug' && { icon: Bug }),
      }))}
      selected={original ? 'correct' : 'bug'}
      onSelect={(version) => void select(version)}
    />
  );
}
