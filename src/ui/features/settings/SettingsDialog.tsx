/**
 * The Settings dialog: algorithm parameters, workload, disks, clocks and crash behavior. Changes
 * apply at the playhead if all of them can be made during a run. Otherwise the run restarts.
 */
import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { ActionButton } from '../actions/ActionButton';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { Button } from '../../components/Button';
import { TabList, TabPanel, Tabs } from '../../components/Tabs';
import { SeedField } from './SeedField';
import { notifyScenarioTitleRemoved } from '../../state/player/scenarioEditNotices';
import { getAmbiguousNumberError, getAmbiguousTimeError } from '../../lib/ambiguousNumberErrors';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { getParamLabel } from '../../lib/labels/paramLabel';
import type { SettingsChangePlan } from './planSettingsChange';
import { PlainMessageLabelsSwitch } from './PlainMessageLabelsSwitch';
import type { ParamsSectionProps } from './SettingsSections';
import {
  RunSetupChoices,
  ClockDriftFields,
  DiskLatencyField,
  ParamsSection,
} from './SettingsSections';
import type { RunSetupFormFields } from './runSetupFormFields';
import type { SettingsFormModel, SettingsOptions } from './useSettingsForm';
import { useSettingsForm, useSettingsOptions } from './useSettingsForm';
import { NodeCountPicker } from './RunSetupPickers';
import { TopologySection } from './TopologySection';
import { WorkloadSection } from './WorkloadSection';
import { SettingsSection } from './settingsParts';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import { useComparison } from '../../state/context/currentMode';
import { getClockUs } from '../../../session/clockTime';

const TABS = ['algorithm', 'cluster', 'environment'] as const;
type SettingsTab = (typeof TABS)[number];

export function SettingsDialog(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  const { params, workload, timing } = session.scenario;
  const formKey = JSON.stringify([params, workload, timing]);
  const offered = useSettingsOptions(session.scenario);
  const [tab, setTab] = useState<SettingsTab>('algorithm');
  if (offered === null) return <p className="note">{t('setup.loading')}</p>;
  if (offered !== 'failed')
    return <SettingsForm key={formKey} offered={offered} tab={tab} onTab={setTab} />;
  return (
    <>
      <NodesAndSeedSection />
      <p className="error-text setup__problem">{t('setup.failed')}</p>
    </>
  );
}

/** Its fields apply at once, so they are outside the form. */
function NodesAndSeedSection(): ReactNode {
  const { t } = useTranslation();
  return (
    <SettingsSection title={t('setup.cluster')}>
      <div className="row row--loose">
        <NodeCountPicker />
        <SeedField />
      </div>
      <p className="note">{t('cluster.help')}</p>
    </SettingsSection>
  );
}

interface SettingsFormProps {
  readonly offered: SettingsOptions;
  readonly tab: SettingsTab;
  readonly onTab: (tab: SettingsTab) => void;
}

function SettingsForm({ offered, tab, onTab }: SettingsFormProps): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const form = useSettingsForm(offered, useIsOwnWork());
  const { baseAlgorithm } = offered;
  const { state, presentation, setup, plan, isDefault } = form;
  const { fields } = state;
  const change = (part: Partial<RunSetupFormFields>): void =>
    form.change({ fields: { ...fields, ...part } });
  const params: ParamsSectionProps = {
    presentation: form.shown,
    variants: baseAlgorithm.variantNames,
    variant: state.variant,
    drafts: state.drafts,
    nodes: session.world.candidates,
    problems: plan.problems,
    onVariant: form.selectVariant,
    onDraft: (name, draft) => form.change({ drafts: { ...state.drafts, [name]: draft } }),
  };
  const name = getAlgorithmName(session.scenario);
  const ambiguityMessage =
    getAmbiguousTimeError(t, fields.writeFrom, fields.writeTo) ??
    getAmbiguousNumberError(t, ...Object.values(fields.clocks));
  const refused = 'refused' in setup ? (ambiguityMessage ?? t(setup.refused)) : null;
  return (
    <Tabs selected={tab} onSelect={onTab}>
      <TabList
        label={t('setup.title')}
        tabs={TABS.map((id) => ({ id, label: t(`setup.tab.${id}`) }))}
      />
      <TabPanel id={tab} className="column setup__panel">
        <div hidden={tab !== 'cluster'}>
          <NodesAndSeedSection />
        </div>
        <FormWithApplyButtons plan={plan} refused={refused} firstError={describeFirstError(form)}>
          <div className="stack stack--loose" hidden={tab !== 'algorithm'}>
            <TopologySection algorithm={baseAlgorithm} form={form} />
            <SettingsSection title={t('setup.params', { algorithm: name })}>
              <ParamsSection {...params} />
              {presentation.params.length > 0 && (
                <Button
                  variant="outlined"
                  icon={RotateCcw}
                  disabledReason={isDefault ? t('params.allUsual') : null}
                  onPress={form.resetParams}
                >
                  {t('params.resetAll')}
                </Button>
              )}
            </SettingsSection>
          </div>
          <div className="stack stack--loose" hidden={tab !== 'cluster'}>
            <WorkloadSection offered={offered.workloads} form={form} />
            <PlainMessageLabelsSwitch />
          </div>
          <div hidden={tab !== 'environment'}>
            <SettingsSection title={t('setup.rest')}>
              <ActionButton action="network" showLabel variant="outlined" />
              <RunSetupChoices fields={fields} change={change} />
              <DiskLatencyField fields={fields} change={change} />
              <ClockDriftFields fields={fields} change={change} />
            </SettingsSection>
          </div>
        </FormWithApplyButtons>
      </TabPanel>
    </Tabs>
  );
}

/**
 * Returns the label of the first invalid parameter, or the error message if the error is not about
 * a parameter.
 */
function describeFirstError({ plan, presentation, chosen }: SettingsFormModel): string | null {
  const [first] = [...plan.problems, ...plan.above];
  if (first === undefined) return null;
  const [name, { problem, hint }] = first;
  const { params, texts } =
    plan.problems.size > 0 || chosen === null
      ? presentation
      : { params: chosen.of.params, texts: chosen.of.presentation.texts.en };
  const spec = params.find((one) => one.name === name);
  return spec === undefined ? `${problem} ${hint}` : getParamLabel(spec, texts);
}

interface FormWithApplyButtonsProps {
  readonly firstError: string | null;
  readonly plan: SettingsChangePlan;
  readonly refused: string | null;
  readonly children: ReactNode;
}

/** Wraps the fields in a form whose apply buttons stay visible at the bottom. */
function FormWithApplyButtons({
  plan,
  refused,
  firstError,
  children,
}: FormWithApplyButtonsProps): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls, runAccess, mode } = useApp();
  const { restarted, dropsScript, dropsTexts, warnings } = plan;
  const now = mode.getState();
  // The other clusters of a comparison may not have the first one's parameters.
  const live = now.kind === 'comparison' ? null : plan.live;
  const problem =
    refused ?? (firstError === null ? null : t('setup.refused', { what: firstError }));
  const time = times.instant(getClockUs(session));
  const isCompared = now.kind === 'comparison';
  const [keeping, dropping] =
    !isCompared && session.isOwnWork
      ? [dropsTexts ? 'graph' : 'own', 'another']
      : ['restart', 'bare'];
  const restart = dropsScript ? dropping : isCompared ? 'compared' : keeping;
  const intro = live !== null ? 'live' : restarted !== null ? restart : 'none';
  const reason = problem ?? (restarted === null ? t('setup.nothing') : null);
  const applyAndRestart = (): void => {
    if (reason !== null || restarted === null) return;
    closeDialogAndFocusCaption();
    notifyScenarioTitleRemoved(session.scenario, restarted);
    if (now.kind === 'comparison') now.comparison.changeSetup(restarted);
    else void runAccess.openScenario(restarted, 'firstLeader', { cause: 'revise' });
  };
  const applyAtPlayhead = (): void => {
    if (reason !== null || live === null) return;
    closeDialogAndFocusCaption();
    controls.act({ do: 'set', params: live });
  };
  return (
    <form
      className="column setup__form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (live !== null) applyAtPlayhead();
        else applyAndRestart();
      }}
    >
      {children}
      <div className="stack dialog__buttons setup__done">
        {warnings.map(({ problem: warning, hint }) => (
          <p key={warning} className="error-text setup__problem" role="status">
            {`${warning} ${hint}`}
          </p>
        ))}
        <p className={problem === null ? 'note' : 'error-text setup__problem'} role="status">
          {problem ?? t(`setup.intro.${intro}`, { time })}
        </p>
        <div className="row">
          {live !== null && (
            <Button variant="primary" disabledReason={reason} submits>
              {t('setup.here')}
            </Button>
          )}
          <Button
            variant={live === null ? 'primary' : 'outlined'}
            disabledReason={reason}
            submits={live === null}
            onPress={live === null ? () => undefined : applyAndRestart}
          >
            {t('setup.apply')}
          </Button>
        </div>
      </div>
    </form>
  );
}

/** Renders again after a new fault too, which the plan must then include. A comparison is another run. */
function useIsOwnWork(): boolean {
  const { session, stores } = useApp();
  useStore(stores.player, () => session.revision);
  return useComparison() === null && session.isOwnWork;
}
