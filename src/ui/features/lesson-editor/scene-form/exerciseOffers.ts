/** Collects the questions and tasks that fit the picture that the editor shows. */
import i18next from 'i18next';
import type { AnswerSpecSuggestion } from '../../../../lessons';
import { computeAnswer, listAnswerSpecs } from '../../../../lessons';
import type { Goal } from '../../../../scenario/types';
import { findSequel, getSequelRange } from '../drafts/askAfterStep';
import type { DraftScene, LessonDraft } from '../drafts/lessonDraft';
import type { LessonScenePreview } from '../drafts/simulateScenePreview';
import type { SuggestedQuestion, SuggestedTask, TranslateFn } from '../drafts/suggestExercises';
import {
  getNewLeaderCondition,
  isShownLeading,
  suggestQuestions,
  suggestTasks,
} from '../drafts/suggestExercises';

export interface ExerciseOffers {
  /** The scene that gets the exercise, or the step that it follows. */
  readonly key: string;
  readonly isAfterStep: boolean;
  readonly choices: readonly SuggestedQuestion[];
  readonly computed: readonly SuggestedQuestion[];
  readonly tasks: readonly SuggestedTask[];
  /** The goal with which a custom task starts. */
  readonly goal: Goal;
}

const translate: TranslateFn = (key, values = {}) => i18next.t(key, values);

/** A key counts only established leaders, so it would say "none" about a node that the lesson shows as elected. */
function deniesElection(
  { run, from, until }: LessonScenePreview,
  { spec }: AnswerSpecSuggestion,
): boolean {
  if (spec.type !== 'node' || until === null) return false;
  const isClaimed = run.facts.some(
    (one) =>
      one.fact === 'belief' &&
      one.leader === one.node &&
      one.event >= from.event &&
      one.event < until.event,
  );
  return isClaimed && computeAnswer(run, spec, from, until)?.value === null;
}

export const offerAtStart = (
  key: string,
  preview: LessonScenePreview,
  specs: readonly AnswerSpecSuggestion[],
): ExerciseOffers => ({
  key,
  isAfterStep: false,
  choices: suggestQuestions(preview, translate),
  computed: specs
    .filter((one) => !deniesElection(preview, one))
    .map(({ id, spec, text }) => ({
      id: `computed ${id}`,
      ask: { text, answer: spec },
    })),
  tasks: suggestTasks(preview, translate),
  goal: getNewLeaderCondition(preview),
});

/** Returns null if nothing follows the step. */
export async function offerAfterStep(
  draft: LessonDraft,
  step: DraftScene,
): Promise<ExerciseOffers | null> {
  const sequel = await findSequel(draft, step);
  if (sequel === null) return null;
  const { preview } = sequel;
  const { run, scenario, continued, from, until } = preview;
  const isOpen = ({ spec }: AnswerSpecSuggestion): boolean => {
    const answer = spec.type === 'node' && computeAnswer(run, spec, from, until);
    return !(
      answer &&
      answer.type === 'node' &&
      answer.value &&
      isShownLeading(preview, answer.value, until.event)
    );
  };
  const scene = getSequelRange(sequel);
  // Among held moves, a time cannot tell a student which of them count.
  const specs =
    until.us === from.us
      ? []
      : listAnswerSpecs({ scene, continued, scenario, algorithm: run.algorithm });
  return {
    ...offerAtStart(step.key, preview, specs.filter(isOpen)),
    isAfterStep: true,
  };
}
