/**
 * The stateless Settings section that chooses the workload to run on top of the algorithm, and its
 * parameters.
 */
import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_NODES } from '../../../scenario/limits';
import { fillWorkloadDefaults } from '../../../workloads/withWorkload';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { paramValuesToDrafts, isSameParamValue } from './paramFormValues';
import { ParamsSection } from './SettingsSections';
import type { WorkloadOption, SettingsFormModel } from './useSettingsForm';
import { SettingsSection, SettingsSelect } from './settingsParts';

interface Props {
  readonly offered: readonly WorkloadOption[];
  readonly form: SettingsFormModel;
}

export function WorkloadSection({ offered, form }: Props): ReactNode {
  const { t } = useTranslation();
  const { state, change } = form;
  const entry = offered.find(({ of }) => of.id === state.workload);
  return (
    <SettingsSection title={t('workload.title')}>
      <SettingsSelect
        label={t('workload.kind')}
        hint={entry?.of.idea ?? t('workload.noneIdea')}
        value={state.workload}
        options={[
          { value: null, label: t('workload.none') },
          ...offered.map(({ of, name }) => ({ value: of.id, label: name })),
        ]}
        onChange={(workload) => change({ workload })}
      />
      {entry !== undefined && <WorkloadParams entry={entry} form={form} />}
    </SettingsSection>
  );
}

function WorkloadParams({
  entry,
  form,
}: {
  readonly entry: WorkloadOption;
  readonly form: SettingsFormModel;
}) {
  const { t } = useTranslation();
  const { session } = useApp();
  const { state, change, chosen, plan } = form;
  const { of, name } = entry;
  const { params, presentation } = of;
  const drafts = state.workloadDrafts[of.id] ?? {};
  const setDrafts = (next: typeof drafts): void =>
    change({ workloadDrafts: { ...state.workloadDrafts, [of.id]: next } });
  const values = chosen?.values ?? {};
  const defaults = fillWorkloadDefaults(of, undefined);
  const isDefault = params.every((spec) =>
    isSameParamValue(spec, values[spec.name] ?? null, defaults[spec.name] ?? null),
  );
  const nodes = of.otherNodes(values).map(({ id }) => id);
  return (
    <>
      <p className="note">{t('workload.brings', { nodes: nodes.join(', '), most: MAX_NODES })}</p>
      <ParamsSection
        presentation={{ params, texts: presentation.texts.en }}
        variants={[]}
        variant={null}
        drafts={drafts}
        nodes={session.world.candidates}
        problems={plan.above}
        onVariant={() => undefined}
        onDraft={(param, draft) => setDrafts({ ...drafts, [param]: draft })}
      />
      <Button
        variant="outlined"
        icon={RotateCcw}
        disabledReason={isDefault ? t('params.allUsual') : null}
        onPress={() => setDrafts(paramValuesToDrafts(params, {}))}
      >
        {t('workload.resetAll', { workload: name })}
      </Button>
    </>
  );
}
