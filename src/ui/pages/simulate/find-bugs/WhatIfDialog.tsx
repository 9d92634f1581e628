/** The "What if?" dialog lists the deliberate bugs that can be switched on in the open algorithm. */
import type { ReactNode, SyntheticEvent } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { BugDescription } from '../../../../engine/protocol';
import { getOpeningSetup } from '../../../../scenario/library/algorithmCatalog';
import { algorithmEntries } from '../../../../scenario/library/algorithmEntries';
import { whatIfTexts } from '../../../../i18n/en/simulate/whatIf';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { findBugConflict, switchBugOn } from '../../../../scenario/bugSettings';
import { hasBugs, loadBugs } from '../../../../scenario/loadBugs';
import { Button } from '../../../components/Button';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';
import type { App } from '../../../state/context/appContext';
import { useMainApp } from '../../../state/context/currentMode';
import { getAlgorithmName } from '../../../state/context/algorithmName';
import {
  compareWithCorrectAlgorithm,
  reopenWithBug,
} from '../../../features/counterexample/bugActions';
import { useGuide } from '../../../state/context/appContext';
import './whatIfDialog.css';

registerUiTranslations(whatIfTexts);

/** Opening one disclosure closes the others. */
const DISCLOSURE_GROUP = 'what-if';

function scrollToOpened({ currentTarget }: SyntheticEvent<HTMLDetailsElement>): void {
  if (currentTarget.open) currentTarget.scrollIntoView({ block: 'nearest' });
}

interface DialogProps {
  readonly onFindCounterexample: (app: App, bug: BugDescription) => void;
}

export function WhatIfDialog(props: DialogProps): ReactNode {
  const { t } = useTranslation();
  const app = useMainApp();
  useStore(app.stores.player, (state) => state.opened);
  const isLesson = useGuide(({ ownsRun }) => ownsRun);
  if (isLesson) return <p>{t('whatIf.inLesson')}</p>;
  const { id } = app.session.algorithm;
  const name = getAlgorithmName(app.session.scenario);
  // The switches of an algorithm with a special case belong to that case, which is its first entry.
  const entries = algorithmEntries.filter(
    ({ algorithm }, at) => hasBugs(algorithm) && algorithmEntries[at - 1]?.algorithm !== algorithm,
  );
  const others = entries.filter((one) => one.name !== name);
  const hasSwitches = others.length < entries.length;
  const otherButtons = others.map((other) => (
    <Button
      key={other.id}
      variant="outlined"
      label={t('whatIf.open', { name: other.name })}
      onPress={() => app.controls.edit(getOpeningSetup(other))}
    >
      {other.name}
    </Button>
  ));
  return (
    <div className="stack what-if">
      <p className="dialog__intro">{t(hasSwitches ? 'whatIf.intro' : 'whatIf.none', { name })}</p>
      <div className="row what-if__lesson">
        <p>{t('whatIf.lessonIntro')}</p>
        <Button
          variant="link"
          onPress={() =>
            void app.modes.navigate({ kind: 'lesson', id: 'course/7-why-every-rule-matters' })
          }
        >
          {t('whatIf.lesson')}
        </Button>
      </div>
      {hasSwitches && <SwitchList key={id} app={app} algorithm={id} {...props} />}
      {hasSwitches ? (
        <details className="disclosure" name={DISCLOSURE_GROUP} onToggle={scrollToOpened}>
          <summary>{t('whatIf.moreOthers')}</summary>
          <div className="row">{otherButtons}</div>
        </details>
      ) : (
        <div className="row">
          <p>{t('whatIf.others')}</p>
          {otherButtons}
        </div>
      )}
    </div>
  );
}

function SwitchList(
  props: DialogProps & { readonly app: App; readonly algorithm: string },
): ReactNode {
  const { algorithm, ...shared } = props;
  const { t } = useTranslation();
  const [bugs, setBugs] = useState<readonly BugDescription[] | 'failed' | null>(null);
  useEffect(() => {
    loadBugs(algorithm).then(setBugs, () => setBugs('failed'));
  }, [algorithm]);
  if (bugs === null) return <p>{t('whatIf.loading')}</p>;
  if (bugs === 'failed') return <p role="alert">{t('whatIf.failed')}</p>;
  return (
    <ul>
      {bugs.map((bug) => (
        <SwitchCard key={bug.id} bug={bug} {...shared} />
      ))}
    </ul>
  );
}

interface SwitchProps extends DialogProps {
  readonly app: App;
  readonly bug: BugDescription;
}

function SwitchCard(props: SwitchProps): ReactNode {
  const { app, bug } = props;
  const { t } = useTranslation();
  const { scenario, algorithm } = app.session;
  const { question, explanation, consequence, property, variants = [], params = {} } = bug;
  const isOn = scenario.bug === bug.id;
  const isApplicable = findBugConflict(switchBugOn(scenario, bug), algorithm, bug) === null;
  const changedParams = Object.entries(params)
    .filter(([name, value]) => scenario.params?.[name] !== value)
    .map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
  return (
    <li className="what-if__switch" data-on={isOn}>
      <details className="disclosure" name={DISCLOSURE_GROUP} open={isOn} onToggle={scrollToOpened}>
        <summary>
          <h3>{question}</h3>
        </summary>
        <div className="stack">
          <p>
            {explanation}
            {changedParams.length > 0 &&
              ` ${t('whatIf.setsParams', { params: changedParams.join(', ') })}`}
          </p>
          <div className="row">
            <p className="what-if__breaks">
              <b>{t('whatIf.breaks')}</b> {t('whatIf.property', { consequence, property })}
            </p>
            {isApplicable ? (
              <SwitchActions {...props} />
            ) : (
              <p>{t('whatIf.needsVariant', { variants: variants.join(', ') })}</p>
            )}
          </div>
        </div>
      </details>
    </li>
  );
}

function SwitchActions({ app, bug, onFindCounterexample }: SwitchProps): ReactNode {
  const { t } = useTranslation();
  const isOn = app.session.scenario.bug === bug.id;
  const closeAnd = (action: () => Promise<void>) => (): void => {
    closeDialogAndFocusCaption();
    void action();
  };
  return (
    <div className="row">
      <Button
        variant="primary"
        label={t('whatIf.find')}
        onPress={() => onFindCounterexample(app, bug)}
      >
        {t('whatIf.find')}
        <span className="visually-hidden"> {bug.question}</span>
      </Button>
      {isOn && (
        <Button variant="outlined" onPress={closeAnd(() => compareWithCorrectAlgorithm(app))}>
          {t('whatIf.compare')}
        </Button>
      )}
      <Button
        variant="outlined"
        label={
          isOn ? t('whatIf.switchOffLabel') : t('whatIf.switchOnLabel', { question: bug.question })
        }
        onPress={closeAnd(() => reopenWithBug(app, isOn ? null : bug))}
      >
        {t(isOn ? 'whatIf.switchOff' : 'whatIf.switchOn')}
        <span className="visually-hidden"> {bug.question}</span>
      </Button>
    </div>
  );
}
