/** Entry points for presentation mode and the presenter's notes, which load on first use. */
import { createLazyComponent } from '../../components/createLazyComponent';
import { pageStore } from '../../state/stores/globalUiStore';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import { openNotesWindow } from './notesWindow';
import { interruptedPresentationStore, isPresenting } from '../../state/stores/presentationStore';

export const loadPresentationMode = () => import('./PresentationToolbar');
export const LazyPresentationToolbar = createLazyComponent(
  async () => (await loadPresentationMode()).PresentationToolbar,
);

type PresentationModule = Awaited<ReturnType<typeof loadPresentationMode>>;

function withPresentationModule(
  callback: (module: PresentationModule) => void | Promise<void>,
): Promise<void> {
  return loadPresentationMode().then(callback).catch(notifyLoadFailed);
}

export function loadAndTogglePresentationMode(app: App): void {
  const present = isPresenting();
  // A panel that the user opens while the presentation loads must stay.
  if (!present) pageStore.setState({ dialog: null });
  void withPresentationModule(async ({ togglePresentationMode }) => {
    // The toolbar handles the clicker, so it must be there from the first frame.
    await LazyPresentationToolbar.preload();
    // Two requests to leave, such as Esc and a navigation, must not enter again.
    if (isPresenting() === present) togglePresentationMode(app);
  });
}

export function launchPresenterNotes(app: App): void {
  const { id, isBlocked } = openNotesWindow();
  void withPresentationModule((module) => module.connectPresenterNotes(app, id, isBlocked));
}

/** Resumes a presentation that was interrupted by a page reload. */
export async function restorePresentationIfSaved(app: App): Promise<void> {
  if (interruptedPresentationStore.read() !== null)
    await withPresentationModule((module) => module.restorePresentation(app));
}
