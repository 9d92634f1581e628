/**
 * The read-only view of a lesson in presentation mode: title, text, question and options, and the
 * correct answer once the presenter reveals it.
 */
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { LessonQuestion, SceneDryRun } from '../../../../lessons';
import { computeCorrectResponse } from '../../../../lessons';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { describeAnswer } from '../../../../lessons/questions/describeAnswer';
import { needsGivens } from '../control/sceneDisplayRules';
import { SceneGivens } from './SceneGivens';
import { getSectionTitleAt } from '../control/lessonSections';
import { LessonText } from './LessonText';
import { getOptionLetter } from '../../../../lessons/answerOptionLetters';
import { useFitFontSize } from './useFitFontSize';
import { useLayoutFlag } from '../../../lib/useLayoutFlag';
import './presentedLesson.css';

/** A summary with more characters than this does not fit beside the cluster view on a small projector. */
const MAX_SIDE_SUMMARY_LENGTH = 500;

interface Props {
  readonly activeLesson: ActiveLesson;
}

export function PresentedLesson({ activeLesson }: Props): ReactNode {
  const { t } = useTranslation();
  const { loaded, at, phase, revealed } = activeLesson;
  const { scenes, title, end = '' } = loaded.lesson;
  const scene = scenes[at];
  const text = useFitFontSize(`${at} ${phase} ${revealed}`);
  const part = getSectionTitleAt(scenes, at);
  const isWide = scene === undefined && end.length > MAX_SIDE_SUMMARY_LENGTH;
  useLayoutFlag('wide-summary', isWide);
  return (
    <section className="room" data-wide={isWide} aria-labelledby="room-title">
      <p className="room__place">
        <span dir="auto">{part === '' ? title : part}</span>
        {scene !== undefined && <span>{t('lesson.place', { at: at + 1, of: scenes.length })}</span>}
      </p>
      <div className="room__text" ref={text}>
        <h2 dir="auto" id="room-title">
          {scene?.title ?? t('lesson.end')}
        </h2>
        {scene === undefined ? (
          <LessonSummary activeLesson={activeLesson} />
        ) : (
          <SceneText activeLesson={activeLesson} />
        )}
      </div>
    </section>
  );
}

function LessonSummary({ activeLesson }: Props): ReactNode {
  const { t } = useTranslation();
  const { title, end = t('lesson.endSaid', { title }) } = activeLesson.loaded.lesson;
  const lines = end.split('\n').filter((one) => one.trim());
  return (
    <div className="room__summary">
      {lines.map((one, index) => (
        <p dir="auto" key={index}>
          <LessonText noGlossary text={one} />
        </p>
      ))}
    </div>
  );
}

function SceneText({ activeLesson }: Props): ReactNode {
  const { t } = useTranslation();
  const { phase, run, revealed, solved } = activeLesson;
  if (phase === 'failed') return <p role="alert">{t('lesson.failed')}</p>;
  if (run === null || phase === 'opens') return null;
  const { say, ask, task } = run.scene.scene;
  return (
    <>
      {/* Hide the lesson text once the answer is revealed, because the audience has read it and the answer needs the space. */}
      {say !== undefined && !revealed && (
        <p dir="auto">
          <LessonText noGlossary text={run.fill(say)} />
        </p>
      )}
      {ask !== undefined && <PresentedQuestion run={run} ask={ask} revealed={revealed} />}
      {needsGivens(activeLesson) && !revealed && (
        <SceneGivens scene={run.scene} hasFigure={false} />
      )}
      {task !== undefined && (
        <>
          <p dir="auto" className="room__ask">
            <LessonText noGlossary text={run.fill(task.text)} />
          </p>
          <div role="status">
            {phase === 'seen' && (
              <p className="room__right">
                <Check aria-hidden />
                <span dir="auto">
                  {solved === null ? t('lesson.done') : <LessonText noGlossary text={solved} />}
                </span>
              </p>
            )}
          </div>
        </>
      )}
    </>
  );
}

interface PresentedQuestionProps {
  readonly run: SceneDryRun;
  readonly ask: LessonQuestion;
  readonly revealed: boolean;
}

/**
 * Shows the question. The correct answer and its explanation appear only when `revealed` is set.
 */
function PresentedQuestion({
  run,
  ask: { text, options },
  revealed,
}: PresentedQuestionProps): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  useSessionTick();
  const isChanged = session.commands.some(({ origin }) => origin === 'hand');
  const correct = useMemo(() => (revealed ? computeCorrectResponse(run) : null), [run, revealed]);
  const correctIndex = correct?.type === 'choice' ? correct.value : -1;
  const answer = correct && describeAnswer(run, correct, true);
  return (
    <>
      <p dir="auto" className="room__ask" id="room-ask">
        <LessonText noGlossary text={run.fill(text)} />
      </p>
      {options !== undefined && (
        <ol className="room__options" aria-labelledby="room-ask">
          {options.map((option, index) => (
            <li key={index} data-right={revealed ? index === correctIndex : undefined}>
              <span className="room__letter" aria-hidden>
                {index === correctIndex ? <Check /> : getOptionLetter(index)}
              </span>
              <span dir="auto">
                {index === correctIndex && (
                  <span className="visually-hidden" dir="ltr">
                    {t('lesson.right')}{' '}
                  </span>
                )}
                <LessonText noGlossary text={run.fill(option.text)} />
              </span>
            </li>
          ))}
        </ol>
      )}
      <div role="status">
        {answer !== null && options === undefined && (
          <p className="room__right">
            <Check aria-hidden />
            <span dir="auto">
              {t('lesson.correctAnswer')} {answer.text}
            </span>
          </p>
        )}
        {answer !== null && answer.because !== '' && (
          <p dir="auto">
            <LessonText noGlossary text={answer.because} />
          </p>
        )}
        {answer !== null && answer.steps.length > 0 && (
          <p dir="auto" className="room__details">
            {answer.steps.join(' ')}
          </p>
        )}
        {answer !== null && isChanged && <p>{t('lesson.changed')}</p>}
      </div>
    </>
  );
}
