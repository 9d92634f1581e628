/** Opens the built-in lesson on the What if? switches. The lessons load on first use. */
import type { App } from '../../state/context/appContext';
import { showNotice } from '../../state/stores/noticeStore';
import { launchLesson } from '../lesson/lessonLauncher';

const LESSON_ID = 'course/7-why-every-rule-matters';

export async function openWhatIfLesson(app: App): Promise<void> {
  const catalog = await import('../../../lessons')
    .then(({ loadLessonCatalog }) => loadLessonCatalog())
    .catch(() => null);
  const lesson = catalog?.find(({ id }) => id === LESSON_ID);
  if (lesson !== undefined) launchLesson(app, lesson);
  else showNotice({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
}
