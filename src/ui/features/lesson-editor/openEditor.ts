/** Opens the lesson editor, which loads on first use. */
import { notify } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { leaveSheet } from '../../state/actions/leaveSheet';

export const loadWriting = () => import('./WritingDock');

/** Toggles the lesson editor (`turn`), or adds the run on the stage to the draft (`add`). */
export function write(app: App, how: 'turn' | 'add'): void {
  if (pageStore.getState().dialog !== null) leaveSheet();
  loadWriting()
    .then(({ add, turnDesk }) => (how === 'add' ? add(app) : turnDesk(app)))
    .catch(() => notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null }));
}
