/** The panel in which a lesson is written comes and goes. */
import { finishInvitation } from '../../state/stores/guideStore';
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import { leave } from '../lesson/conductor';
import type { Standing } from '../../state/stores/lessonStore';
import { isWritten } from '../../state/stores/lessonStore';
import { draftOf } from './draft';
import { desk, deskLesson } from './ourDesk';

/** Opens the lesson that is written, or closes it. One that is played makes room for it. */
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

/** Whoever leaves a lesson in order to write may want to write on that one. */
function offerCopy({ id, loaded }: Standing): void {
  if (id === deskLesson()) return;
  const { title } = loaded.lesson;
  const way = { key: 'writing.copyIt', go: () => desk.begin(draftOf(loaded.lesson)) };
  notify({ key: 'writing.left', values: { title }, tone: 'info', way });
}
