/** Edits what a scene varies: one checkbox for each key of `vary`, with its range if it has one. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { topologyTexts } from '../../../../i18n/en/topology';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import type { SceneTemplate, TemplateOption } from '../../../../lessons';
import { MAX_DRAWN_ID } from '../../../../lessons/limits';
import { MAX_NODES } from '../../../../scenario/limits';
import { Checkbox } from '../../../components/forms/Checkbox';
import { Select } from '../../../components/forms/Select';
import { NumberField } from '../../../components/forms/TextField';

registerUiTranslations(topologyTexts);

type Value = TemplateOption['value'];
type Range = readonly [number, number];

/** The keys that take a range: its limits, and the range that `true` stands for. */
const RANGES: {
  readonly [key in keyof SceneTemplate]?: { readonly limits: Range; readonly standard?: Range };
} = {
  nodes: { limits: [2, MAX_NODES] },
  ids: { limits: [0, MAX_DRAWN_ID], standard: [1, 99] },
  down: { limits: [0, MAX_NODES] },
  starters: { limits: [1, MAX_NODES] },
  partition: { limits: [1, MAX_NODES], standard: [2, 2] },
};

const ORDERS = ['random', 'ascending', 'descending'] as const;

interface Props {
  readonly vary: SceneTemplate;
  readonly options: readonly TemplateOption[];
  /** Receives undefined when nothing varies any more. */
  readonly onChange: (vary: SceneTemplate | undefined) => void;
}

export function TemplateFields({ vary, options, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  const set = (key: keyof SceneTemplate, value: Value | undefined): void => {
    const entries = Object.entries({ ...vary, [key]: value }).filter(
      ([, one]) => one !== undefined,
    );
    onChange(entries.length === 0 ? undefined : Object.fromEntries(entries));
  };
  return (
    <ul
      className="stack stack--tight indented writing__template"
      aria-label={t('writing.whatVaries')}
    >
      {options.map((option) => {
        const { key, label } = option;
        const value = vary[key];
        return (
          <li key={key} className="row">
            <Checkbox
              label={label}
              checked={value !== undefined}
              onChange={(isOn) => set(key, isOn ? option.value : undefined)}
            />
            {value !== undefined && (
              <ValueFields option={{ ...option, value }} onChange={(next) => set(key, next)} />
            )}
          </li>
        );
      })}
    </ul>
  );
}

interface ValueProps {
  readonly option: TemplateOption;
  /** Receives undefined when the last kind of graph is unchecked. */
  readonly onChange: (value: Value | undefined) => void;
}

function ValueFields({ option: { key, label, value, kinds }, onChange }: ValueProps): ReactNode {
  const { t } = useTranslation();
  if (kinds !== undefined) {
    const chosen = kinds.filter((kind) => ([value].flat() as readonly unknown[]).includes(kind));
    return (
      <div className="row row--loose writing__kinds" role="group" aria-label={label}>
        {kinds.map((kind) => (
          <Checkbox
            key={kind}
            label={t(`topology.${kind}`)}
            checked={chosen.includes(kind)}
            onChange={(isOn) => {
              const next = kinds.filter((one) => (one === kind ? isOn : chosen.includes(one)));
              onChange(next.length > 1 ? next : next[0]);
            }}
          />
        ))}
      </div>
    );
  }
  if (key === 'order') {
    const options = ORDERS.map((id) => ({ value: id, label: t(`writing.order.${id}`) }));
    return (
      <Select
        hideLabel
        label={label}
        value={value as (typeof ORDERS)[number]}
        options={options}
        onChange={onChange}
      />
    );
  }
  const { limits, standard } = RANGES[key] ?? {};
  if (limits === undefined) return null;
  const [min, max] = limits;
  const range =
    typeof value === 'number'
      ? ([value, value] as const)
      : Array.isArray(value)
        ? (value as unknown as Range)
        : standard;
  return (
    <div className="row row--nowrap note">
      {range !== undefined && (
        <>
          <NumberField
            label={t('writing.minimum', { label })}
            hideLabel
            value={range[0]}
            min={min}
            max={max}
            onChange={(low) => onChange([low, Math.max(low, range[1])])}
          />
          {t('writing.to')}
          <NumberField
            label={t('writing.maximum', { label })}
            hideLabel
            value={range[1]}
            min={range[0]}
            max={max}
            onChange={(high) => onChange([range[0], high])}
          />
          {key === 'partition' && t('writing.groups')}
          {(key === 'down' || key === 'starters') && t('writing.nodes')}
        </>
      )}
      {key === 'starters' && (
        <Checkbox
          label={t('writing.allNodes')}
          checked={value === 'all'}
          onChange={(isAll) => onChange(isAll ? 'all' : 1)}
        />
      )}
    </div>
  );
}
