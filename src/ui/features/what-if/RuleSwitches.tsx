/** "Break a rule": the deliberate bugs that can be switched on in the open algorithm. */
import type { ReactNode, SyntheticEvent } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BugDescription } from '../../../engine/protocol';
import { formatNameList } from '../../../lib/formatNameList';
import { findBugConflict, switchBugOn } from '../../../scenario/bugSettings';
import { algorithmEntries } from '../../../scenario/library/algorithmEntries';
import { hasBugs, loadBugs } from '../../../scenario/loadBugs';
import { Button } from '../../components/Button';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { useGuide } from '../../state/context/appContext';
import { useMainApp } from '../../state/context/currentMode';

/** The switches of an algorithm with a special case belong to that case, which is its first entry. */
const NAMES_WITH_SWITCHES = algorithmEntries
  .filter(
    ({ algorithm }, at) => hasBugs(algorithm) && algorithmEntries[at - 1]?.algorithm !== algorithm,
  )
  .map(({ name }) => name);

function scrollToOpened({ currentTarget }: SyntheticEvent<HTMLDetailsElement>): void {
  if (currentTarget.open) currentTarget.scrollIntoView({ block: 'nearest' });
}

interface Props {
  readonly onSwitch: (bug: string | null) => void;
  readonly onSearch: (bug: BugDescription) => void;
}

export function RuleSwitches(props: Props): ReactNode {
  const { t } = useTranslation();
  const { session, modes } = useMainApp();
  const isLed = useGuide(({ ownsRun, isProjected }) => ownsRun || isProjected);
  const { id } = session.algorithm;
  const name = getAlgorithmName(session.scenario);
  return (
    <>
      {NAMES_WITH_SWITCHES.includes(name) ? (
        <SwitchList key={id} algorithm={id} {...props} />
      ) : (
        <p className="muted">
          {t('whatIf.none', { name, others: formatNameList(NAMES_WITH_SWITCHES) })}
        </p>
      )}
      {!isLed && (
        <Button
          variant="link"
          onPress={() =>
            void modes.navigate({ kind: 'lesson', id: 'course/7-why-every-rule-matters' })
          }
        >
          {t('whatIf.lesson')}
        </Button>
      )}
    </>
  );
}

function SwitchList({ algorithm, ...shared }: Props & { readonly algorithm: string }): ReactNode {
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

function SwitchCard(props: Props & { readonly bug: BugDescription }): ReactNode {
  const { bug, onSwitch, onSearch } = props;
  const { t } = useTranslation();
  const { scenario, algorithm } = useMainApp().session;
  const { question, explanation, consequence, property, variants = [], params = {} } = bug;
  const isOn = scenario.bug === bug.id;
  const changedParams = Object.entries(params)
    .filter(([name, value]) => scenario.params?.[name] !== value)
    .map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
  const renderButton = (text: string, onPress: () => void): ReactNode => (
    <Button variant="outlined" aria-label={`${text} ${question}`} onPress={onPress}>
      {text}
    </Button>
  );
  return (
    <li className="what-if__switch" data-on={isOn}>
      <details name="what-if" open={isOn || undefined} onToggle={scrollToOpened}>
        <summary>
          <h3>{question}</h3>
        </summary>
        <div className="stack">
          <p>
            {explanation}
            {changedParams.length > 0 &&
              ` ${t('whatIf.setsParams', { params: changedParams.join(', ') })}`}
          </p>
          <p>
            <b>{t('whatIf.breaks')}</b> {t('whatIf.property', { consequence, property })}
          </p>
          {findBugConflict(switchBugOn(scenario, bug), algorithm, bug) === null ? (
            <div className="row">
              {renderButton(t(isOn ? 'whatIf.switchOff' : 'whatIf.switchOn'), () =>
                onSwitch(isOn ? null : bug.id),
              )}
              {renderButton(t('whatIf.find'), () => onSearch(bug))}
            </div>
          ) : (
            <p>{t('whatIf.needsVariant', { variants: variants.join(', ') })}</p>
          )}
        </div>
      </details>
    </li>
  );
}
