/** Opens what the page's URL names: a lesson, an assignment, a run, or else the default run. */
import { launchLessonFromUrl } from '../features/lesson/lessonLauncher';
import { findAssignmentId, isLessonUrl } from '../lib/pageUrl';
import type { App } from '../state/context/appContext';
import { linkedAssignmentStore } from '../state/programs/assignmentLink';

export const namesNothing = (location: Location): boolean =>
  location.hash.length <= 1 && !isLessonUrl(location);

/** `savedFragment` is a later version of the run in the URL, which was saved before a reload. */
export async function openFromUrl(app: App, savedFragment: string | null = null): Promise<void> {
  const { location } = window;
  const { runAccess, mode } = app;
  const assignmentId = findAssignmentId(location);
  if (isLessonUrl(location)) await launchLessonFromUrl(app);
  else if (assignmentId !== null) {
    await runAccess.openStart('keep');
    if (findAssignmentId(location) !== assignmentId) return;
    mode.send({ type: 'openEditor' });
    linkedAssignmentStore.setState({ id: assignmentId });
    mode.onLeave(() => linkedAssignmentStore.setState({ id: null }));
  } else if (namesNothing(location)) await runAccess.openStart('keep');
  else if (savedFragment === null) await runAccess.openLink(location.hash, 'keep');
  else await runAccess.openLink(savedFragment, 'again');
}
