/** Tests which captions playback waits for, and for how long. */
import { describe, expect, it } from 'vitest';
import type { KeyEvent, KeyEventKind } from '../key-events/keyEvent';
import { createKeyEventDescription } from '../key-events/keyEvent';
import { getReadingTimeMs, shouldWaitForCaption } from './captionReadingTime';

function createKeyEvent(kind: KeyEventKind, event: number): KeyEvent {
  const description = createKeyEventDescription(kind, [], { key: kind });
  return { ...description, event, until: event + 1, us: event, node: null };
}

describe('reading time', () => {
  it('allows 150 words a minute, or 300 in silence', () => {
    expect(getReadingTimeMs('The network heals, and all links are up once again.')).toBe(4000);
    expect(getReadingTimeMs('All links are up again.', 'silent')).toBe(1000);
    expect(getReadingTimeMs('')).toBe(0);
  });

  it('is given once to a key event, and not to client requests', () => {
    const crash = createKeyEvent('crash', 1);
    expect(shouldWaitForCaption(crash, null)).toBe(true);
    expect(shouldWaitForCaption({ ...crash }, crash)).toBe(false);
    expect(shouldWaitForCaption(createKeyEvent('request', 2), crash)).toBe(false);
  });

  it('is given only to the first of several attempts in a row', () => {
    const attempt = createKeyEvent('attempt', 2);
    expect(shouldWaitForCaption(attempt, createKeyEvent('crash', 1))).toBe(true);
    expect(shouldWaitForCaption(createKeyEvent('attempt', 3), attempt)).toBe(false);
    expect(shouldWaitForCaption(createKeyEvent('accepted', 4), attempt)).toBe(true);
  });
});
