/**
 * Keyboard shortcuts for the embedded view, limited to playback. Keys that the focused element
 * handles are ignored.
 */
import { passSpaceToPageAfterClick } from '../../lib/spaceAfterClick';
import type { RunControls } from '../../state/player/runControls';

type PlaybackAction = keyof Pick<
  RunControls,
  'toggle' | 'storyForward' | 'storyBack' | 'skipForward' | 'skipBack' | 'toStart' | 'toEnd'
>;

const KEYS: { readonly [key: string]: PlaybackAction } = {
  ' ': 'toggle',
  ArrowRight: 'storyForward',
  ArrowLeft: 'storyBack',
  'Shift+ArrowRight': 'skipForward',
  'Shift+ArrowLeft': 'skipBack',
  PageDown: 'storyForward',
  PageUp: 'storyBack',
  Home: 'toStart',
  End: 'toEnd',
};

export function bindEmbedShortcuts(controls: RunControls): void {
  passSpaceToPageAfterClick();
  window.addEventListener('keydown', (event) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    const action = KEYS[event.shiftKey ? `Shift+${event.key}` : event.key];
    const isButton = event.target instanceof Element && event.target.closest('button, a') !== null;
    if (action === undefined || (event.key === ' ' && isButton)) return;
    event.preventDefault();
    controls[action]();
  });
}
