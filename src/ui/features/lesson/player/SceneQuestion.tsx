/**
 * A scene's question. Shows the options or an answer field and, after the scene has played, the correct answer with
 * its explanation. A wrong answer also gets an explanation and a link to the relevant scene.
 */
import { Check, ListOrdered, Play, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { AnswerOption, QuestionResponse } from '../../../../lessons';
import { computeCorrectResponse, isCorrectResponse } from '../../../../lessons';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import {
  answerQuestion,
  findMiss,
  playPastQuestion,
  setAnswerRevealed,
} from '../control/sceneAnswers';
import { goToLessonScene } from '../control/lessonController';
import { seekToAnswer } from '../../../state/actions/exerciseActions';
import { pageStore } from '../../../state/stores/globalUiStore';
import { AnswerField } from './AnswerField';
import type { DescribedAnswer } from '../../../../lessons/questions/describeAnswer';
import { describeAnswer, describeMethod } from '../../../../lessons/questions/describeAnswer';
import type { QuestionProps as Props } from './SceneBody';
import { isPractice, isSheetShown, usesExerciseSheet } from '../control/sceneDisplayRules';
import { PlaySceneButton, scrollLessonTo } from './PlaySceneButton';
import { LessonText } from './LessonText';
import { getOptionLetter, listOptionKeys } from '../../../../lessons/answerOptionLetters';
import { AnswerVerdict } from './AnswerVerdict';
import { useQuestionFit } from './useQuestionFit';
import { useKeptState } from '../../../lib/useKeptState';
import { getLessonStore } from '../../../state/stores/lessonStore';

export function LessonSceneQuestion({ activeLesson, run, ask }: Props): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { phase, response, revealed } = activeLesson;
  const miss = findMiss(activeLesson);
  const isOpen = phase === 'stands' && response === null;
  const isChecked = response !== null && usesExerciseSheet(activeLesson);
  const clue = miss && describeMethod(run);
  const { until, scene } = run;
  const fit = useQuestionFit(activeLesson);
  // Such a scene formally ends long after its last event.
  const isWholeExercise = scene.scenario.timing === 'textbook' && scene.scene.until === undefined;
  return (
    <>
      <p dir="auto" className="lesson__ask" id="lesson-ask">
        <LessonText text={run.fill((fit === 'brief' && ask.shortText) || ask.text)} />
      </p>
      {isOpen && ask.options === undefined && (
        <AnswerForm activeLesson={activeLesson} run={run} ask={ask} />
      )}
      {isOpen && ask.options !== undefined && (
        <Options run={run} options={ask.options} miss={miss} fit={fit} />
      )}
      {isOpen && ask.options !== undefined && !miss && !isSheetShown(activeLesson) && (
        <p className="note">{t('lesson.choose')}</p>
      )}
      {phase === 'plays' && response !== null && !isChecked && (
        <p dir="auto" className="lesson__chosen">
          {t('lesson.yourAnswer')} <LessonText text={describeAnswer(run, response).text} />
        </p>
      )}
      <div role="status">
        {isOpen && miss && (
          <div className="lesson__miss">
            <p className="strong">{t('lesson.tryAgain')}</p>
            <p dir="auto">
              {t('lesson.firstAnswer')}{' '}
              <LessonText noGlossary text={describeAnswer(run, miss).text} />
            </p>
            {clue && (
              <p dir="auto">
                {t('lesson.hint')}: <LessonText text={clue} />
              </p>
            )}
            <Button variant="link" onPress={() => void answerQuestion(app, miss)}>
              {t('lesson.giveUp')}
            </Button>
          </div>
        )}
        {phase === 'plays' && !isChecked && <p>{t('lesson.answerFollows')}</p>}
        {(isChecked || (phase === 'seen' && revealed)) && (
          <Feedback activeLesson={activeLesson} run={run} ask={ask} />
        )}
      </div>
      {isChecked && phase !== 'plays' && (
        <ExerciseFollowUps activeLesson={activeLesson} run={run} />
      )}
      {phase === 'plays' && <PlaySceneButton label={t('lesson.goOn')} />}
      {phase === 'plays' && until !== null && (
        <Button
          onPress={() => (isWholeExercise ? seekToAnswer(app) : app.controls.seekUs(until.us))}
        >
          {t('lesson.jumpToResult')}
        </Button>
      )}
      {phase === 'seen' && !revealed && (
        <Button variant="primary" onPress={() => setAnswerRevealed(app, true)}>
          {t('lesson.reveal')}
        </Button>
      )}
    </>
  );
}

/** After an exercise is checked, offers its run and its worked solution. */
function ExerciseFollowUps({ activeLesson, run }: Pick<Props, 'activeLesson' | 'run'>): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const watch = (): void => {
    if (activeLesson.phase === 'stands') void playPastQuestion(app);
    else app.controls.replay();
  };
  if (run.scene.scene.textOnly) return null;
  return (
    <div className="row lesson__follow-ups">
      {run.scene.scenario.timing === 'textbook' && (
        <Button
          variant="outlined"
          icon={ListOrdered}
          onPress={() => pageStore.setState({ dialog: 'solution' })}
        >
          {t('lesson.solution')}
        </Button>
      )}
      <Button variant="outlined" icon={Play} onPress={watch}>
        {t('lesson.watch')}
      </Button>
    </div>
  );
}

const keepComparisonsTogether = (text: string): string =>
  text.replace(/ ([<>]) /g, '\u00A0$1\u00A0');

const ANSWER_FORM_ID = 'lesson-answer';

/** Submits the answer form, from inside or outside it. */
export function CheckAnswerButton(): ReactNode {
  const { t } = useTranslation();
  return (
    <Button submits form={ANSWER_FORM_ID} variant="primary">
      {t('lesson.check')}
    </Button>
  );
}

const draftAnswers = new WeakMap<object, QuestionResponse | null>();

function AnswerForm({ activeLesson, run, ask }: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const [value, setValue] = useKeptState(draftAnswers, run, findMiss(activeLesson) ?? null);
  const [isMissing, setMissing] = useState(false);
  return (
    <form
      id={ANSWER_FORM_ID}
      className="answer-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (value !== null) return void answerQuestion(app, value);
        const form = event.currentTarget;
        flushSync(() => setMissing(true));
        scrollLessonTo(form);
      }}
    >
      <AnswerField run={run} ask={ask} value={value} onChange={setValue} />
      {!isSheetShown(activeLesson) && <CheckAnswerButton />}
      {isMissing && value === null && (
        <p role="alert" className="answer-field__problem">
          {t('lesson.answerFirst')}
        </p>
      )}
    </form>
  );
}

function Options({
  run,
  options,
  miss,
  fit,
}: Pick<Props, 'run'> & {
  readonly options: readonly AnswerOption[];
  readonly miss: QuestionResponse | undefined;
  readonly fit: ReturnType<typeof useQuestionFit>;
}): ReactNode {
  const app = useApp();
  const texts = options.map(({ text, shortText }) =>
    run.fill((fit === 'brief' && shortText) || text),
  );
  const isCompact =
    fit === 'columns' || (texts.length > 4 && texts.every(({ length }) => length <= 12));
  return (
    <ol
      className="lesson__options"
      data-compact={isCompact}
      aria-labelledby="lesson-ask"
      aria-describedby="lesson-say"
    >
      {texts.map((text, index) => (
        <li key={index}>
          <button
            dir="auto"
            type="button"
            className="lesson__option"
            data-option={miss?.value === index ? undefined : true}
            disabled={miss?.value === index}
            aria-keyshortcuts={listOptionKeys(texts, index).join(' ')}
            onClick={() => void answerQuestion(app, { type: 'choice', value: index })}
          >
            <span className="lesson__letter" aria-hidden>
              {getOptionLetter(index)}
            </span>
            <span>
              <LessonText noGlossary text={text} />
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}

function Feedback({ activeLesson, run, ask }: Props): ReactNode {
  const { at, response, tried } = activeLesson;
  const rightKey = isPractice(activeLesson) && !tried[at] ? 'lesson.rightAgain' : 'lesson.right';
  const { t } = useTranslation();
  const { session } = useApp();
  useSessionTick();
  const correct = useMemo(() => computeCorrectResponse(run), [run]);
  const isRight =
    response !== null && correct !== null && isCorrectResponse(response, correct, ask);
  const isChanged = session.commands.some(({ origin }) => origin === 'hand');
  return (
    <>
      {response !== null && (
        <AnswerVerdict isCorrect={isRight}>{t(isRight ? rightKey : 'lesson.wrong')}</AnswerVerdict>
      )}
      {!isRight && response !== null && (
        <Explanation answer={describeAnswer(run, response)} at={at} />
      )}
      {correct !== null && (
        <Explanation answer={describeAnswer(run, correct, true)} at={at} isCorrect />
      )}
      {isChanged && <p className="note">{t('lesson.changed')}</p>}
    </>
  );
}

interface ExplanationProps {
  readonly answer: DescribedAnswer;
  readonly at: number;
  readonly isCorrect?: boolean;
}

/** Explains why an answer is right or wrong, with a link to the scene that covers it. */
function Explanation({ answer, at, isCorrect = false }: ExplanationProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { text, because, steps, see } = answer;
  const scenes = getLessonStore(app).getState().active?.loaded.lesson.scenes ?? [];
  const explainingScene = see === undefined ? -1 : scenes.findIndex(({ title }) => title === see);
  const Icon = isCorrect ? Check : X;
  return (
    <div className="lesson__because" data-correct={isCorrect}>
      <p dir="auto" className="lesson__because-title">
        <Icon size={18} strokeWidth={3} aria-hidden />
        <span>
          {t(isCorrect ? 'lesson.correctAnswer' : 'lesson.yourAnswer')}{' '}
          <LessonText noGlossary text={text} />
        </span>
      </p>
      {because !== '' && (
        <p dir="auto">
          <LessonText text={because} />
        </p>
      )}
      {steps.length > 0 && (
        <ul className="lesson__steps">
          {steps.map((step) => (
            <li dir="auto" key={step}>
              {keepComparisonsTogether(step)}
            </li>
          ))}
        </ul>
      )}
      {explainingScene >= 0 && explainingScene !== at && (
        <Button variant="link" onPress={() => goToLessonScene(app, explainingScene, at)}>
          {t('lesson.see', { title: see })}
        </Button>
      )}
    </div>
  );
}
