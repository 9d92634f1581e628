/** The editor's Tests tab: each test with its result, and for a failed test, its run and the steps that led to the failure. */
import { Check, Circle, Hourglass, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { AssignmentTest, TestFailure } from '../../../assignments/types';
import { Button } from '../../components/Button';
import { Markdown } from '../../components/Markdown';
import { TextWithCode } from '../../components/TextWithCode';
import { isSmallPage } from '../../lib/pageWidth';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { Conclusions, ProgramSteps } from '../counterexample/ProgramSteps';
import { assignmentStore } from './assignmentStore';
import { openFailure, openedFailureStore, replayFailure } from './openFailure';
import type { TestRun } from './testRunStore';
import { useTestRun } from './useTestRun';

const ICONS = { passed: Check, failed: X, running: Hourglass, waiting: Circle } as const;

interface TabProps {
  /** Collapses the editor on a phone, where it covers the cluster. */
  readonly onShowCluster: () => void;
}

interface FailureProps extends TabProps {
  readonly failure: TestFailure;
  readonly run: TestRun;
}

function FailureDetails({ failure, run, onShowCluster }: FailureProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { isOutdated } = useTestRun();
  useSessionTick();
  const { opened } = useStore(openedFailureStore);
  const isOpen = opened?.failure === failure && opened.revision === app.session.revision;
  const { cause, event, atMs, actual } = failure;
  const showCluster = (): void => {
    onShowCluster();
    // On a phone, the pressed button is now hidden. The summary leads back to it.
    if (isSmallPage()) document.querySelector<HTMLElement>('.assignment-bar__summary')?.focus();
  };
  const renderButton = (label: string, open: () => Promise<boolean>): ReactNode => (
    <Button
      variant="outlined"
      onPress={() => void open().then((hasOpened) => hasOpened && showCluster())}
    >
      {label}
    </Button>
  );
  return (
    <div className="tests__failure" data-open={isOpen}>
      <dl>
        <dt>{t('assignment.expected')}</dt>
        <dd>
          <Markdown text={failure.expected} />
        </dd>
        <dt>{t('assignment.actual')}</dt>
        <dd>
          <TextWithCode text={failure.actual} /> {failure.shrinking}
        </dd>
        {cause !== undefined && cause.conclusions.length > 0 && (
          <>
            <dt>{t('violation.cause')}</dt>
            <dd>
              <Conclusions cause={cause} />
            </dd>
          </>
        )}
      </dl>
      {failure.scenario !== null && (
        <div className="assignment__row">
          {renderButton(t('assignment.showRun'), () => openFailure(app, failure, run))}
          {isOutdated && renderButton(t('assignment.replay'), () => replayFailure(app, failure))}
        </div>
      )}
      {isOpen && cause !== undefined && (
        <div className="violation">
          <h3>{t('assignment.steps')}</h3>
          <ProgramSteps
            cause={cause}
            violation={{
              event: event ?? 0,
              atMs: atMs ?? 0,
              explanation: actual.replace(/\.$/, ''),
            }}
          />
        </div>
      )}
    </div>
  );
}

interface RowProps extends TabProps {
  readonly test: AssignmentTest;
  readonly run: TestRun | null;
  readonly index: number;
}

function TestRow({ test, run, index, onShowCluster }: RowProps): ReactNode {
  const { t } = useTranslation();
  const result = run?.results[index] ?? 'waiting';
  const status = typeof result === 'string' ? result : result.passed ? 'passed' : 'failed';
  const Icon = ICONS[status];
  return (
    <li data-status={status}>
      <p className="tests__heading">
        <span className="tests__status">
          <Icon size={16} aria-hidden /> {t(`assignment.status.${status}`)}
        </span>{' '}
        <span>
          <b>{test.name}</b> <span className="tests__about">{test.about}</span>
          {status === 'running' && 'search' in test && (
            <progress aria-label={test.name} value={run?.progress[index] ?? 0} />
          )}
        </span>
      </p>
      {typeof result !== 'string' && result.passed && result.explored !== undefined && (
        <p className="tests__about">{result.explored}</p>
      )}
      {typeof result !== 'string' &&
        result.notes?.map((note) => (
          <p key={note} className="tests__about">
            <TextWithCode text={note} />
          </p>
        ))}
      {run !== null && typeof result !== 'string' && !result.passed && (
        <FailureDetails failure={result} run={run} onShowCluster={onShowCluster} />
      )}
    </li>
  );
}

export function TestsTab({ onShowCluster }: TabProps): ReactNode {
  const { t } = useTranslation();
  const { choice } = useStore(assignmentStore);
  const { run, isOutdated, summary } = useTestRun();
  const list = useRef<HTMLOListElement>(null);
  const isFinished = run?.isRunning === false;
  const { opened } = useStore(openedFailureStore);
  // Scrolls to the open failure, or else to the first failure.
  useEffect(() => {
    const find = (selector: string) => list.current?.querySelector(selector);
    const target = find('li:has([data-open="true"])') ?? find('[data-status="failed"]');
    const panel = target?.closest('.editor__tab');
    if (!target || !panel || (!isFinished && opened === null)) return;
    panel.scrollTop += target.getBoundingClientRect().top - panel.getBoundingClientRect().top;
  }, [isFinished, opened]);
  if (choice === null) return <p className="editor__hint">{t('assignment.noTests')}</p>;
  return (
    <div className="assignment">
      {/* The count changes too often to be announced. The bar shows it. */}
      <p className="visually-hidden" role="status">
        {isFinished && !isOutdated && summary}
      </p>
      {isOutdated && <p className="editor__warning">{t('assignment.outdated')}</p>}
      {run !== null && run.error !== null && (
        <p className="assignment__problems">{t('assignment.error', { why: run.error })}</p>
      )}
      <ol ref={list} className="tests" aria-label={t('editor.tab.tests')}>
        {choice.assignment.tests.map((test, index) => (
          <TestRow key={index} {...{ test, run, index, onShowCluster }} />
        ))}
      </ol>
    </div>
  );
}
