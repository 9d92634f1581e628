/** Exports a time range as an animation, and shows the format choice, duration and progress. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { ExportTheme } from '../../../export/inlineSvgStyles';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { Select } from '../../components/forms/Select';
import { ProgressBar } from '../../components/ProgressBar';
import { runExportAndReportErrors } from '../../state/actions/runExportAndReportErrors';
import { formatNumber } from '../../../i18n/formatNumber';
import { getRunFileName } from '../../state/persistence/openAndSaveRuns';
import type { AnimationFormat } from './exportAnimation';
import {
  cancelAnimationExport,
  getSupportedAnimationFormats,
  animationExportStore,
  exportAnimation,
} from './exportAnimation';
import { MAX_ANIMATION_SECONDS } from './animationFrames';
import type { ExportRange } from './useExportRange';
import { getStageViewSettings } from './getStageViewSettings';
import { useAsyncValue } from '../../lib/useAsyncValue';

interface Props {
  readonly look: ExportTheme;
  readonly range: ExportRange;
}

export function AnimationExportSection({ look, range }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  const making = useStore(animationExportStore, (state) => state.making);
  const pace = useStore(stores.player, (state) => state.pace);
  const formats = useAsyncValue(getSupportedAnimationFormats) ?? (['gif'] as const);
  const [chosen, setChosen] = useState<AnimationFormat | null>(null);
  const kind = chosen ?? formats[0] ?? 'gif';
  const { fromUs, toUs, seconds } = range;
  const isTooLong = seconds > MAX_ANIMATION_SECONDS;
  const values = {
    seconds: formatNumber(seconds, 0, i18n.language),
    most: MAX_ANIMATION_SECONDS,
  };
  if (making !== null) {
    const percent = Math.floor(making.fraction * 100);
    return (
      <div className="row">
        <ProgressBar value={making.fraction} label={t('export.making', { percent })} />
        <Button variant="outlined" onPress={cancelAnimationExport}>
          {t('export.cancel')}
        </Button>
        <p>{t('export.goesOn')}</p>
      </div>
    );
  }
  const startExport = (): Promise<void> => {
    const { algorithm } = session;
    const name = `${getRunFileName(session)}.${kind}`;
    const scenario = session.toScenario();
    return exportAnimation({
      fromUs,
      toUs,
      pace,
      kind,
      name,
      seconds,
      scenario,
      algorithm,
      look,
      stage: getStageViewSettings(app),
    });
  };
  return (
    <>
      <div className="form-grid">
        <Select
          label={t('export.kind')}
          layout="cells"
          value={kind}
          options={formats.map((value) => ({ value, label: t(`export.kind.${value}`) }))}
          onChange={setChosen}
        />
      </div>
      <p>{t(isTooLong ? 'export.tooLong' : 'export.lasts', values)}</p>
      <Button
        variant="outlined"
        disabledReason={isTooLong ? t('export.tooLong', values) : null}
        onPress={() => void runExportAndReportErrors(startExport)}
      >
        {t('export.make')}
      </Button>
    </>
  );
}
