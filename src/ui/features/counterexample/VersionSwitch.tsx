/** Shows a What if? switch's counterexample with the bug, with the correct rule, or with both. */
import { Bug } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { FoundViolation } from '../../../fuzz/search/types';
import { Segmented } from '../../components/Segmented';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { useApp } from '../../state/context/appContext';
import { compareWithCorrectAlgorithm } from '../what-if/bugActions';
import { getBuggyOriginal, openCorrectedRun, reopenBuggyOriginal } from './correctedRun';

const VERSIONS = ['bug', 'correct', 'both'] as const;

export function VersionSwitch(props: { readonly violation: FoundViolation | null }): ReactNode {
  const { violation } = props;
  const { t } = useTranslation();
  const app = useApp();
  const isCorrected = getBuggyOriginal(app.session) !== undefined;
  if (!isCorrected && (violation === null || app.session.algorithm.bug === undefined)) return null;
  const select = async (version: (typeof VERSIONS)[number]): Promise<void> => {
    if (version !== 'correct') await reopenBuggyOriginal(app);
    else if (violation !== null) await openCorrectedRun(app, violation);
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
      selected={isCorrected ? 'correct' : 'bug'}
      onSelect={(version) => void select(version)}
    />
  );
}
