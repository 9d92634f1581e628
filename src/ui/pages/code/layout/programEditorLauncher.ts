/** Entry points of the program editor, which loads on first use and is never prefetched. */
import { pageStore } from '../../../state/stores/globalUiStore';
import { notifyLoadFailed } from '../../../state/stores/noticeStore';
import type { App } from '../../../state/context/appContext';
import { getShownApp } from '../../../state/context/currentMode';

export const loadProgramEditor = () => import('./CodePage');

/** Shows source text, a program file or an assignment file in the editor, without running it. */
export function openInProgramEditor(app: App, program: File | string): void {
  loadProgramEditor()
    .then(async ({ openInEditor }) => {
      // Source text comes from a program that the user declined to run, whose error page must give way.
      const isCovered = typeof program === 'string' || pageStore.getState().loadError !== null;
      if (isCovered || getShownApp(app).mode.getState().kind !== 'program')
        await app.modes.navigate({ kind: 'code' });
      else pageStore.setState({ dialog: null });
      return openInEditor(program);
    })
    .catch(notifyLoadFailed);
}
