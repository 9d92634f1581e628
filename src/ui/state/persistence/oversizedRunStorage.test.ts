/**
 * Tests storing runs that are too large for a share link, and the warnings shown for opened files.
 *
 * @module-tag full
 */
import i18next from 'i18next';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { narrationTexts } from '../../../narration/narrationTexts';
import type { ShareLinkContent } from '../../../scenario/types';
import { installFakeBrowser } from '../../lib/testing/fakeBrowser';
import { noticeStore } from '../stores/noticeStore';
import { linkNoticeTexts } from '../../../i18n/en/shareLinkNotices';
import { noticeTexts } from '../../../i18n/en/notices';
import { registerUiTranslations, initTranslations } from '../../../i18n/initTranslations';
import { storeOversizedRun, loadStoredRun } from './oversizedRunStorage';
import type * as Codec from './runLinkAndFileCodec';

const browser = installFakeBrowser();

let codec: typeof Codec;
beforeAll(async () => {
  initTranslations(noticeTexts, narrationTexts);
  codec = await import('./runLinkAndFileCodec');
  // Another test may have reinitialized i18next after this module was loaded.
  registerUiTranslations(linkNoticeTexts);
});
beforeEach(() => {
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

  it('keeps its URL after a reload, which may reorder the keys of its commands', () => {
    const id = storeOversizedRun(LONG, '').fragment.slice('#kept='.length);
    browser.local.setItem(
      'conclave.kept',
      browser.local.getItem('conclave.kept')!.replace(id, 'earlier'),
    );
    const commands = LONG.scenario.commands!.map(({ atMs, ...rest }) => ({ ...rest, atMs }));
    const reloaded = { ...LONG, scenario: { ...LONG.scenario, commands } };
    expect(storeOversizedRun(reloaded, '#kept=earlier').fragment).toBe('#kept=earlier');
  });

  it('evicts the oldest stored run when storage is full', async () => {
    const first = storeOversizedRun(LONG, '').fragment;
    browser.local.capacity = 2.5 * (browser.local.getItem('conclave.kept') ?? '').length;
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
    expect((browser.local.getItem('conclave.kept') ?? '').length).toBeLessThan(600_000);
    expect(await loadStoredRun(all[0] ?? '')).toMatchObject({ ok: false });
    expect(await loadStoredRun(all.at(-1) ?? '')).toMatchObject({ ok: true });
  });

  it('is not overwritten by a second tab that opens its URL', async () => {
    const { fragment } = storeOversizedRun(LONG, '');
    // This page did not generate the new ID, so the run counts as another tab's.
    const kept = browser.local.getItem('conclave.kept') ?? '';
    browser.local.setItem('conclave.kept', kept.replace(fragment.slice('#kept='.length), 'theirs'));
    const moved = { ...LONG, at: { event: 5, hash: '0'.repeat(32) } };
    expect(codec.getUrlFragmentForRun(moved, '#kept=theirs')).toBe('#kept=theirs');
    const edited = createRun(3001);
    const own = codec.getUrlFragmentForRun(edited, '#kept=theirs');
    expect(await loadStoredRun('#kept=theirs')).toMatchObject({
      value: { scenario: LONG.scenario },
    });
    expect(await loadStoredRun(own)).toMatchObject({ value: { scenario: edited.scenario } });
  });

  it('stays in the tab if storage is full, with a prompt even after another run opens', async () => {
    browser.local.capacity = 0;
    const address = codec.getUrlFragmentForRun(LONG, '#s=another');
    expect(noticeStore.getState().notices).toMatchObject([{ key: 'opened.notKept' }]);
    codec.getUrlFragmentForRun(createRun(1), '');
    expect(browser.asksBeforeClosing()).toBe(true);
    const loaded = await codec.loadRunFromLink(address);
    expect(loaded).toMatchObject({ value: { scenario: LONG.scenario } });
    browser.openTab();
    expect(await codec.loadRunFromLink(address)).toMatchObject({ ok: false });
  });

  it('needs no prompt while it is in a file, or once it fits in the URL', async () => {
    browser.local.capacity = 0;
    const [opened, edited] = [createRun(3000, 'opened'), createRun(3001, 'opened')];
    await codec.loadRunFromText(JSON.stringify(opened.scenario));
    const address = codec.getUrlFragmentForRun(opened, '');
    expect(browser.asksBeforeClosing()).toBe(false);
    codec.getUrlFragmentForRun(edited, address);
    expect(browser.asksBeforeClosing()).toBe(true);
    codec.markRunInFile(edited.scenario);
    expect(browser.asksBeforeClosing()).toBe(false);
    codec.getUrlFragmentForRun(createRun(3002, 'opened'), address);
    expect(browser.asksBeforeClosing()).toBe(true);
    codec.getUrlFragmentForRun(createRun(1), address);
    expect(browser.asksBeforeClosing()).toBe(false);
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
