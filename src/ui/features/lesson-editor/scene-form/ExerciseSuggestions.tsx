/**
 * Suggests questions and tasks for a lesson scene, generated from its simulated run. Each
 * suggestion can be added with one click.
 */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AnswerSpecSuggestion } from '../../../../lessons';
import { Button } from '../../../components/Button';
import { BLANK_OPTIONS } from './ChoiceOptionsForm';
import type { DraftSceneChange } from '../drafts/draftEdits';
import { draftStore } from '../drafts/draftStoreInstance';
import { prepareExercise } from '../drafts/stepEdits';
import type { SuggestedQuestion, TranslateFn } from '../drafts/suggestExercises';
import { getNewLeaderCondition, suggestQuestions, suggestTasks } from '../drafts/suggestExercises';
import type { ScenePreviewResult } from './useScenePreview';
import { isPreviewReady } from './useScenePreview';

/** Number of questions shown before the list is expanded. */
const INITIAL_QUESTION_COUNT = 3;

const hidePlaceholders = (text: string): string => text.replaceAll(/\{\{(.*?)\}\}/g, 'the $1');

interface Props {
  readonly scene: string;
  readonly preview: ScenePreviewResult | null;
  readonly specs: readonly AnswerSpecSuggestion[];
  /** Lists the questions with a computed answer first, because they suit homework and variants. */
  readonly prefersComputed: boolean;
}

export function ExerciseSuggestions({ scene, preview, specs, prefersComputed }: Props): ReactNode {
  const { t } = useTranslation();
  const [showAll, setShowAll] = useState(false);
  const suggestions = useMemo(() => {
    if (!isPreviewReady(preview)) return null;
    const translate: TranslateFn = (key, values = {}) => t(key, values);
    return {
      questions: suggestQuestions(preview, translate),
      tasks: suggestTasks(preview, translate),
      goal: getNewLeaderCondition(preview),
    };
  }, [preview, t]);
  if (suggestions === null) return null;
  const computed = specs.map(({ id, spec, text }): SuggestedQuestion => ({
    id: `computed ${id}`,
    ask: { text, answer: spec },
  }));
  const all = prefersComputed
    ? [...computed, ...suggestions.questions]
    : [...suggestions.questions, ...computed];
  const questions = showAll ? all : all.slice(0, INITIAL_QUESTION_COUNT);
  const tasks = showAll ? suggestions.tasks : suggestions.tasks.slice(0, prefersComputed ? 0 : 1);
  const add = (change: DraftSceneChange): void =>
    void prepareExercise(draftStore.store.getState().draft, scene, change).then(draftStore.change);
  return (
    <>
      <div className="stack writing__ready" role="group" aria-labelledby={`${scene}-ask`}>
        <p className="note" id={`${scene}-ask`}>
          {t(prefersComputed ? 'writing.chooseQuestion' : 'writing.ask')}
        </p>
        {questions.map(({ id, ask, until }) => (
          <Button key={id} variant="outlined" onPress={() => add({ ask, ...(until && { until }) })}>
            {hidePlaceholders(ask.text)}
          </Button>
        ))}
        {(showAll || prefersComputed) && (
          <Button
            variant="outlined"
            onPress={() => add({ ask: { text: '', options: BLANK_OPTIONS } })}
          >
            {t('writing.own')}
          </Button>
        )}
      </div>
      <div className="stack writing__ready" role="group" aria-labelledby={`${scene}-task`}>
        <p className="note" id={`${scene}-task`}>
          {t('writing.task')}
        </p>
        {tasks.map(({ id, task }) => (
          <Button key={id} variant="outlined" onPress={() => add({ task, until: undefined })}>
            {task.text}
          </Button>
        ))}
        {(showAll || prefersComputed) && (
          <Button
            variant="outlined"
            onPress={() => add({ task: { text: '', goal: suggestions.goal }, until: undefined })}
          >
            {t('writing.ownTask')}
          </Button>
        )}
        {!showAll && (
          <Button expanded={false} onPress={() => setShowAll(true)}>
            {t('writing.more')}
          </Button>
        )}
      </div>
    </>
  );
}
