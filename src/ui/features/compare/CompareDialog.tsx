/** Asks which clusters to add beside the open run or comparison. It preselects a common choice. */
import { Plus, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Algorithm } from '../../../engine/protocol';
import { getMenuEntry, menuGroups } from '../../../scenario/library/algorithmCatalog';
import { MAX_COMPARED_CLUSTERS } from '../../../scenario/limits';
import { getEntryOf } from '../../../scenario/library/algorithmEntries';
import { getVariantFormSpec } from '../../../scenario/variantFormSpecs';
import type { Problem, Scenario } from '../../../scenario/types';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import { useComparison, useMainApp } from '../../state/context/currentMode';
import { loadComparisonPage } from './comparisonLauncher';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { Button } from '../../components/Button';
import { Select } from '../../components/forms/Select';
import { ParamField } from '../settings/ParamField';
import { getParamLabel, getVariantLabel } from '../../lib/labels/paramLabel';
import { useParamFormatter } from '../settings/useParamFormatter';
import { useSettingsOptions } from '../settings/useSettingsForm';
import { getAlgorithmName } from '../../state/context/algorithmName';
import type { ComparisonChoice } from './comparisonScenarioBuilder';
import {
  getScenarioVariantPresentation,
  canCompareWith,
  listComparableEntries,
  createParamChoice,
  buildComparisonScenario,
  getDefaultComparisonChoice,
} from './comparisonScenarioBuilder';
import { useGuide } from '../../state/context/appContext';
import './compareDialogs.css';

export function CompareDialog(): ReactNode {
  const { t } = useTranslation();
  const own = useMainApp();
  const offered = useSettingsOptions(own.session.scenario);
  const isWithheld = useGuide(
    ({ ownsRun, canBranch, forbidsExploring }) => ownsRun && (!canBranch || forbidsExploring),
  );
  const others =
    useComparison()
      ?.sides.slice(1)
      .map(({ app }) => getEntryOf(app.session.scenario).id) ?? [];
  if (isWithheld) return <p>{t('compare.withheld')}</p>;
  if (others.length + 1 >= MAX_COMPARED_CLUSTERS)
    return <p>{t('compare.full', { count: MAX_COMPARED_CLUSTERS })}</p>;
  if (offered === null) return <p>{t('setup.loading')}</p>;
  if (offered === 'failed') return <p role="alert">{t('setup.failed')}</p>;
  return <CompareForm own={own} whole={offered.baseAlgorithm} others={others} />;
}

interface FormProps {
  readonly own: App;
  /** The current algorithm, with all its variants. */
  readonly whole: Algorithm;
}

/** `others` are the entries of the clusters that are already compared with the first. */
function CompareForm({
  own,
  whole,
  others,
}: FormProps & { readonly others: readonly string[] }): ReactNode {
  const { t } = useTranslation();
  const run = own.session.scenario;
  const [choices, setChoices] = useState<readonly ComparisonChoice[]>([
    getDefaultComparisonChoice(run, others),
  ]);
  const results = choices.map((pick) => buildComparisonScenario(pick, run, whole));
  const scenarios = results.flatMap((result) => (result.ok ? [result.value] : []));
  const isReady = scenarios.length === choices.length;
  const { params, texts } = getScenarioVariantPresentation(whole, run);
  const names = choices.map(({ of, id }) => {
    if (of === 'algorithm') return getMenuEntry(id).name;
    const label = of === 'variant' ? getVariantLabel(id, texts) : id;
    const spec = of === 'param' ? params.find(({ name }) => name === id) : undefined;
    return t(`compare.other.${of}`, {
      name: spec === undefined ? label : getParamLabel(spec, texts),
    });
  });
  const submitLabel = t(others.length > 0 ? 'compare.addNamed' : 'compare.go', {
    run: getAlgorithmName(run),
    names,
  });
  const another = getDefaultComparisonChoice(run, [...others, ...choices.map(({ id }) => id)]);
  return (
    <form
      className="stack stack--loose stack--start"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (!isReady) return;
        closeDialogAndFocusCaption();
        const keepsTiming = choices.some(({ of }) => of === 'param');
        void loadComparisonPage().then(
          ({ addClusters }) => addClusters(own, scenarios, keepsTiming),
          notifyLoadFailed,
        );
      }}
    >
      <p className="dialog__intro">
        {t(run.timing === 'textbook' ? 'compare.exercise.intro' : 'compare.intro')}
      </p>
      {choices.map((pick, index) => {
        const result = results[index];
        return (
          <ComparisonChoiceField
            // The key includes the row count, so removing a row remounts the other row with its own
            // values.
            key={`${index} of ${choices.length}`}
            {...{ own, whole, pick }}
            problem={result?.ok === false ? (result.problems[0] ?? null) : null}
            onPick={(next) => setChoices(choices.map((one, at) => (at === index ? next : one)))}
            onRemove={
              choices.length > 1 ? () => setChoices(choices.filter((_, at) => at !== index)) : null
            }
          />
        );
      })}
      {others.length + choices.length < MAX_COMPARED_CLUSTERS - 1 && (
        <Button variant="outlined" icon={Plus} onPress={() => setChoices([...choices, another])}>
          {t('compare.another')}
        </Button>
      )}
      <Button variant="primary" disabledReason={isReady ? null : t('compare.notReady')} submits>
        {submitLabel}
      </Button>
    </form>
  );
}

interface VariantFieldProps {
  readonly run: Scenario;
  readonly pick: ComparisonChoice & { readonly of: 'algorithm' | 'variant' };
  readonly onPick: (pick: ComparisonChoice) => void;
}

/** Offers the variants of another algorithm, once it has loaded. */
function VariantField({ run, pick, onPick }: VariantFieldProps): ReactNode {
  const { t } = useTranslation();
  const { algorithm, params } = getMenuEntry(pick.id);
  const offered = useSettingsOptions({ v: 2, algorithm, nodes: run.nodes });
  if (offered === null || offered === 'failed') return null;
  const { baseAlgorithm } = offered;
  const variants = baseAlgorithm.variantNames.filter((one) => canCompareWith(run, algorithm, one));
  if (variants.length < 2) return null;
  return (
    <Select
      label={t('compare.variant')}
      value={pick.variant ?? String(params?.['variant'] ?? variants[0])}
      options={variants.map((value) => ({
        value,
        label: getVariantLabel(value, getVariantFormSpec(baseAlgorithm, value).texts),
      }))}
      onChange={(variant) => onPick({ ...pick, variant })}
    />
  );
}

interface ComparisonChoiceFieldProps extends FormProps {
  readonly pick: ComparisonChoice;
  readonly problem: Problem | null;
  readonly onPick: (pick: ComparisonChoice) => void;
  /** Removes this cluster from the form. Null if it is the only one, which cannot be removed. */
  readonly onRemove: (() => void) | null;
}

function ComparisonChoiceField({
  own,
  whole,
  pick,
  problem,
  onPick,
  onRemove,
}: ComparisonChoiceFieldProps): ReactNode {
  const { t } = useTranslation();
  const { session } = own;
  const { scenario } = session;
  const presentation = getScenarioVariantPresentation(whole, scenario);
  const formatter = useParamFormatter(presentation.texts);
  const variant = scenario.params?.['variant'] ?? whole.variantNames[0];
  const variants = whole.variantNames.filter(
    (one) => one !== variant && canCompareWith(scenario, scenario.algorithm, one),
  );
  const others = listComparableEntries(scenario);
  const spec =
    pick.of === 'param' ? presentation.params.find(({ name }) => name === pick.id) : undefined;
  const choose = (value: string): void => {
    const [of = '', id = ''] = value.split(' ');
    const param = presentation.params.find(({ name }) => name === id);
    if (of === 'param' && param !== undefined) onPick(createParamChoice(whole, scenario, param));
    else onPick({ of: of === 'variant' ? 'variant' : 'algorithm', id });
  };
  return (
    <div className="compare-form__choice">
      <Select
        label={t('compare.with')}
        value={`${pick.of} ${pick.id}`}
        options={[
          ...menuGroups.flatMap(({ name: group, algorithms }) =>
            algorithms
              .filter((entry) => others.includes(entry))
              .map(({ id, name }) => ({ value: `algorithm ${id}`, label: name, group })),
          ),
          ...variants.map((id) => ({
            value: `variant ${id}`,
            label: formatter.variant(id),
            group: t('compare.variants'),
          })),
          ...presentation.params.map((param) => ({
            value: `param ${param.name}`,
            label: getParamLabel(param, presentation.texts),
            group: t('compare.params'),
          })),
        ]}
        onChange={choose}
      />
      {onRemove !== null && <Button label={t('compare.drop')} icon={X} onPress={onRemove} />}
      {pick.of === 'algorithm' && <VariantField run={scenario} pick={pick} onPick={onPick} />}
      {pick.of === 'param' && spec !== undefined && (
        <ParamField
          spec={spec}
          draft={pick.draft}
          nodes={session.world.candidates}
          texts={presentation.texts}
          problem={problem}
          onChange={(draft) => onPick({ ...pick, draft })}
        />
      )}
    </div>
  );
}
