/** Takes the answers of a mixed test, which can change until the student asks for the results. */
import type { QuestionResponse } from '../../../../lessons';
import { computeCorrectResponse, isCorrectResponse } from '../../../../lessons';
import type { App } from '../../../state/context/appContext';
import { getLessonStore } from '../../../state/stores/lessonStore';
import { saveResult } from './saveProgress';

/** Null withdraws the answer. */
export function setTestAnswer(app: App, response: QuestionResponse | null): void {
  const store = getLessonStore(app);
  const { active } = store.getState();
  if (!active?.run) return;
  const { at, run } = active;
  const { [at]: _tried, ...tried } = active.tried;
  const { [at]: _response, ...responses } = active.responses;
  if (response === null) return store.setState({ active: { ...active, tried, responses } });
  const correct = computeCorrectResponse(run);
  const isCorrect = correct !== null && isCorrectResponse(response, correct, run.scene.scene.ask);
  store.setState({
    active: {
      ...active,
      tried: { ...tried, [at]: isCorrect },
      responses: { ...responses, [at]: response },
    },
  });
}

export function finishTest(app: App): void {
  const { active } = getLessonStore(app).getState();
  if (!active?.instance?.review) return;
  // A test can ask a question twice, with other numbers. It stays missed unless both answers are correct.
  const answers = Object.entries(active.tried).toSorted(([, a], [, b]) => Number(b) - Number(a));
  for (const [at] of answers) saveResult(active, Number(at));
  const { review } = active.instance;
  const plan = { ...review.plan, stage: 'results' } as const;
  const instance = { ...active.instance, review: { ...review, plan } };
  getLessonStore(app).setState({ active: { ...active, instance } });
}
