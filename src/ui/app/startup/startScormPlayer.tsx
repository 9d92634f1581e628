/**
 * Starts the page of a SCORM package, which has one activity and no way to the rest of the site.
 * It is the ordinary build with `isScormPackage` set. Its storage is in memory, and an
 * `ActivityPlayer` says what the LMS saves and what the score is.
 */
import { createRoot } from 'react-dom/client';
import { ScormBar } from '../scorm-player/ScormBar';
import { startScormSession } from '../scorm-player/scormSession';
import { bindShortcuts } from './bindShortcuts';
import { pageActionList } from '../../state/actions/pageActions';
import type { App } from '../../state/context/appContext';
import type { DialogId } from '../../state/stores/globalUiStore';
import { pageStore } from '../../state/stores/globalUiStore';
import { showNotice } from '../../state/stores/noticeStore';
import { MainPage } from '../layout/MainPage';
import { createUnavailableModes } from '../../state/context/unavailableModes';

/** The other actions of the group `page` lead away from the activity. */
const PAGE_ACTIONS = new Set(['undo', 'redo', 'steps', 'done', 'glossary', 'escape']);
const DIALOGS: readonly DialogId[] = ['submit', 'glossary', 'legend', 'rules', 'solution'];

/** The inspector has a few links to features whose code the package lacks. */
const refuse = (): void =>
  showNotice({ key: 'scorm.notIncluded', values: {}, tone: 'info', way: null });

export const SCORM_MODES = createUnavailableModes(refuse);

function refuseOtherDialogs(): void {
  pageStore.subscribe(({ dialog }) => {
    if (dialog === null || DIALOGS.includes(dialog)) return;
    pageStore.setState({ dialog: null });
    refuse();
  });
}

export async function startScormPlayer(app: App, root: HTMLElement): Promise<void> {
  refuseOtherDialogs();
  // Submit must be able to say that the connection is lost.
  const preloads = [import('../layout/DialogHost'), import('../scorm-player/SubmitDialog')];
  const problem = await Promise.all([startScormSession(app.router), ...preloads]).then(
    () => null,
    ({ message }: Error) => message,
  );
  if (problem !== null)
    return createRoot(root).render(
      <p className="trouble" role="alert">
        {problem}
      </p>,
    );
  bindShortcuts(
    app,
    pageActionList.filter(({ id, group }) => group !== 'page' || PAGE_ACTIONS.has(id)),
  );
  return createRoot(root).render(<MainPage router={app.router} topBar={<ScormBar />} />);
}
