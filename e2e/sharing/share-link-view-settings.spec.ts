/**
 * Tests that a share link restores the display settings: playback position, speed, message display,
 * selection, timeline range and node positions.
 */
import { expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import type { SavedViewSettings } from '../../src/scenario/types';
import { TimelinePage } from '../support/timelinePageObject';

const VIEW: SavedViewSettings = {
  at: 120,
  pace: 200,
  messages: 'all',
  select: 'n3',
  windowMs: [100, 400],
  seats: { n2: [0.2, 0.7] },
};

test('a link restores the view settings and passes them on', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const timeline = new TimelinePage(conclave);
  await conclave.open(
    await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '7', view: VIEW }),
  );
  await conclave.expectPlaying(false);
  await expect(conclave.events).toHaveText('event 120');
  await expect(conclave.speed).toHaveText('Speed: 5× slower');
  const allMessages = await conclave.revealMenuItem('Label every message');
  await expect(allMessages).toBeChecked();
  await allMessages.click();
  await expect(conclave.node('n3')).toHaveAttribute('aria-pressed', 'true');
  await expect(timeline.region).toBeVisible();
  await expect.poll(() => timeline.window()).toEqual({ fromMs: 100, toMs: 400 });
  const stage = await conclave.stage.boundingBox();
  const position = await conclave.getNodeCenter('n2');
  expect((position.x - (stage?.x ?? 0)) / (stage?.width ?? 1)).toBeLessThan(0.3);

  await page.keyboard.press('.');
  const view = (): unknown => conclave.getLinkInUrl()?.document['view'];
  await expect
    .poll(view)
    .toEqual({ pace: 200, messages: 'all', select: 'n3', windowMs: [100, 400], seats: VIEW.seats });
  await expect.poll(() => conclave.getLinkInUrl()?.at?.event).toBe(121);
  await timeline.button('Close the timeline').click();
  await conclave.chooseFromMenu('De-emphasize heartbeats');
  await page.keyboard.press('.');
  await expect.poll(view).toEqual({ pace: 200, select: 'n3', seats: VIEW.seats });
});
