/** The entry points of Quiz me, which loads on first use. */
import { createLazyComponent } from '../../components/createLazyComponent';
import type { App } from '../../state/context/appContext';
import { notifyLoadFailed } from '../../state/stores/noticeStore';

/** Only the paths are bundled. */
const DECISION_FILES = Object.keys(import.meta.glob('../../../algorithms/*/decisions.ts'));

export const hasQuiz = (algorithm: string): boolean =>
  DECISION_FILES.some((path) => path.includes(`/${algorithm}/`));

export const loadQuiz = () => import('./QuizPanel');
export const LazyQuizPanel = createLazyComponent(async () => (await loadQuiz()).QuizPanel);

export function launchQuiz(app: App): void {
  void loadQuiz().then(({ toggleQuiz }) => toggleQuiz(app), notifyLoadFailed);
}
