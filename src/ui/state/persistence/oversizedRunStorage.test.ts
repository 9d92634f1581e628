/**
 * Tests storing runs that are too large for a share link, and the warnings shown for opened files.
 */
import i18next from 'i18next';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { narrationTexts } from '../../../narration/narrationTexts';
import type { ShareLinkContent } from '../../../scenario/types';
import { noticeStore } from '../stores/noticeStore';
import { linkNoticeTexts } from '../../../i18n/en/shareLinkNotices';
import { noticeTexts } from '../../../i18n/en/notices';
import { registerUiTranslations, initTranslations } from '../../../i18n/initTranslations';
import { storeOversizedRun, loadStoredRun } from './oversizedRunStorage';
import type * as Codec from './runLinkAndFileCodec';

/** A fake `localStorage` that holds at most `capacity` characters per item. */
const stored = new Map<string, string>();
let capacity = Infinity;
const localStorage = {
  getItem: (name: string) => stored.get(name) ?? null,
  setItem: (name: string, text: string) => {
    if (text.length > capacity) throw new Error('full');
    stored.set(name, text);
  },
};

let codec: typeof Codec;
beforeAll(async () => {
  initTranslations(noticeTexts, narrationTexts);
  codec = await import('./runLinkAndFileCodec');
  // Another test may have reinitialized i18next after this module was loaded.
  registerUiTranslations(linkNoticeTexts);
  vi.stubGlobal('window', { localStorage });
});
afterAll(() => void vi.unstubAllGlobals());
beforeEach(() => {
  stored.clear();
  capacity = Infinity;
  noticeStore.setState({ notices: [] });
});

/** Creates a run with `count` commands at irregular times, so that it compresses poorly. */
function createRun(count: number, seed = '7'): ShareLinkContent {
  const commands = Array.from({ length: count }, (_, at) => ({
    atMs: ((at * 7919) % 9973) + at / 1000,
    do: 'heal' as const,
  }));
  const scenario = { v: 2 as const, algorithm: 'raft', nodes: 3, seed, commands };
  return { scenario, made: { engine: 1, algorithm: 1 } };
}
const LONG = createRun(3000);

describe('a run that is too large for a share link', () => {
  it('is stored and can be loaded from its URL', async () => {
    const address = codec.getUrlFragmentForRun(LONG, '#s=another');
    expect(address).toMatch(/^#kept=[0-9a-z]+$/);
    expect(noticeStore.getState().notices).toMatchObject([{ key: 'opened.kept' }]);
    const loaded = await codec.loadRunFromLink(address);
    expect(loaded).toMatchObject({ ok: true, value: { scenario: LONG.scenario } });
  });

  it('keeps its URL when edited, and a different run gets a new URL', async () => {
    const address = codec.getUrlFragmentForRun(LONG, '');
    noticeStore.setState({ notices: [] });
    const longer = createRun(3001);
    expect(codec.getUrlFragmentForRun(longer, address)).toBe(address);
    expect(noticeStore.getState().notices).toEqual([]);
    const other = codec.getUrlFragmentForRun(createRun(3000, '8'), '');
    expect(other).not.toBe(address);
    expect(await loadStoredRun(address)).toMatchObject({ value: { scenario: longer.scenario } });
    expect(await loadStoredRun(other)).toMatchObject({ value: { scenario: { seed: '8' } } });
    expect(codec.getUrlFragmentForRun(createRun(1), address)).toMatch(/^#s=/);
  });

  it('evicts the oldest stored run when storage is full', async () => {
    const first = storeOversizedRun(LONG, '').fragment;
    capacity = 2.5 * (stored.get('conclave.kept') ?? '').length;
    const [second, third] = [
      storeOversizedRun(LONG, '').fragment,
      storeOversizedRun(LONG, '').fragment,
    ];
    expect(await loadStoredRun(first)).toMatchObject({
      ok: false,
      problems: [{ problem: expect.stringContaining('it is not stored on this device') as string }],
    });
    for (const kept of [second, third])
      expect(await loadStoredRun(kept)).toMatchObject({ ok: true });
  });

  it('stays within the storage budget', async () => {
    const long = createRun(9000);
    const all = Array.from({ length: 11 }, () => storeOversizedRun(long, '').fragment);
    expect((stored.get('conclave.kept') ?? '').length).toBeLessThan(600_000);
    expect(await loadStoredRun(all[0] ?? '')).toMatchObject({ ok: false });
    expect(await loadStoredRun(all.at(-1) ?? '')).toMatchObject({ ok: true });
  });

  it('gets a URL that opens no other run, and a warning, if storage is unavailable', async () => {
    capacity = 0;
    const address = codec.getUrlFragmentForRun(LONG, '#s=another');
    expect(address).toMatch(/^#kept=/);
    expect(noticeStore.getState().notices).toMatchObject([{ key: 'opened.notKept' }]);
    expect(await codec.loadRunFromLink(address)).toMatchObject({ ok: false });
  });
});

it('shows the first three warnings for a file and counts the rest', async () => {
  const keys = Object.fromEntries(['one', 'two', 'three', 'four', 'five'].map((key) => [key, 1]));
  const file = { v: 2, algorithm: 'raft', nodes: 3, ...keys };
  const loaded = await codec.loadRunFromText(JSON.stringify(file));
  if (!loaded.ok) throw new Error(loaded.problems[0]?.problem);
  codec.showRunOpenedNotices({} as never, loaded.value, loaded.notes);
  const [notice, ...others] = noticeStore.getState().notices;
  expect(others).toEqual([]);
  const message = i18next.t(notice!.key, notice!.values);
  expect(message).toMatch(/^one: Unknown key "one"\. .*three: .* There are 2 more warnings\.$/);
  expect(message).not.toContain('four');
});
