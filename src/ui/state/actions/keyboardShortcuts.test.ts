/** Tests how shortcuts are formatted and bound, and when they are ignored. */
import { describe, expect, it } from 'vitest';
import { pageActionList, formatActionKey } from './pageActions';
import type { KeyPress } from '../../lib/keyboardShortcuts';
import {
  createKeyBindingMap,
  shouldIgnoreShortcut,
  formatShortcut,
} from '../../lib/keyboardShortcuts';

const press = (key: string, ...ancestors: string[]): KeyPress => ({
  key,
  defaultPrevented: false,
  isComposing: false,
  isFocusWithin: (selector) => ancestors.some((element) => selector.split(', ').includes(element)),
});
const fakeEvent = () => {
  const event = { prevented: 0, preventDefault: () => void (event.prevented += 1) };
  return event as typeof event & KeyboardEvent;
};

describe('page shortcuts', () => {
  it('are unique', () => {
    const keys = pageActionList.flatMap((act) => [...act.keys, ...(act.aliases ?? [])]);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it('are formatted for display and for screen readers', () => {
    expect(formatShortcut({ keys: ['n'] })).toEqual({ shown: 'N', alternative: '', aria: 'N' });
    expect(formatShortcut({ keys: ['Digit0'], aliases: ['Numpad0'] })).toMatchObject({ aria: '0' });
    expect(formatShortcut({ keys: ['-'] })).toMatchObject({ shown: '−', aria: '-' });
    expect(formatShortcut({ keys: ['+'] })).toMatchObject({ shown: '+', aria: '+' });
    expect(formatShortcut({ keys: ['Shift+ArrowLeft', 'PageUp'] })).toEqual({
      shown: 'Shift ←',
      alternative: 'Page Up',
      aria: 'Shift+ArrowLeft PageUp',
    });
    expect(formatShortcut({ keys: ['Shift+u', '$mod+Shift+z'] })).toEqual({
      shown: 'Shift U',
      alternative: 'Ctrl Shift Z',
      aria: 'Shift+U Control+Shift+Z',
    });
    expect(formatActionKey({ pageAction: 'partition' })).toBe('K');
  });
});

describe('shortcuts are ignored', () => {
  it('in fields, lists, menus and sliders', () => {
    for (const selector of [
      'textarea',
      'select:not([data-chosen])',
      '[role=slider]',
      '[role=menu]',
      '[role=listbox]:not([data-keeps-shortcuts])',
    ]) {
      expect(shouldIgnoreShortcut(press('c', selector))).toBe(true);
      expect(shouldIgnoreShortcut(press('ArrowLeft', selector))).toBe(true);
    }
  });

  it('for Space and Enter on a button, but letters still work there', () => {
    expect(shouldIgnoreShortcut(press(' ', 'button'))).toBe(true);
    expect(shouldIgnoreShortcut(press('Enter', 'button'))).toBe(true);
    expect(shouldIgnoreShortcut(press('c', 'button'))).toBe(false);
    expect(shouldIgnoreShortcut(press('ArrowRight', 'button'))).toBe(false);
  });

  it('for events that an element has already handled', () => {
    expect(shouldIgnoreShortcut({ ...press('ArrowLeft'), defaultPrevented: true })).toBe(true);
    expect(shouldIgnoreShortcut(press('ArrowLeft'))).toBe(false);
  });

  it('in dialogs', () => {
    expect(shouldIgnoreShortcut(press('c', '[role=dialog]'))).toBe(true);
    expect(shouldIgnoreShortcut(press('Escape', '[role=dialog]'))).toBe(true);
    expect(shouldIgnoreShortcut(press('Escape', 'button'))).toBe(false);
  });
});

describe('bindings', () => {
  it('run the action and prevent the browser default', () => {
    let crashed = 0;
    const map = createKeyBindingMap(
      [{ keys: ['c'] }],
      () => void (crashed += 1),
      () => false,
      () => true,
    );
    const event = fakeEvent();
    map['c']!(event);
    expect([crashed, event.prevented]).toEqual([1, 1]);
    expect(map['h']).toBeUndefined();
  });

  it('ignore single keys when they are disabled, but not Ctrl+Z', () => {
    const done: string[] = [];
    const map = createKeyBindingMap(
      pageActionList,
      ({ id }) => void done.push(id),
      () => false,
      () => false,
    );
    map['c']!(fakeEvent());
    map['u']!(fakeEvent());
    map['$mod+z']!(fakeEvent());
    map['Space']!(fakeEvent());
    expect(done).toEqual(['undo', 'toggle']);
  });
});
