/** Tests the time beside the caption while messages are held. */
import { expect, it, vi } from 'vitest';
import { narrationTexts } from '../../../narration/narrationTexts';
import { readCaption } from '../../features/caption/readCaption';
import { initPageTranslations } from '../startup/i18nSetup';
import { createRunLink, installFakeSite, openTab } from '../testing/appInFakeBrowser';

installFakeSite({});
initPageTranslations(narrationTexts);

it('gives the time of an earlier event during playback, but not of a move while paused', async () => {
  const link = await createRunLink({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    commands: [
      { atMs: 10, do: 'hold' },
      { atMs: 20, do: 'crash', node: 'n1' },
      { atMs: 5000, do: 'unhold' },
    ],
  });
  const { app } = await openTab(link);
  app.session.seekUs(20_000);
  const text = expect.stringContaining('n1 crashes');
  expect(readCaption(app)).toMatchObject({ when: '', text });
  app.controls.play();
  await vi.advanceTimersByTimeAsync(500);
  expect(app.session.playhead.us).toBeGreaterThan(20_000);
  expect(readCaption(app)).toMatchObject({ when: '20 ms', text });
});
