/** The Experiments dialog: many runs, a parameter sweep, or message counts against their formulas. */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { batchRunTexts } from '../../../i18n/en/batchRuns';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { Segmented } from '../../components/forms/Segmented';
import {
  chooseExperiment,
  EXPERIMENT_KINDS,
  experimentChoiceStore,
} from '../../state/stores/experimentChoiceStore';
import { BatchRuns } from './BatchRuns';
import { MessageComplexity } from './MessageComplexity';
import '../../../styles/batchRuns.css';

registerUiTranslations(batchRunTexts);

export function ExperimentsDialog(): ReactNode {
  const { t } = useTranslation();
  const kind = useStore(experimentChoiceStore, (choice) => choice.kind);
  useEffect(() => {
    chooseExperiment({ isOpen: true });
    return () => chooseExperiment({ isOpen: false });
  }, []);
  return (
    <div className="stack stack--loose stack--start batch">
      <div className="batch__kinds">
        <Segmented
          label={t('batch.kind')}
          segments={EXPERIMENT_KINDS.map((id) => ({ id, label: t(`batch.kind.${id}`) }))}
          selected={kind}
          onSelect={(chosen) => chooseExperiment({ kind: chosen })}
        />
      </div>
      {kind === 'complexity' ? <MessageComplexity /> : <BatchRuns isSweep={kind === 'sweep'} />}
    </div>
  );
}
