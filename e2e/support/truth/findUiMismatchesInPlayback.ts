/**
 * Checks the page against the simulation during playback. The cluster view updates every frame,
 * text updates less often, and a caption may describe an earlier event, so each is checked against
 * its own time.
 */
import { runClock } from '../pageClock';
import { parseFirstDisplayedTimeMs } from '../parseDisplayedTime';
import { capturePageSnapshot } from './capturePageSnapshot';
import type { PageSnapshot } from './capturePageSnapshot';
import type { Page } from 'playwright/test';
import { findFalseUiClaims } from './findFalseUiClaims';
import type { UiClaimMismatch } from './findFalseUiClaims';
import { readStageLeadershipClaims } from './readLeadershipClaims';
import { readNodeAriaLabelClaims, readClusterViewClaims } from './readClusterViewClaims';
import type { CaptionVerifier } from './captionVerifier';
import { readNodeStateListClaims, readRunSummaryClaims } from './readSummaryAndPanelClaims';
import type { ReferenceSimulation, ExpectedRunState } from './referenceSimulation';

/** Wall-clock playback time before the snapshot is taken. */
const PLAYBACK_MS = 700;

export async function capturePageDuringPlayback(page: Page): Promise<PageSnapshot> {
  await page.keyboard.press(' ');
  await runClock(page, PLAYBACK_MS);
  // End on short frames, so that the picture can be ahead of the text.
  await page.clock.runFor(50);
  const snapshot = await capturePageSnapshot(page);
  if (snapshot.playing) await page.keyboard.press(' ');
  return snapshot;
}

/**
 * Returns the differences between the playing page and the simulation, or null if playback has
 * already stopped.
 */
export function findUiMismatchesInPlayback(
  snapshot: PageSnapshot,
  run: ReferenceSimulation,
  verifier: CaptionVerifier,
): readonly string[] | null {
  if (!snapshot.playing) return null;
  const [, time = '', count = ''] =
    /^At ((?:\d+ min )?\S+ \w+), after event ([\d,]+)\./.exec(snapshot.twinNow) ?? [];
  const events = Number(count.replaceAll(',', ''));
  const stateAtTick = run.after(events, parseFirstDisplayedTimeMs(time) ?? 0);
  const { when, text } = snapshot.caption;
  const frame = findFewestMismatches(run.at(snapshot.us), (state) =>
    findFalseUiClaims(
      [readClusterViewClaims, readNodeAriaLabelClaims, readStageLeadershipClaims].flatMap((read) =>
        read(snapshot),
      ),
      state,
    ),
  );
  const words = [...readNodeStateListClaims(snapshot), ...readRunSummaryClaims(snapshot)];
  const tick = findFalseUiClaims(words, stateAtTick);
  const since = parseFirstDisplayedTimeMs(when);
  const whenUs = since === null ? null : Math.round(since * 1000);
  const captionErrors = verifier.findPlaybackErrors(text, events, stateAtTick.us, whenUs);
  return [
    ...[...frame, ...tick].map((mismatch) => mismatch.said),
    ...captionErrors.map((mismatch) => `caption: ${mismatch}`),
  ];
}

function findFewestMismatches(
  states: readonly ExpectedRunState[],
  lies: (state: ExpectedRunState) => readonly UiClaimMismatch[],
): readonly UiClaimMismatch[] {
  const [best = []] = states.map((state) => lies(state)).sort((a, b) => a.length - b.length);
  return best;
}
