/** Opens what the page's URL names: a page, a lesson, an assignment, a run, or else the default run. */
import { parseShortLink } from '../../scenario/shortLinks';
import { launchLessonFromUrl } from '../features/lesson/lessonLauncher';
import type { IndexView } from '../lib/pageUrl';
import {
  CODE_FRAGMENT,
  findAssignmentId,
  findIndexView,
  getIndexPage,
  isLessonUrl,
  readPageUrl,
} from '../lib/pageUrl';
import type { App } from '../state/context/appContext';
import { DEFAULT_SCENARIO } from '../state/persistence/defaultScenario';
import { linkedAssignmentStore } from '../state/programs/assignmentLink';
import { pageStore } from '../state/stores/globalUiStore';
import { clearModeNotices, notifyLoadFailed } from '../state/stores/noticeStore';
import { getComparison } from '../state/context/currentMode';

export const namesNothing = (location: Location | URL): boolean =>
  location.hash.length <= 1 && !isLessonUrl(location);

/** Leaves a lesson or Code, whichever is open. */
export function returnToSimulateRun({ mode }: App): void {
  mode.send({ type: mode.getState().kind === 'program' ? 'leaveCode' : 'closeLesson' });
}

function showIndex(app: App, index: IndexView): void {
  returnToSimulateRun(app);
  clearModeNotices();
  if (pageStore.getState().present) app.modes.togglePresentation(app.stores);
  (getComparison(app)?.combinedApp ?? app).controls.pause();
  if (getIndexPage(index) === 'learn') app.stores.lesson.setState({ resume: null });
  pageStore.setState({ index, dialog: null, loadError: null });
}

async function openCode(
  { mode, runAccess, controls }: App,
  assignmentId: string | null,
): Promise<void> {
  controls.pause();
  mode.send({ type: 'openEditor' });
  pageStore.setState({ dialog: null, loadError: null });
  if (assignmentId === null) return;
  // The editor would otherwise switch to the program of the open run.
  await runAccess.openScenario(DEFAULT_SCENARIO, 'firstLeader', {
    cause: 'revise',
    historyMode: 'keep',
  });
  if (findAssignmentId(window.location) !== assignmentId) return;
  linkedAssignmentStore.setState({ id: assignmentId });
  mode.onLeave(() => linkedAssignmentStore.setState({ id: null }));
}

async function openLibraryScenario(app: App, id: string): Promise<void> {
  const { href } = window.location;
  const library = await import('../state/catalog/openExampleScenario').catch(() => null);
  if (library === null) notifyLoadFailed();
  else if (href === window.location.href) await library.openExampleScenarioById(app, id);
}

/** `savedFragment` is a later version of the run in the URL, which was saved before a reload. */
export async function openFromUrl(app: App, savedFragment: string | null = null): Promise<void> {
  const location = readPageUrl();
  const { runAccess } = app;
  const [index, assignmentId] = [findIndexView(location), findAssignmentId(location)];
  const material = parseShortLink(location.hash);
  if (index !== null) showIndex(app, index);
  else if (isLessonUrl(location)) await launchLessonFromUrl(app);
  else if (assignmentId !== null || location.hash === CODE_FRAGMENT)
    await openCode(app, assignmentId);
  else if (namesNothing(location)) await runAccess.openStart('keep');
  else if (savedFragment !== null) await runAccess.openLink(savedFragment, 'again');
  else if (material?.kind === 'scenario') await openLibraryScenario(app, material.id);
  else await runAccess.openLink(location.hash, 'keep');
}
