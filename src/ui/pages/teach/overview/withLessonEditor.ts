/** Runs an action of the lesson editor, which loads on first use, and reports its failure. */
import { showNotice } from '../../../state/stores/noticeStore';
import { loadLessonEditor } from '../../../features/lesson-editor/panel/lazyLessonEditorLauncher';

export type LessonEditorModule = Awaited<ReturnType<typeof loadLessonEditor>>;

export function withLessonEditor(use: (editor: LessonEditorModule) => void | Promise<void>): void {
  loadLessonEditor()
    .then(use)
    .catch(({ message: why }: Error) =>
      showNotice({ key: 'teach.failed', values: { why }, tone: 'alert', way: null }),
    );
}
