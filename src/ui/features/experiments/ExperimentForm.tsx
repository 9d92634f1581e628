/** The form of the "Run many times" dialog. */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Json } from '../../../engine/protocol';
import { formatNumber } from '../../../i18n/formatNumbersAndTimes';
import { listPlottedFormulas } from '../../../lab/formulaSweep';
import { isNodeCount, parseSweepValues } from '../../../lab/parseAndApplySweepValues';
import { formatSweepValues, listSweepSuggestions } from '../../../lab/sweepSuggestions';
import { MAX_NODES } from '../../../scenario/limits';
import { Button } from '../../components/Button';
import { Select } from '../../components/Select';
import { TextField } from '../../components/TextField';
import { Checkbox } from '../../components/Checkbox';
import { ProgressBar } from '../../components/ProgressBar';
import { useApp } from '../../state/context/appContext';
import { getSweepLabel } from './experimentLabels';
import { experimentStore, runExperiment, stopExperiment } from './experimentStore';
import { formulaPlotRequestStore } from '../../state/stores/formulaPlotRequest';
import { canShuffleNodes } from './planExperiment';
import { useClusters } from './useClusters';

const RUN_COUNT_OPTIONS = [100, 1000, 10_000];
/**
 * The maximum number of values in a parameter sweep. More would be indistinguishable in the chart.
 */
const MAX_SWEEP_VALUES = 12;

/** The sweep over the node count that measures only the formulas. No parameter can have this name. */
const FORMULAS_ONLY = 'nodes:formulas';
const FORMULA_NODE_COUNTS: readonly Json[] = [3, 5, 8, 12, 16, 20, 25];

export function ExperimentForm(): ReactNode {
  const { t, i18n } = useTranslation();
  const { controls } = useApp();
  const progress = useStore(experimentStore, (state) => state.progress);
  const clusters = useClusters();
  const [runs, setRuns] = useState(1000);
  const isPlotRequested = useStore(formulaPlotRequestStore);
  const [over, setOver] = useState(isPlotRequested ? FORMULAS_ONLY : '');
  const [values, setValues] = useState(
    isPlotRequested ? formatSweepValues(FORMULA_NODE_COUNTS) : '',
  );
  const [varies, setVaries] = useState(true);
  const [shuffles, setShuffles] = useState(true);
  const [judged, setJudged] = useState(false);
  const [first] = clusters;
  const isFormulasOnly = over === FORMULAS_ONLY;
  const suggestions = clusters
    .flatMap(({ scenario, algorithm }) => listSweepSuggestions(scenario, algorithm))
    .filter(({ name }, at, all) => all.findIndex((one) => one.name === name) === at);
  const sweepOptions = clusters.some(({ scenario }) => listPlottedFormulas(scenario).length > 0)
    ? suggestions.toSpliced(1, 0, { name: FORMULAS_ONLY, values: FORMULA_NODE_COUNTS })
    : suggestions;
  const choose = (name: string): void => {
    setOver(name);
    setValues(formatSweepValues(sweepOptions.find((one) => one.name === name)?.values ?? []));
  };
  const found = parseSweepValues(values);
  const findProblem = (): string | null => {
    if (over === '') return null;
    if (found.length === 0) return t('batch.values.none');
    if (found.length > MAX_SWEEP_VALUES)
      return t('batch.values.tooMany', { count: found.length, most: MAX_SWEEP_VALUES });
    return isFormulasOnly && !found.every(isNodeCount)
      ? t('batch.values.nodes', { most: MAX_NODES })
      : null;
  };
  const reason = findProblem();
  const { commands = [], timing, shiftMs } = first?.scenario ?? {};
  const canVaryFaults = commands.length > 0 && timing !== 'textbook' && shiftMs === undefined;
  const begin = (): void => {
    // Pause the open run, because the dialog now covers it.
    controls.pause();
    const swept = over === '' ? null : { name: isFormulasOnly ? 'nodes' : over, values: found };
    void runExperiment({
      clusters,
      runs,
      randomizeFaultTimes: varies,
      shuffleNodes: shuffles,
      checkProperties: judged,
      over: swept,
      isFormulasOnly,
    });
  };
  useEffect(() => {
    if (!formulaPlotRequestStore.getState()) return;
    formulaPlotRequestStore.setState(false);
    begin();
  });
  return (
    <form
      className="form-grid batch__form"
      onSubmit={(event) => {
        event.preventDefault();
        if (reason === null && progress === null) begin();
      }}
    >
      {!isFormulasOnly && (
        <Select
          label={t('batch.runs')}
          layout="cells"
          value={runs}
          options={RUN_COUNT_OPTIONS.map((value) => ({
            value,
            label: formatNumber(value, 0, i18n.language),
          }))}
          onChange={setRuns}
        />
      )}
      <Select
        label={t('batch.over')}
        layout="cells"
        value={over}
        options={[
          { value: '', label: t('batch.over.none') },
          ...sweepOptions.map(({ name }) => ({
            value: name,
            label:
              name === FORMULAS_ONLY
                ? t('batch.over.formulas')
                : getSweepLabel(t, clusters, name, i18n.language),
          })),
        ]}
        onChange={choose}
      />
      {over !== '' && (
        <TextField
          label={t('batch.values')}
          layout="cells"
          placeholder={t('batch.values.hint')}
          value={values}
          onChange={setValues}
        />
      )}
      {!isFormulasOnly && canVaryFaults && (
        <Checkbox
          label={t('batch.varies')}
          tip={t('batch.varies.why')}
          checked={varies}
          onChange={setVaries}
        />
      )}
      {!isFormulasOnly && canShuffleNodes(clusters) && (
        <Checkbox label={t('batch.shuffles')} checked={shuffles} onChange={setShuffles} />
      )}
      {!isFormulasOnly && (
        <Checkbox label={t('batch.judged')} checked={judged} onChange={setJudged} />
      )}
      {progress === null ? (
        <Button variant="primary" disabledReason={reason} onPress={begin}>
          {t('batch.start')}
        </Button>
      ) : (
        <Button variant="outlined" onPress={stopExperiment}>
          {t('batch.stop')}
        </Button>
      )}
      {progress !== null && (
        <ProgressBar
          value={progress}
          label={t('batch.progress', { percent: Math.floor(progress * 100) })}
        />
      )}
    </form>
  );
}
