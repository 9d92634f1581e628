/** Into present mode and out of it, and to the lecturer's notes; all of it loads on first use. */
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import { recallPresenting } from '../../lib/storage';
import type { Stores } from '../../state/stores/stores';

export const loadPresent = () => import('./Present');

type Part = Awaited<ReturnType<typeof loadPresent>>;

function loaded(use: (part: Part) => void | Promise<void>): Promise<void> {
  const sayFailed = (): void =>
    notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
  return loadPresent().then(use).catch(sayFailed);
}

/** Shows the cluster to a room, or no longer. */
export function present(stores: Stores): void {
  void loaded(({ togglePresent }) => togglePresent(stores));
}

/** Opens the lecturer's own window. */
export function notes(app: App): void {
  void loaded(({ openNotes }) => openNotes(app));
}

/** Goes on with what was presented before the page was loaded anew. */
export async function presentAgain(app: App): Promise<void> {
  if (recallPresenting() !== null) await loaded((part) => part.presentAgain(app));
}
