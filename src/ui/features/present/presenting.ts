/** Entry points for presentation mode and the presenter's notes, which load on first use. */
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

export function present(stores: Stores): void {
  void loaded(({ togglePresent }) => togglePresent(stores));
}

export function notes(app: App): void {
  void loaded(({ openNotes }) => openNotes(app));
}

/** Resumes a presentation that was interrupted by a page reload. */
export async function presentAgain(app: App): Promise<void> {
  if (recallPresenting() !== null) await loaded((part) => part.presentAgain(app));
}
