/** The entry points of Quiz me, which loads on first use. */
import { createLazyComponent } from '../../components/createLazyComponent';
import type { App } from '../../state/context/appContext';
import { notifyLoadFailed } from '../../state/stores/noticeStore';

export const loadQuiz = () => import('./QuizPanel');
export const LazyQuizPanel = createLazyComponent(async () => (await loadQuiz()).QuizPanel);

export function launchQuiz(app: App): void {
  void loadQuiz().then(({ toggleQuiz }) => toggleQuiz(app), notifyLoadFailed);
}
