/** The "Try to break it" dialog: choose a property and the allowed faults, and watch the search. */
import type { ReactNode } from 'react';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { describeSystematicSearch } from '../../../../fuzz/search/describeSearch';
import { SEARCH_FAULTS, allowsDriftWithoutLoss } from '../../../../fuzz/search/searchFaults';
import type { SearchFault } from '../../../../fuzz/search/searchFaults';
import {
  ANY_PROPERTY,
  MAX_SEARCH_RUNS,
  listSearchableProperties,
} from '../../../../fuzz/search/searchOptions';
import type { SearchableProperty } from '../../../../fuzz/search/searchOptions';
import { loadSearchTarget } from '../../../../fuzz/search/searchTarget';
import type { SearchTarget } from '../../../../fuzz/search/types';
import { counterexampleTexts } from '../../../../i18n/en/simulate/counterexample';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { Button } from '../../../components/Button';
import { Checkbox, Radio } from '../../../components/forms/Checkbox';
import { ProgressBar } from '../../../components/ProgressBar';
import type { App } from '../../../state/context/appContext';
import { useMainApp } from '../../../state/context/currentMode';
import type { SearchStatus } from './searchStore';
import { cancelSearch, getSearchedScenario, searchStore, startSearch } from './searchStore';
import { useGuide } from '../../../state/context/appContext';
import './breakItDialog.css';

export { searchWithBug } from './searchStore';

registerUiTranslations(counterexampleTexts);

/** "Search longer" multiplies the number of runs by this factor. */
const LONGER_FACTOR = 10;

export function BreakItDialog(): ReactNode {
  const { t } = useTranslation();
  const app = useMainApp();
  const isLesson = useGuide(({ ownsRun }) => ownsRun);
  const bug = useStore(searchStore, (state) => state.bug);
  const [target, setTarget] = useState<SearchTarget | Error | null>(null);
  useEffect(() => {
    loadSearchTarget(getSearchedScenario(app, bug)).then(setTarget, (error: unknown) =>
      setTarget(error instanceof Error ? error : new Error(String(error))),
    );
  }, [app, bug]);
  if (isLesson) return <p>{t('breakIt.inLesson')}</p>;
  if (target === null) return <p>{t('panel.loading')}</p>;
  if (target instanceof Error)
    return <p role="alert">{t('breakIt.failed', { why: target.message })}</p>;
  return <SearchForm app={app} target={target} />;
}

function SearchForm(props: { readonly app: App; readonly target: SearchTarget }): ReactNode {
  const { app, target } = props;
  const { t } = useTranslation();
  const status = useStore(searchStore, (state) => state.status);
  const { bug } = target.algorithm;
  const [properties] = useState(() => listSearchableProperties(target));
  const [property, setProperty] = useState(bug?.property ?? ANY_PROPERTY);
  const [faults, setFaults] = useState<readonly SearchFault[]>(SEARCH_FAULTS);
  const isRunning = status.is === 'running';
  const button = useRef<HTMLButtonElement>(null);
  // The "What if?" panel starts a search and takes its focused button with it.
  useEffect(() => {
    if (isRunning) button.current?.focus();
  }, [isRunning]);
  const searchLonger = (): void => {
    if (status.is !== 'notFound') return;
    const { result } = status;
    const runs = Math.min(MAX_SEARCH_RUNS, result.runs * LONGER_FACTOR);
    void startSearch(app, { property, faults, runs });
  };
  // The previous result does not apply to the new choices.
  const clearStatus = (): void => searchStore.setState({ status: { is: 'idle' } });
  const canSearchLonger = status.is === 'notFound' && status.result.runs < MAX_SEARCH_RUNS;
  // One button keeps the keyboard focus through all states of the search.
  const action = isRunning
    ? { label: t('breakIt.cancel'), onPress: cancelSearch }
    : canSearchLonger
      ? { label: t('breakIt.longer'), onPress: searchLonger }
      : { label: t('breakIt.start'), onPress: () => void startSearch(app, { property, faults }) };
  return (
    <>
      <p className="dialog__intro">{t('breakIt.intro')}</p>
      {bug !== undefined && (
        <p>
          <b>{t('breakIt.bug')}</b> {bug.question}
        </p>
      )}
      <fieldset className="break-it__choices" disabled={isRunning} onChange={clearStatus}>
        <PropertyChoice properties={properties} value={property} onChange={setProperty} />
        <FaultChoice value={faults} onChange={setFaults} />
      </fieldset>
      <div className="row row--loose break-it__footer">
        <SearchStatusText status={status} />
        <Button ref={button} variant={isRunning ? 'outlined' : 'primary'} {...action}>
          {action.label}
        </Button>
      </div>
    </>
  );
}

interface ChoiceProps<T> {
  readonly value: T;
  readonly onChange: (value: T) => void;
}

function PropertyChoice(
  props: ChoiceProps<string> & { readonly properties: readonly SearchableProperty[] },
): ReactNode {
  const { properties, value, onChange } = props;
  const { t } = useTranslation();
  const name = useId();
  const renderOption = ({ id, claim }: SearchableProperty): ReactNode => (
    <Radio
      key={id}
      name={name}
      label={
        <span>
          {claim} {id !== ANY_PROPERTY && <span className="mono muted">{id}</span>}
        </span>
      }
      checked={id === value}
      onChange={() => onChange(id)}
    />
  );
  const internal = properties.filter(({ isInternal }) => isInternal === true);
  const [startsInternal] = useState(internal.some(({ id }) => id === value));
  return (
    <fieldset>
      <legend>{t('breakIt.property')}</legend>
      {renderOption({ id: ANY_PROPERTY, claim: t('breakIt.any') })}
      {properties.filter(({ isInternal }) => isInternal !== true).map(renderOption)}
      {internal.length > 0 && (
        <details className="disclosure" open={startsInternal}>
          <summary>{t('breakIt.internal', { count: internal.length })}</summary>
          {internal.map(renderOption)}
        </details>
      )}
    </fieldset>
  );
}

function FaultChoice({ value, onChange }: ChoiceProps<readonly SearchFault[]>): ReactNode {
  const { t } = useTranslation();
  return (
    <fieldset className="break-it__faults">
      <legend>{t('breakIt.faults')}</legend>
      {SEARCH_FAULTS.map((fault) => (
        <Checkbox
          key={fault}
          label={t(`breakIt.fault.${fault}`)}
          checked={value.includes(fault)}
          onChange={(isOn) =>
            onChange(isOn ? [...value, fault] : value.filter((one) => one !== fault))
          }
        />
      ))}
    </fieldset>
  );
}

function SearchStatusText({ status }: { readonly status: SearchStatus }): ReactNode {
  const { t, i18n } = useTranslation();
  const format = (count: number): string => count.toLocaleString(i18n.language);
  const progress = status.is === 'running' ? status.progress : null;
  const isCounting = progress?.phase === 'searching';
  const describeOutcome = (): ReactNode => {
    switch (status.is) {
      case 'idle':
        return null;
      case 'running':
        return <p>{t(`breakIt.${progress?.phase ?? 'searching'}`)}</p>;
      case 'canceled':
        return <p>{t('breakIt.canceled', { runs: format(status.runs) })}</p>;
      case 'failed':
        return <p>{t('breakIt.failed', { why: status.why })}</p>;
      case 'notFound': {
        const { runs, faults, incompleteRuns, systematic } = status.result;
        const names = faults.map((fault) => t(`breakIt.fault.${fault}`).toLowerCase());
        return (
          <>
            <p>
              <b>{t('breakIt.notFound', { runs: format(runs) })}</b>{' '}
              {t('breakIt.nodes', { counts: status.nodeCounts.join(', ') })}{' '}
              {t(names.length > 0 ? 'breakIt.tried' : 'breakIt.triedNoFaults', {
                faults: names.join(', '),
              })}{' '}
              {incompleteRuns > 0 && t('breakIt.incomplete', { runs: format(incompleteRuns) })}
            </p>
            {systematic !== undefined && <p>{describeSystematicSearch(systematic).join(' ')}</p>}
            {allowsDriftWithoutLoss(faults) && <p>{t('breakIt.driftHint')}</p>}
            <p>{t('breakIt.notProof')}</p>
          </>
        );
      }
    }
  };
  // The count changes too often to be announced, so it stays outside the live region.
  return (
    <div className="break-it__status">
      <div role="status">{describeOutcome()}</div>
      {status.is === 'running' && (
        <ProgressBar
          label={t('breakIt.progress')}
          value={isCounting ? progress.runs / progress.maxRuns : null}
        />
      )}
      {isCounting && (
        <p>{t('breakIt.count', { runs: format(progress.runs), max: format(progress.maxRuns) })}</p>
      )}
    </div>
  );
}
