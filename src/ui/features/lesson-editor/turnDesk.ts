/** Opens and closes the lesson editor panel. */
import { finishInvitation } from '../../state/stores/guideStore';
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import { leave } from '../lesson/conductor';
import type { Standing } from '../../state/stores/lessonStore';
import { isWritten } from '../../state/stores/lessonStore';
import { draftOf } from './draft';
import { desk, deskLesson } from './ourDesk';

/** Also closes the lesson being played, if any. */
export function turnDesk(app: App): void {
  const { lesson, view } = app.stores;
  const isOpen = isWritten(lesson.getState()) && view.getState().panel === null;
  finishInvitation('lesson');
  view.setState({ panel: null });
  const { standing } = lesson.getState();
  if (standing !== null) {
    leave(app);
    offerCopy(standing);
  }
  lesson.setState({ writing: !isOpen });
}

/** A user who opens the editor from a lesson may want to edit a copy of that lesson. */
function offerCopy({ id, loaded }: Standing): void {
  if (id === deskLesson()) return;
  const { title } = loaded.lesson;
  const way = { key: 'writing.copyIt', go: () => desk.begin(draftOf(loaded.lesson)) };
  notify({ key: 'writing.left', values: { title }, tone: 'info', way });
}
