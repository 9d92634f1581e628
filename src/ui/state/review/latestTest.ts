/** The latest mixed test that has an answer. Its answers reach the scores only with its results. */
import i18next from 'i18next';
import * as z from 'zod/mini';
import type { Choose } from '../../lib/backupRule';
import { createStoredStore } from '../../lib/storedStore';
import type { FirstAnswerCorrectness, SceneResponses } from '../stores/lessonProgress';
import { isCount, isSceneResponses } from '../stores/lessonProgress';
import type { ReviewPlan } from '../stores/lessonStore';
import { questions } from './questionResults';

export interface SavedReview {
  readonly plan: ReviewPlan;
  readonly at: number;
  readonly tried: FirstAnswerCorrectness;
  readonly responses: SceneResponses;
}

/** False if an update has removed one of the questions. */
export const hasAllQuestions = ({ keys }: ReviewPlan): boolean =>
  keys.length > 0 && keys.every((key) => questions.some((one) => one.key === key));

const schema = z.object({
  plan: z
    .object({ stage: z.enum(['test', 'results']), seed: z.string(), keys: z.array(z.string()) })
    .check(z.refine(hasAllQuestions)),
  at: z.custom<number>(isCount),
  tried: z.record(z.string(), z.boolean()),
  responses: z.custom<SceneResponses>(isSceneResponses),
});

const describeTest = ({ plan, responses }: SavedReview): string =>
  i18next.t(`restore.test.${plan.stage}`, {
    answered: Object.keys(responses).length,
    all: plan.keys.length,
  });

/** Only one test is stored, so the user chooses between two different ones. */
function combineTests(own: SavedReview, offered: SavedReview, choose: Choose): SavedReview {
  if (own.plan.seed !== offered.plan.seed) {
    const side = choose({
      label: i18next.t('restore.test.label'),
      own: describeTest(own),
      offered: describeTest(offered),
      suggested: getUnfinishedTest(offered) && !getUnfinishedTest(own) ? 'offered' : 'own',
    });
    return { own, offered }[side];
  }
  return (
    [own, offered].find(({ plan }) => plan.stage === 'results') ?? {
      ...own,
      at: Math.max(own.at, offered.at),
      tried: { ...offered.tried, ...own.tried },
      responses: { ...offered.responses, ...own.responses },
    }
  );
}

export const latestTestStore = createStoredStore<SavedReview | null>({
  key: 'test',
  lifetime: 'browser',
  initial: null,
  parse: (stored) => schema.parse(stored),
  backup: {
    kind: 'progress',
    combine: (own, offered, choose) => ({
      value: own && offered ? combineTests(own, offered, choose) : (own ?? offered),
    }),
  },
});

export const getUnfinishedTest = (test: SavedReview | null): SavedReview | null =>
  test?.plan.stage === 'test' ? test : null;

/** Keeps another tab's results, and its answers to all but the question at `changedAt`. */
export function saveTest(test: SavedReview, changedAt = -1): void {
  const { plan, tried, responses } = test;
  const latest = latestTestStore.read();
  if (plan.stage === 'missed') return;
  if (latest?.plan.seed !== plan.seed) {
    const isUnderWay = plan.stage === 'test' && Object.keys(responses).length > 0;
    if (isUnderWay) latestTestStore.save(test);
  } else if (plan.stage === 'results') latestTestStore.save(test);
  else if (latest.plan.stage === 'test') {
    const { [changedAt]: _tried, ...otherTried } = latest.tried;
    const { [changedAt]: _response, ...otherResponses } = latest.responses;
    latestTestStore.save({
      ...test,
      tried: { ...tried, ...otherTried },
      responses: { ...responses, ...otherResponses },
    });
  }
}
