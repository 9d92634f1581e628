/**
 * Sections of the Settings form: parameters, crashed nodes' inboxes, timers, disk and
 * clocks.
 */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeId, ParamSpec } from '../../../engine/protocol';
import type { Problem } from '../../../scenario/types';
import type { VariantFormSpec } from '../../../scenario/variantFormSpecs';
import { useApp } from '../../state/context/appContext';
import { TextField } from '../../components/forms/TextField';
import { ParamField } from './ParamField';
import type { ParamDraft, ParamDrafts } from './paramFormValues';
import { countChangedParams, paramValueToDraft } from './paramFormValues';
import { useParamFormatter } from './useParamFormatter';
import type { RunSetupFormFields } from './runSetupFormFields';
import { SettingsSelect } from './settingsParts';
import { useTimeFormatter } from '../../../i18n/initTranslations';

export interface ParamsSectionProps {
  readonly presentation: VariantFormSpec;
  readonly variants: readonly string[];
  readonly variant: string | null;
  readonly drafts: ParamDrafts;
  readonly nodes: readonly NodeId[];
  readonly problems: ReadonlyMap<string, Problem>;
  readonly onVariant: (variant: string) => void;
  readonly onDraft: (name: string, draft: ParamDraft) => void;
}

/** Lists all parameters, with the advanced ones in a collapsible group. */
export function ParamsSection(props: ParamsSectionProps): ReactNode {
  const { t } = useTranslation();
  const { presentation, variants, variant, onVariant } = props;
  const words = useParamFormatter(presentation.texts);
  const basic = presentation.params.filter((spec) => spec.advanced !== true);
  const advanced = presentation.params.filter((spec) => spec.advanced === true);
  return (
    <>
      {variants.length > 1 && variant !== null && (
        <SettingsSelect
          label={t('params.variant')}
          value={variant}
          options={variants.map((value) => ({ value, label: words.variant(value) }))}
          onChange={onVariant}
        />
      )}
      {presentation.params.length === 0 && <p className="note">{t('params.none')}</p>}
      {basic.length > 0 && <ParamList {...props} specs={basic} />}
      {advanced.length > 0 && <AdvancedParams {...props} specs={advanced} />}
    </>
  );
}

interface ParamListProps extends ParamsSectionProps {
  readonly specs: readonly ParamSpec[];
}

/**
 * The collapsible list of advanced parameters. It expands automatically if one of them is invalid
 * or has been changed.
 */
function AdvancedParams(props: ParamListProps): ReactNode {
  const { t } = useTranslation();
  const { specs, drafts, problems } = props;
  const changed = countChangedParams(specs, drafts, useApp().session.scenario);
  const invalid = specs.filter(({ name }) => problems.has(name)).length;
  const [isOpen, setOpen] = useState(changed + invalid > 0);
  useEffect(() => {
    if (changed + invalid > 0) setOpen(true);
  }, [changed, invalid]);
  return (
    <details
      className="disclosure setup__part"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>
        {t(changed > 0 ? 'params.advanced.changed' : 'params.advanced', {
          total: specs.length,
          changed,
        })}
      </summary>
      <ParamList {...props} />
    </details>
  );
}

function ParamList({
  specs,
  presentation,
  drafts,
  nodes,
  problems,
  onDraft,
}: ParamListProps): ReactNode {
  return (
    <div className="setup__part">
      {specs.map((spec) => (
        <ParamField
          key={spec.name}
          spec={spec}
          draft={drafts[spec.name] ?? paramValueToDraft(spec, spec.default)}
          nodes={nodes}
          texts={presentation.texts}
          problem={problems.get(spec.name) ?? null}
          onChange={(draft) => onDraft(spec.name, draft)}
        />
      ))}
    </div>
  );
}

interface SectionProps {
  readonly fields: RunSetupFormFields;
  readonly change: (change: Partial<RunSetupFormFields>) => void;
}

const CHOICES = {
  /** What happens to the messages that are sent to a crashed node. */
  crashedInbox: ['lost', 'kept'],
  /** Whether the nodes' timers start from zero or from a random point when the run begins. */
  timers: ['fresh', 'random'],
} as const;

export function RunSetupChoices({ fields, change }: SectionProps): ReactNode {
  const { t } = useTranslation();
  return (['crashedInbox', 'timers'] as const).map((name) => (
    <SettingsSelect
      key={name}
      label={t(`setup.${name}`)}
      value={fields[name]}
      options={CHOICES[name].map((value) => ({ value, label: t(`setup.${name}.${value}`) }))}
      onChange={(value) => change({ [name]: value })}
    />
  ));
}

const NUMBER_INPUT = { hideLabel: true, className: 'setup__figure', inputMode: 'decimal' } as const;

export function DiskLatencyField({ fields, change }: SectionProps): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  return (
    <div className="setup__line">
      <span>{t('setup.write')}</span>
      <span className="row row--nowrap">
        <TextField
          {...NUMBER_INPUT}
          label={t('setup.write.from', { unit: times.unit })}
          value={fields.writeFrom}
          onChange={(writeFrom) => change({ writeFrom })}
        />
        <span aria-hidden>–</span>
        <TextField
          {...NUMBER_INPUT}
          label={t('setup.write.to', { unit: times.unit })}
          value={fields.writeTo}
          onChange={(writeTo) => change({ writeTo })}
        />
        <span>{times.unit}</span>
      </span>
    </div>
  );
}

/** Sets each node's clock drift, in percent. */
export function ClockDriftFields({ fields, change }: SectionProps): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { ids } = session.world;
  return (
    <fieldset className="row row--loose">
      <legend>{t('setup.clocks')}</legend>
      {ids.map((node) => (
        <label key={node} className="row row--nowrap setup__clock">
          <span>{node}</span>
          <TextField
            {...NUMBER_INPUT}
            label={t('setup.clock', { node })}
            value={fields.clocks[node] ?? '0'}
            onChange={(text) => change({ clocks: { ...fields.clocks, [node]: text } })}
          />
          <span>%</span>
        </label>
      ))}
    </fieldset>
  );
}
