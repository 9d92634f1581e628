/** The fields of the filter, and the switch that makes each event a step. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Checkbox } from '../../components/forms/Checkbox';
import { Select } from '../../components/forms/Select';
import { TextField } from '../../components/forms/TextField';
import { useApp } from '../../state/context/appContext';
import { getStepOptions } from '../../state/stores/stepsStore';
import type { StepFilter } from '../../state/stores/stepsStore';
import { listMessageTypes } from './stepMatcher';

const toOptions = (all: string, values: readonly string[]) => [
  { value: -1, label: all },
  ...values.map((label, value) => ({ value, label })),
];

export function StepFilterBar(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  const { filter } = useStore(stores.steps);
  const change = (part: Partial<StepFilter>): void =>
    stores.steps.setState({ filter: { ...filter, ...part } });
  const [nodes, types] = [session.world.ids, listMessageTypes(session.algorithm)];
  return (
    <div className="steps__filter" role="search" aria-label={t('steps.filter')}>
      <TextField
        label={t('steps.search')}
        hideLabel
        type="search"
        placeholder={t('steps.search')}
        value={filter.search}
        onChange={(search) => change({ search })}
      />
      <Select
        label={t('steps.node')}
        hideLabel
        value={nodes.indexOf(filter.node ?? '')}
        options={toOptions(t('steps.everyNode'), nodes)}
        onChange={(at) => change({ node: nodes[at] ?? null })}
      />
      <Select
        label={t('steps.type')}
        hideLabel
        value={types.indexOf(filter.type ?? '')}
        options={toOptions(t('steps.everyType'), types)}
        onChange={(at) => change({ type: types[at] ?? null })}
      />
      <Checkbox
        label={t('steps.everyEvent')}
        checked={getStepOptions(app).everyEvent}
        onChange={(everyEvent) => stores.steps.setState({ everyEvent })}
      />
    </div>
  );
}
