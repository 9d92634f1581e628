/**
 * What the audience sees below a presented exercise: the question, then the messages so far, and at last
 * the answer. It replaces the leader bar, which would give the winner away.
 */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { formatOutcome } from '../../../session/exercises/describeAnswer';
import { summarizeLog } from '../../../session/exercises/describeLogAnswer';
import { asksAboutLog } from '../../../session/exercises/logTopic';
import { exerciseAnswerTexts } from '../../../i18n/en/exerciseAnswer';
import { formatNumber } from '../../../i18n/formatNumber';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { findDefinition } from '../../../scenario/exercise/definitions';
import { getExerciseProgress } from '../../../session/exercises/exerciseAnswer';
import { formatDuration } from '../../../session/exercises/exerciseTime';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { describeQuestion } from '../inspector/overview/describeQuestion';
import { isAtQuestion, isPlainExercise } from './exerciseRounds';
import { useLayoutFlag } from '../../lib/useLayoutFlag';
import { TruthNote } from '../notices/TruthNote';

registerUiTranslations(exerciseAnswerTexts);

function Question(): ReactNode {
  const { scenario, algorithm } = useApp().session;
  const question = useMemo(
    () => describeQuestion(scenario, algorithm, { isBrief: true }),
    [scenario, algorithm],
  );
  useLayoutFlag('exercise-question');
  return (
    <p dir="auto" className="exercise-board__question">
      {question}
    </p>
  );
}

function Counts(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const progress = getExerciseProgress(session);
  if (progress === null) return null;
  const { answer, counts, time } = progress;
  const variant = findDefinition(session.scenario)?.namesake?.name;
  const format = (value: number): string => formatNumber(value, 3, i18n.language);
  const { isOnlyAboutLog } = counts;
  const log = asksAboutLog(session) ? answer?.log : undefined;
  return (
    <div className="exercise-board__counts" data-final={answer !== null}>
      <p>
        {answer !== null && <b>{formatOutcome(answer)}</b>}
        {!isOnlyAboutLog && (
          <b>
            {t(answer === null ? 'present.messagesSoFar' : 'present.messages', {
              count: counts.total,
            })}
          </b>
        )}
        {answer !== null && !isOnlyAboutLog && (
          <b>{formatDuration(session.scenario, format(time))}</b>
        )}
      </p>
      <p>
        {variant !== undefined && <span>{variant}:</span>}
        {(isOnlyAboutLog && answer === null ? counts.otherMessages : counts.messages).map(
          ({ type, count }) => (
            <span key={type}>
              {format(count)} {type}
            </span>
          ),
        )}
      </p>
      {log && (
        <>
          <p>
            {summarizeLog(session, log).map((text) => (
              <b key={text}>{text}</b>
            ))}
          </p>
          <p className="exercise-board__rules">
            {counts.conventions
              .filter(({ isAboutLog }) => isAboutLog)
              .map(({ id, label, valueLabel }) => (
                <span key={id}>
                  {label}: {valueLabel}
                </span>
              ))}
          </p>
        </>
      )}
    </div>
  );
}

export function ExerciseBoard(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useSessionTick();
  const isShown = isPlainExercise(app);
  useLayoutFlag('exercise-board', isShown);
  if (!isShown) return null;
  return (
    <section className="exercise-board" aria-label={t('exerciseAnswer.question')}>
      <TruthNote />
      {isAtQuestion(app.session) ? <Question /> : <Counts />}
    </section>
  );
}
