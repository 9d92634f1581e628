/** Runs too long for a link come back from this device, each under its own address; and what is told of files. */
import i18next from 'i18next';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { texts } from '../../../narration/texts';
import type { LinkContent } from '../../../scenario/types';
import { noticeStore } from '../stores/noticeStore';
import { openedTexts } from '../../../i18n/en/opened';
import { noticeTexts } from '../../../i18n/en/notices';
import { addPageTexts, startWords } from '../../../i18n/words';
import { keepRun, loadKept } from './keptRuns';
import type * as Codec from './linkCodec';

/** A storage with room for so many characters. */
const stored = new Map<string, string>();
let room = Infinity;
const localStorage = {
  getItem: (name: string) => stored.get(name) ?? null,
  setItem: (name: string, text: string) => {
    if (text.length > room) throw new Error('full');
    stored.set(name, text);
  },
};

let codec: typeof Codec;
beforeAll(async () => {
  startWords(noticeTexts, texts);
  codec = await import('./linkCodec');
  // Another test may have begun the words anew after this module was loaded.
  addPageTexts(openedTexts);
  vi.stubGlobal('window', { localStorage });
});
afterAll(() => void vi.unstubAllGlobals());
beforeEach(() => {
  stored.clear();
  room = Infinity;
  noticeStore.setState({ notices: [] });
});

/** A run with so many commands at odd times, which nothing can pack well. */
function runOf(count: number, seed = '7'): LinkContent {
  const commands = Array.from({ length: count }, (_, at) => ({
    atMs: ((at * 7919) % 9973) + at / 1000,
    do: 'heal' as const,
  }));
  const scenario = { v: 2 as const, algorithm: 'raft', nodes: 3, seed, commands };
  return { scenario, made: { engine: 1, algorithm: 1 } };
}
const LONG = runOf(3000);

describe('a run that is too long for a link', () => {
  it('is kept, and comes back from its address', async () => {
    const address = codec.addressFor(LONG, '#s=another');
    expect(address).toMatch(/^#kept=[0-9a-z]+$/);
    expect(noticeStore.getState().notices).toMatchObject([{ key: 'opened.kept' }]);
    const loaded = await codec.loadLink(address);
    expect(loaded).toMatchObject({ ok: true, value: { scenario: LONG.scenario } });
  });

  it('keeps its address while it is changed; another run has another', async () => {
    const address = codec.addressFor(LONG, '');
    noticeStore.setState({ notices: [] });
    const longer = runOf(3001);
    expect(codec.addressFor(longer, address)).toBe(address);
    expect(noticeStore.getState().notices).toEqual([]);
    const other = codec.addressFor(runOf(3000, '8'), '');
    expect(other).not.toBe(address);
    expect(await loadKept(address)).toMatchObject({ value: { scenario: longer.scenario } });
    expect(await loadKept(other)).toMatchObject({ value: { scenario: { seed: '8' } } });
    expect(codec.addressFor(runOf(1), address)).toMatch(/^#s=/);
  });

  it('makes room for itself by what was kept first', async () => {
    const first = keepRun(LONG, '').fragment;
    room = 2.5 * (stored.get('conclave.kept') ?? '').length;
    const [second, third] = [keepRun(LONG, '').fragment, keepRun(LONG, '').fragment];
    expect(await loadKept(first)).toMatchObject({
      ok: false,
      problems: [{ problem: expect.stringContaining('it is not stored on this device') as string }],
    });
    for (const kept of [second, third]) expect(await loadKept(kept)).toMatchObject({ ok: true });
  });

  it('leaves room for what else the browser keeps', async () => {
    const long = runOf(9000);
    const all = Array.from({ length: 11 }, () => keepRun(long, '').fragment);
    expect((stored.get('conclave.kept') ?? '').length).toBeLessThan(600_000);
    expect(await loadKept(all[0] ?? '')).toMatchObject({ ok: false });
    expect(await loadKept(all.at(-1) ?? '')).toMatchObject({ ok: true });
  });

  it('has an address that names no other run where the browser keeps nothing, and says so', async () => {
    room = 0;
    const address = codec.addressFor(LONG, '#s=another');
    expect(address).toMatch(/^#kept=/);
    expect(noticeStore.getState().notices).toMatchObject([{ key: 'opened.notKept' }]);
    expect(await codec.loadLink(address)).toMatchObject({ ok: false });
  });
});

it('what a file leaves unclear is told on the page, a few in full', async () => {
  const keys = Object.fromEntries(['one', 'two', 'three', 'four', 'five'].map((key) => [key, 1]));
  const file = { v: 2, algorithm: 'raft', nodes: 3, ...keys };
  const loaded = await codec.loadText(JSON.stringify(file));
  if (!loaded.ok) throw new Error(loaded.problems[0]?.problem);
  codec.tellOpened({} as never, loaded.value, loaded.notes);
  const [notice, ...others] = noticeStore.getState().notices;
  expect(others).toEqual([]);
  const said = i18next.t(notice!.key, notice!.values);
  expect(said).toMatch(/^one: Unknown key "one"\. .*three: .* There are 2 more warnings\.$/);
  expect(said).not.toContain('four');
});
