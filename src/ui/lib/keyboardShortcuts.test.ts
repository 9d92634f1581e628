/** Shortcuts are labeled with the keys of the user's platform. */
import { afterEach, expect, it, vi } from 'vitest';
import { formatShortcut, localizeKeyNames } from './keyboardShortcuts';

afterEach(() => vi.unstubAllGlobals());

it.each([
  ['MacIntel', '⌘', 'Meta', 'Option'],
  ['iPad', '⌘', 'Meta', 'Option'],
  ['Win32', 'Ctrl', 'Control', 'Alt'],
])('names the modifier keys of %s', (platform, shown, aria, alt) => {
  vi.stubGlobal('window', { navigator: { platform } });
  expect(formatShortcut({ keys: ['$mod+j', '$mod+Shift+j'] })).toEqual({
    shown: `${shown} J`,
    alternative: `${shown} Shift J`,
    aria: `${aria}+J ${aria}+Shift+J`,
  });
  expect(localizeKeyNames('Ctrl+F, Ctrl+Space, Alt-drag, Alternative')).toBe(
    `${shown}+F, Ctrl+Space, ${alt}-drag, Alternative`,
  );
});
