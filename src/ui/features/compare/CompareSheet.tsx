/**
 * Asks what to compare the open run with. It preselects a common choice and allows up to two
 * additional clusters.
 */
import { Plus, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Algorithm } from '../../../engine/protocol';
import { CLUSTERS_MAX } from '../../../scenario/limits';
import type { Problem, Scenario } from '../../../scenario/types';
import { notify } from '../../state/stores/noticeStore';
import { useApp } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { loadCompare } from './comparing';
import { leaveSheet } from '../../state/actions/leaveSheet';
import { Press } from '../../components/Press';
import { ParamField } from '../settings/ParamField';
import { useParamWords } from '../settings/paramWords';
import { useOffered } from '../settings/useSetup';
import type { Pick } from './picks';
import { ownFace, paramPick, scenarioOf, usualPick } from './picks';
import './compare.css';

export function CompareSheet(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const own = useStore(besideStore, ({ now }) => now?.own) ?? app;
  const offered = useOffered(own.session.scenario.algorithm);
  const isLesson = useStore(own.stores.lesson, ({ standing }) => standing !== null);
  if (isLesson) return <p>{t('compare.inLesson')}</p>;
  if (offered === null) return <p>{t('setup.loading')}</p>;
  if (offered === 'failed') return <p role="alert">{t('setup.failed')}</p>;
  return <Form own={own} whole={offered.whole} />;
}

interface FormProps {
  readonly own: ReturnType<typeof useApp>;
  /** The current algorithm, with all its variants. */
  readonly whole: Algorithm;
}

function Form({ own, whole }: FormProps): ReactNode {
  const { t } = useTranslation();
  const { algorithms } = own;
  const run = own.session.scenario;
  const [picks, setPicks] = useState<readonly Pick[]>([usualPick(run.algorithm)]);
  const results = picks.map((pick) => scenarioOf(pick, run, whole));
  const scenarios = results.flatMap((result) => (result.ok ? [result.value] : []));
  const isReady = scenarios.length === picks.length;
  const nameOf = (id: string): string => algorithms.find((one) => one.id === id)?.name ?? id;
  const names = picks.map((pick) =>
    pick.of === 'algorithm' ? nameOf(pick.id) : t(`compare.other.${pick.of}`, { name: pick.id }),
  );
  const go = t('compare.go', { run: nameOf(run.algorithm), names });
  const third = usualPick(
    run.algorithm,
    picks.map(({ id }) => id),
  );
  return (
    <form
      className="setup compare-form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (!isReady) return;
        leaveSheet();
        void begin(own, scenarios);
      }}
    >
      <p className="dialog__intro">{t('compare.intro')}</p>
      {picks.map((pick, index) => {
        const result = results[index];
        return (
          <Choice
            // Including the count in the key remounts the rows, so that the second keeps its own
            // values when the first is removed.
            key={`${index} of ${picks.length}`}
            {...{ own, whole, pick }}
            problem={result?.ok === false ? (result.problems[0] ?? null) : null}
            onPick={(next) => setPicks(picks.map((one, at) => (at === index ? next : one)))}
            onDrop={picks.length > 1 ? () => setPicks(picks.filter((_, at) => at !== index)) : null}
          />
        );
      })}
      {picks.length < CLUSTERS_MAX - 1 && (
        <Press
          className="button--outlined"
          label={t('compare.third')}
          icon={Plus}
          iconSize={18}
          onPress={() => setPicks([...picks, third])}
        >
          {t('compare.third')}
        </Press>
      )}
      <Press
        className="button--strong"
        label={go}
        reason={isReady ? null : t('compare.notReady')}
        submits
        onPress={() => undefined}
      >
        {go}
      </Press>
    </form>
  );
}

async function begin(own: FormProps['own'], scenarios: readonly Scenario[]): Promise<void> {
  try {
    await (await loadCompare()).compareWith(own, scenarios);
  } catch {
    notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
  }
}

interface ChoiceProps extends FormProps {
  readonly pick: Pick;
  readonly problem: Problem | null;
  readonly onPick: (pick: Pick) => void;
  /** Null if this is the only choice, which cannot be removed. */
  readonly onDrop: (() => void) | null;
}

function Choice({ own, whole, pick, problem, onPick, onDrop }: ChoiceProps): ReactNode {
  const { t } = useTranslation();
  const { algorithms, session } = own;
  const { scenario } = session;
  const face = ownFace(whole, scenario);
  const words = useParamWords(face.texts);
  const variant = scenario.params?.['variant'] ?? whole.variantNames[0];
  const variants = whole.variantNames.filter((one) => one !== variant);
  const spec = pick.of === 'param' ? face.params.find(({ name }) => name === pick.id) : undefined;
  const choose = (value: string): void => {
    const [of = '', id = ''] = value.split(' ');
    const param = face.params.find(({ name }) => name === id);
    if (of === 'param' && param !== undefined) onPick(paramPick(whole, scenario, param));
    else onPick({ of: of === 'variant' ? 'variant' : 'algorithm', id });
  };
  return (
    <div className="compare-form__choice">
      <label>
        <span>{t('compare.with')}</span>
        <select
          className="field"
          value={`${pick.of} ${pick.id}`}
          onChange={(event) => choose(event.target.value)}
        >
          <optgroup label={t('compare.algorithms')}>
            {algorithms
              .filter(({ id }) => id !== scenario.algorithm)
              .map(({ id, name }) => (
                <option key={id} value={`algorithm ${id}`}>
                  {name}
                </option>
              ))}
          </optgroup>
          {variants.length > 0 && (
            <optgroup label={t('compare.variants')}>
              {variants.map((id) => (
                <option key={id} value={`variant ${id}`}>
                  {words.variant(id)}
                </option>
              ))}
            </optgroup>
          )}
          <optgroup label={t('compare.params')}>
            {face.params.map(({ name }) => (
              <option key={name} value={`param ${name}`}>
                {name}
              </option>
            ))}
          </optgroup>
        </select>
      </label>
      {onDrop !== null && <Press label={t('compare.drop')} icon={X} onPress={onDrop} />}
      {pick.of === 'param' && spec !== undefined && (
        <ParamField
          spec={spec}
          draft={pick.draft}
          nodes={session.world.candidates}
          texts={face.texts}
          problem={problem}
          onChange={(draft) => onPick({ ...pick, draft })}
        />
      )}
    </div>
  );
}
