/** Chooses formulas of any algorithms, and plots them in one chart. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { isNodeCount, parseSweepValues } from '../../../experiments/parseAndApplySweepValues';
import { hashText } from '../../../lib/rollingHash';
import { MAX_NODES } from '../../../scenario/limits';
import { Button } from '../../components/Button';
import { ProgressBar } from '../../components/ProgressBar';
import { Select } from '../../components/forms/Select';
import { TextField } from '../../components/forms/TextField';
import { useApp } from '../../state/context/appContext';
import { experimentFormStore, updateExperimentForm } from './experimentFormStore';
import { MAX_SERIES } from './seriesStyles';
import { useClusters } from './useClusters';
import { serializeScenarios } from './latestExperiment';
import type { FormulaLine } from './formulaLines';
import { listFormulaLines, listFormulaPresets } from './formulaLines';
import { FormulaResults } from './FormulaResults';
import { useMeasuredLines } from './useMeasuredLines';

const DEFAULT_NODE_COUNTS: readonly number[] = [3, 5, 8, 12, 16, 20, 25];

function parseNodeCounts(text: string): readonly number[] | null {
  const values = parseSweepValues(text);
  return values.length > 0 && values.every(isNodeCount) ? values : null;
}

const getLineId = ({ source, formula }: FormulaLine): string => JSON.stringify([source, formula]);
const listIds = (lines: readonly FormulaLine[]): string => lines.map(getLineId).join();

export function MessageComplexity(): ReactNode {
  const { t } = useTranslation();
  const { controls } = useApp();
  // The dialog covers the run.
  useEffect(() => controls.pause(), [controls]);
  const clusters = useClusters();
  const [open] = useState(clusters.map(({ scenario }) => scenario));
  const [all] = useState(() => listFormulaLines(open));
  const [presets] = useState(() => listFormulaPresets(all, open));
  const [openHash] = useState(() => hashText(serializeScenarios(clusters)));
  const [lines, showLines] = useState(() => {
    const { formulas } = experimentFormStore.read();
    if (formulas?.openHash !== openHash) return presets[0]?.lines ?? [];
    return formulas.ids.flatMap((id) => all.find((line) => getLineId(line) === id) ?? []);
  });
  const setLines = (chosen: readonly FormulaLine[]): void => {
    updateExperimentForm({ formulas: { openHash, ids: chosen.map(getLineId) } });
    showLines(chosen);
  };
  const countsText = useStore(experimentFormStore).nodeCounts ?? DEFAULT_NODE_COUNTS.join(', ');
  const [nodeCounts, setNodeCounts] = useState(parseNodeCounts(countsText) ?? DEFAULT_NODE_COUNTS);
  const { series, progress, failed } = useMeasuredLines(lines, nodeCounts);
  const isFull = lines.length >= MAX_SERIES;
  return (
    <>
      <div className="batch__choices">
        <Select
          label={t('complexity.preset')}
          placeholder={t('complexity.preset.custom')}
          value={presets.find((one) => listIds(one.lines) === listIds(lines))?.id}
          options={presets.map(({ id }) => ({ value: id, label: t(`complexity.preset.${id}`) }))}
          onChange={(id) => setLines(presets.find((one) => one.id === id)?.lines ?? [])}
        />
        <Select
          label={t('complexity.add')}
          placeholder={t(isFull ? 'complexity.add.full' : 'complexity.add.hint', {
            most: MAX_SERIES,
          })}
          value={undefined}
          options={all.map((line, value) => ({
            value,
            label: t('complexity.option', {
              name: line.name,
              text: line.formula.text,
              when: line.formula.when,
              counted: t(line.formula.types ? 'complexity.types' : 'complexity.allTypes', {
                types: line.formula.types,
              }),
              case: t(`batch.formulas.${line.formula.case}`).toLowerCase(),
            }),
            isDisabled: isFull || lines.includes(line),
          }))}
          onChange={(at) => setLines([...lines, ...all.slice(at, at + 1)])}
        />
        <TextField
          label={t('complexity.counts')}
          value={countsText}
          error={parseNodeCounts(countsText) ? null : t('batch.values.nodes', { most: MAX_NODES })}
          onChange={(text) => {
            updateExperimentForm({ nodeCounts: text });
            setNodeCounts(parseNodeCounts(text) ?? nodeCounts);
          }}
        />
      </div>
      <div className="row batch__lines">
        {lines.map((line, at) => {
          const label = `${line.name}: ${line.formula.text}`;
          // Keyed by position, so that the focus moves to the next line after a removal.
          return (
            <Button
              key={at}
              variant="outlined"
              icon={X}
              aria-label={t('complexity.remove', { label })}
              onPress={() => setLines(lines.toSpliced(at, 1))}
            >
              {label}
            </Button>
          );
        })}
      </div>
      {progress !== null && (
        <ProgressBar
          value={progress}
          label={t('batch.progress', { percent: Math.floor(progress * 100) })}
        />
      )}
      {failed !== null && <p role="alert">{t('batch.failed', { why: failed })}</p>}
      {progress === null && failed === null && series.length < lines.length && (
        <p role="status">{t('batch.formulas.none')}</p>
      )}
      {series.length > 0 && <FormulaResults series={series} />}
    </>
  );
}
