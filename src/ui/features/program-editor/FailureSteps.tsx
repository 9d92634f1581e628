/** Steps through the cause of a failed test. The steps come with the test's result, because most tests check more than the run's properties. */
import { ArrowLeft, ArrowRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TestFailure } from '../../../assignments/types';
import type { Explanation } from '../../../explanation/types';
import { Button } from '../../components/Button';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { ProgramSteps } from '../counterexample/ProgramSteps';
import { StateChanges } from './StateChanges';

interface Props {
  readonly failure: TestFailure;
  readonly cause: Explanation;
}

export function FailureSteps({ failure, cause }: Props): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  useSessionTick();
  const { steps } = cause;
  const { event, atMs, actual, programError } = failure;
  const violation = { event: event ?? 0, atMs: atMs ?? 0, explanation: actual.replace(/\.$/, '') };
  // A run ends before a handler that throws, so the playhead cannot tell that step from the one before.
  const [isBeforeError, setBeforeError] = useState(false);
  const isAtError = programError !== null && session.playhead.event >= violation.event;
  const current =
    isAtError && !isBeforeError
      ? steps.length - 1
      : steps.findLastIndex((step) => step.event < session.playhead.event);
  const move = (by: number) => ({
    disabledReason: steps[current + by] ? null : t('assignment.noStep'),
    onPress: () => {
      setBeforeError(current + by < steps.length - 1);
      controls.seekEvent(steps[current + by]!.event + 1);
    },
  });
  return (
    <div className="failure-steps">
      <p role="status">{steps[current]?.text}</p>
      {isAtError && !isBeforeError ? <p className="state-changes" /> : <StateChanges />}
      <details>
        <summary>{t('assignment.steps')}</summary>
        <div className="card run-pane__explanation" data-scrolls>
          <div className="violation">
            <ProgramSteps cause={cause} violation={violation} />
          </div>
        </div>
      </details>
      <div className="card failure-steps__controls">
        <Button variant="outlined" icon={ArrowLeft} {...move(-1)}>
          {t('assignment.back')}
        </Button>
        <b>{t('assignment.step', { number: current + 1, total: steps.length })}</b>
        <Button variant="outlined" label={t('assignment.next')} {...move(1)}>
          {t('assignment.next')}
          <ArrowRight size={18} aria-hidden />
        </Button>
      </div>
    </div>
  );
}
