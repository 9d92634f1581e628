/** Tests how shortcuts are formatted and bound, and when they are ignored. */
import { describe, expect, it } from 'vitest';
import { pageActs, shownKeys } from './pageActs';
import type { Pressed } from '../../lib/keys';
import { bindings, keysRest, shortcutOf } from '../../lib/keys';

const press = (key: string, ...around: string[]): Pressed => ({
  key,
  defaultPrevented: false,
  isComposing: false,
  within: (selector) => around.some((element) => selector.split(', ').includes(element)),
});
const fakeEvent = () => {
  const event = { prevented: 0, preventDefault: () => void (event.prevented += 1) };
  return event as typeof event & KeyboardEvent;
};

describe("page shortcuts", () => {
  it("are unique", () => {
    const keys = pageActs.flatMap((act) => [...act.keys, ...(act.aliases ?? [])]);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it("are formatted for display and for screen readers", () => {
    expect(shortcutOf({ keys: ['n'] })).toEqual({ shown: 'N', also: '', aria: 'N' });
    expect(shortcutOf({ keys: ['Digit0'], aliases: ['Numpad0'] })).toMatchObject({ aria: '0' });
    expect(shortcutOf({ keys: ['-'] })).toMatchObject({ shown: '−', aria: '-' });
    expect(shortcutOf({ keys: ['+'] })).toMatchObject({ shown: '+', aria: '+' });
    expect(shortcutOf({ keys: ['Shift+ArrowLeft', 'PageUp'] })).toEqual({
      shown: 'Shift ←',
      also: 'Page Up',
      aria: 'Shift+ArrowLeft PageUp',
    });
    expect(shortcutOf({ keys: ['Shift+u', '$mod+Shift+z'] })).toEqual({
      shown: 'Shift U',
      also: 'Ctrl Shift Z',
      aria: 'Shift+U Control+Shift+Z',
    });
    expect(shownKeys({ byKeys: ['knife', 'cut'] })).toBe('K Enter');
  });
});

describe("shortcuts are ignored", () => {
  it('in fields, lists, menus and sliders', () => {
    for (const place of [
      'textarea',
      'select:not([data-chosen])',
      '[role=slider]',
      '[role=menu]',
      '[role=listbox]',
    ]) {
      expect(keysRest(press('c', place))).toBe(true);
      expect(keysRest(press('ArrowLeft', place))).toBe(true);
    }
  });

  it('for Space and Enter on a button, but letters still work there', () => {
    expect(keysRest(press(' ', 'button'))).toBe(true);
    expect(keysRest(press('Enter', 'button'))).toBe(true);
    expect(keysRest(press('c', 'button'))).toBe(false);
    expect(keysRest(press('ArrowRight', 'button'))).toBe(false);
  });

  it("for events that an element has already handled", () => {
    expect(keysRest({ ...press('ArrowLeft'), defaultPrevented: true })).toBe(true);
    expect(keysRest(press('ArrowLeft'))).toBe(false);
  });

  it('in dialogs', () => {
    expect(keysRest(press('c', '[role=dialog]'))).toBe(true);
    expect(keysRest(press('Escape', '[role=dialog]'))).toBe(true);
    expect(keysRest(press('Escape', 'button'))).toBe(false);
  });
});

describe('bindings', () => {
  it("run the action and prevent the browser default", () => {
    let crashed = 0;
    const map = bindings(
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

  it("ignore single keys when they are disabled, but not Ctrl+Z", () => {
    const done: string[] = [];
    const map = bindings(
      pageActs,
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
