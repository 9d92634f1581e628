/** Edits a scene's question: its text, the type of its answer, and its points. Shows the correct answer. */
import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import type {
  AnswerSpec,
  AnswerSpecSuggestion,
  ComputedQuestion,
  LessonQuestion,
  QuestionType,
  SceneDryRun,
} from '../../../../lessons';
import { computeAnswer, computeCorrectResponse, getQuestionType } from '../../../../lessons';
import { MAX_GOAL_METRIC_BOUND } from '../../../../lessons/limits';
import { Button } from '../../../components/Button';
import { Select } from '../../../components/forms/Select';
import { NumberField } from '../../../components/forms/TextField';
import { BLANK_OPTIONS, ChoiceOptionsForm } from './ChoiceOptionsForm';
import { changeQuestion, removeExercise } from './exerciseActions';
import { useApp } from '../../../state/context/appContext';
import { updateDraftScene } from '../drafts/draftStoreInstance';
import { isQuestionComplete } from '../drafts/lessonDraft';
import { LessonTextField } from './LessonTextField';
import { PlaceholderPreview } from './PlaceholderPreview';
import { PointsField } from './PointsField';
import { formatCorrectAnswer } from '../drafts/previewInstance';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady } from './useScenePreview';
import { useEditorTexts } from './useEditorTexts';

const QUESTION_TYPES: readonly QuestionType[] = ['choice', 'number', 'node', 'nodes'];

interface Props {
  readonly scene: string;
  readonly ask: LessonQuestion;
  readonly specs: readonly AnswerSpecSuggestion[];
  /** The run that the scene's conditions refer to. */
  readonly preview: ScenePreviewResult | null;
  readonly varies: boolean;
  /** The previewed student's instance, if the scene varies. */
  readonly instance: SceneDryRun | null;
}

export function QuestionForm(props: Props): ReactNode {
  const { scene, ask, specs, preview, instance } = props;
  const app = useApp();
  const { t } = useEditorTexts();
  /** The ready-made text for an answer that was chosen while the author's own text was kept. */
  const [suggestedText, setSuggestedText] = useState<string | null>(null);
  const type = getQuestionType(ask);
  const kept = { text: ask.text, ...(ask.points !== undefined && { points: ask.points }) };
  const chooseSpec = ({ spec, text }: AnswerSpecSuggestion): void => {
    const isOwnText = ask.text.trim() !== '' && !specs.some((one) => one.text === ask.text);
    const because = ask.answer && ask.because;
    setSuggestedText(isOwnText ? text : null);
    void changeQuestion(scene, {
      ...kept,
      ...(!isOwnText && { text }),
      answer: spec,
      ...(because && { because }),
    });
  };
  const chooseType = (next: QuestionType): void => {
    const first = specs.find(({ spec }) => spec.type === next);
    if (first !== undefined) return chooseSpec(first);
    setSuggestedText(null);
    updateDraftScene(scene, { ask: { ...kept, options: BLANK_OPTIONS } });
  };
  const types = QUESTION_TYPES.filter(
    (one) => one === 'choice' || one === type || specs.some(({ spec }) => spec.type === one),
  );
  return (
    <section className="stack indented" data-exercise>
      <LessonTextField
        label={t('writing.question')}
        value={ask.text}
        onType={(text) => updateDraftScene(scene, { ask: { ...ask, text } }, 'ask')}
      />
      <PlaceholderPreview text={ask.text} preview={preview} instance={instance} />
      {suggestedText !== null && suggestedText !== ask.text && (
        <Button
          className="writing__wrapping"
          onPress={() => updateDraftScene(scene, { ask: { ...ask, text: suggestedText } })}
        >
          {t('writing.useText', { text: suggestedText })}
        </Button>
      )}
      <Select
        label={t('writing.answerType')}
        value={type}
        options={types.map((id) => ({ value: id, label: t(`writing.type.${id}`) }))}
        onChange={chooseType}
      />
      {ask.answer === undefined ? (
        <ChoiceOptionsForm scene={scene} ask={ask} preview={preview} />
      ) : (
        <ComputedAnswerForm {...props} ask={ask} onChooseSpec={chooseSpec} />
      )}
      {!isQuestionComplete(ask) && <p className="note">{t('writing.incomplete')}</p>}
      <div className="row writing__most">
        <PointsField scene={scene} kind="ask" points={ask.points} />
        <Button icon={Trash2} onPress={() => void removeExercise(app, scene, 'ask')}>
          {t('writing.removeQuestion')}
        </Button>
      </div>
    </section>
  );
}

const formatSpecName = (spec: AnswerSpec): string =>
  [
    spec.of,
    spec.type !== 'node' && spec.messageType,
    spec.type === 'nodes' && spec.candidate,
    spec.type === 'number' && spec.follower,
  ]
    .filter(Boolean)
    .join(': ');

interface ComputedProps extends Props {
  readonly ask: ComputedQuestion;
  readonly onChooseSpec: (suggestion: AnswerSpecSuggestion) => void;
}

function ComputedAnswerForm({
  scene,
  ask,
  specs,
  preview,
  varies,
  instance,
  onChooseSpec,
}: ComputedProps): ReactNode {
  const { t } = useEditorTexts();
  const { answer, because = '' } = ask;
  const correct = useMemo(() => {
    if (varies) return instance === null ? undefined : computeCorrectResponse(instance);
    if (!isPreviewReady(preview)) return undefined;
    const { scenario, run, from, until } = preview;
    if (!answer.wholeRun) return until && computeAnswer(run, answer, from, until);
    const whole = { title: '', scenario, ask: { text: '', answer } };
    return computeCorrectResponse({ scene: whole, scenario, algorithm: run.algorithm });
  }, [varies, instance, preview, answer]);
  const options = specs
    .filter(({ spec }) => spec.type === answer.type)
    .map((one) => ({ ...one, value: formatSpecName(one.spec) }));
  const id = formatSpecName(answer);
  // A lesson file can ask for something that is not among the suggestions.
  const unlisted = options.some((one) => one.value === id) ? [] : [{ value: id, label: id }];
  return (
    <>
      <Select
        label={t('writing.computed')}
        value={id}
        options={[...unlisted, ...options]}
        onChange={(next) => {
          const chosen = options.find((one) => one.value === next);
          if (chosen !== undefined) onChooseSpec(chosen);
        }}
      />
      {correct !== undefined && (
        <p className={correct === null ? 'error-text' : 'writing__correct'}>
          {t(varies ? 'writing.correctInInstance' : 'writing.correct', {
            answer: formatCorrectAnswer(correct, ask),
          })}
        </p>
      )}
      {answer.type === 'number' && (
        <NumberField
          label={t('writing.tolerance')}
          value={answer.tolerance ?? 0}
          min={0}
          max={MAX_GOAL_METRIC_BOUND}
          allowsFractions
          onChange={(tolerance) =>
            updateDraftScene(scene, { ask: { ...ask, answer: { ...answer, tolerance } } }, 'ask')
          }
        />
      )}
      <LessonTextField
        label={t('writing.because')}
        value={because}
        onType={(text) => updateDraftScene(scene, { ask: { ...ask, because: text } }, 'ask')}
      />
      <PlaceholderPreview text={because} preview={preview} instance={instance} />
    </>
  );
}
