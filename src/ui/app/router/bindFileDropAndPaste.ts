/** Listens for dropped files and pasted links. The code that opens them loads on first use. */
import type { App } from '../../state/context/appContext';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import { getShownApp } from '../../state/context/currentMode';

export const loadFileOpener = () => import('./openScenarioOrLessonFile');

/**
 * Opens files dropped anywhere on the page, and share links found in text pasted outside a field.
 * Dragged text is left to the browser.
 */
export function bindFileDropAndPaste(app: App): void {
  window.addEventListener('paste', (event) => {
    // The code editor is in a shadow root.
    const [target] = event.composedPath();
    const isField =
      target instanceof Element && target.closest('input, textarea, [contenteditable]') !== null;
    const text = event.clipboardData?.getData('text') ?? '';
    if (!isField && !event.defaultPrevented)
      loadFileOpener()
        .then(({ openLinkInText }) => openLinkInText(app, text))
        .catch(notifyLoadFailed);
  });
  const hasFile = ({ dataTransfer }: DragEvent): boolean =>
    dataTransfer?.types.includes('Files') === true;
  window.addEventListener('dragover', (event) => {
    if (hasFile(event)) event.preventDefault();
  });
  window.addEventListener('drop', (event) => {
    if (!hasFile(event)) return;
    event.preventDefault();
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    const shown = getShownApp(app);
    // Playback would delay the import.
    if (shown.stores.player.getState().playing) shown.controls.pause();
    void loadFileOpener().then(
      ({ openScenarioOrLessonFile }) => openScenarioOrLessonFile(shown, file),
      notifyLoadFailed,
    );
  });
}
