/**
 * The Settings dialog: algorithm parameters, workload, disks, clocks and crash behavior. All
 * changes are applied together, at the playhead if every one allows it, and otherwise by restarting
 * the run.
 */
import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/app';
import { ActButton } from '../actions/ActButton';
import { leaveSheet } from '../../state/actions/leaveSheet';
import { Press } from '../../components/Press';
import { instant } from '../../../i18n/format';
import { notifyOfLeaving } from '../../state/player/editNotices';
import { askedOf } from '../../lib/unclear';
import { draftsOf } from './paramForm';
import type { Plan } from './paramPlan';
import { PlainLabelsSwitch } from './PlainLabelsSwitch';
import type { ParamsProps } from './SetupParts';
import { Clocks, Disk, Inbox, Params, Timers } from './SetupParts';
import type { SetupFields } from './setupForm';
import type { Offered } from './useSetup';
import { useForm, useOffered } from './useSetup';
import { WorkloadPart } from './WorkloadPart';

export function SetupSheet(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { id } = session.algorithm;
  const offered = useOffered(id);
  if (offered === null) return <p className="setup__intro">{t('setup.loading')}</p>;
  if (offered === 'failed') return <p className="setup__problem">{t('setup.failed')}</p>;
  return <SetupForm key={id} offered={offered} />;
}

function SetupForm({ offered }: { readonly offered: Offered }): ReactNode {
  const { t } = useTranslation();
  const { session, algorithms } = useApp();
  const form = useForm(offered);
  const { whole } = offered;
  const { state, face, setup, plan, isUsual } = form;
  const { fields } = state;
  const change = (part: Partial<SetupFields>): void =>
    form.change({ fields: { ...fields, ...part } });
  const params: ParamsProps = {
    face,
    variants: whole.variantNames,
    variant: state.variant,
    drafts: state.drafts,
    nodes: session.world.candidates,
    problems: plan.problems,
    onVariant: form.choose,
    onDraft: (name, draft) => form.change({ drafts: { ...state.drafts, [name]: draft } }),
  };
  const name = algorithms.find(({ id }) => id === whole.id)?.name ?? whole.id;
  const figures = [fields.writeFrom, fields.writeTo, ...Object.values(fields.clocks)];
  const refused = 'refused' in setup ? (askedOf(t, ...figures) ?? t(setup.refused)) : null;
  return (
    <Applied plan={plan} refused={refused}>
      <PlainLabelsSwitch />
      <WorkloadPart offered={offered.workloads} form={form} />
      <section className="setup__part" aria-label={t('setup.params', { algorithm: name })}>
        <h3>{t('setup.params', { algorithm: name })}</h3>
        <Params {...params} />
        {face.params.length > 0 && (
          <Press
            className="button--outlined"
            label={t('params.resetAll')}
            icon={RotateCcw}
            iconSize={18}
            reason={isUsual ? t('params.allUsual') : null}
            onPress={() => form.change({ drafts: draftsOf(face.params, {}) })}
          >
            {t('params.resetAll')}
          </Press>
        )}
      </section>
      <section className="setup__part" aria-label={t('setup.rest')}>
        <h3>{t('setup.rest')}</h3>
        <ActButton act="network" named className="button--outlined" iconSize={18} />
        <Inbox fields={fields} change={change} />
        <Timers fields={fields} change={change} />
        <Disk fields={fields} change={change} />
        <Clocks fields={fields} change={change} />
      </section>
    </Applied>
  );
}

interface AppliedProps {
  readonly plan: Plan;
  readonly refused: string | null;
  readonly children: ReactNode;
}

/** Wraps the fields in a form whose apply buttons stay visible at the bottom. */
function Applied({ plan, refused, children }: AppliedProps): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls, ways } = useApp();
  const { live, anew, unscripted, problems, above, doubts } = plan;
  const [first] = [...problems, ...above];
  const unmended = first === undefined ? null : first[0] || `${first[1].problem} ${first[1].hint}`;
  const problem = refused ?? (unmended === null ? null : t('setup.refused', { what: unmended }));
  const time = instant(session.playhead.us, i18n.language);
  const restart = unscripted ? 'bare' : 'anew';
  const intro = live !== null ? 'live' : anew !== null ? restart : 'none';
  const reason = problem ?? (anew === null ? t('setup.nothing') : null);
  const startAnew = (): void => {
    if (reason !== null || anew === null) return;
    leaveSheet();
    notifyOfLeaving(session.scenario);
    void ways.openScenario(anew, 'firstReign');
  };
  const changeHere = (): void => {
    if (reason !== null || live === null) return;
    leaveSheet();
    controls.act({ do: 'set', params: live });
  };
  return (
    <form
      className="setup setup__form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (live !== null) changeHere();
        else startAnew();
      }}
    >
      {children}
      <div className="setup__done">
        {doubts.map(({ problem: doubt, hint }) => (
          <p key={doubt} className="setup__problem" role="status">
            {`${doubt} ${hint}`}
          </p>
        ))}
        <p className={problem === null ? 'setup__intro' : 'setup__problem'} role="status">
          {problem ?? t(`setup.intro.${intro}`, { time })}
        </p>
        <div className="setup__ways">
          {live !== null && (
            <Press
              className="button--strong"
              label={t('setup.here')}
              reason={reason}
              submits
              onPress={() => undefined}
            >
              {t('setup.here')}
            </Press>
          )}
          <Press
            className={live === null ? 'button--strong' : 'button--outlined'}
            label={t('setup.apply')}
            reason={reason}
            submits={live === null}
            onPress={live === null ? () => undefined : startAnew}
          >
            {t('setup.apply')}
          </Press>
        </div>
      </div>
    </form>
  );
}
