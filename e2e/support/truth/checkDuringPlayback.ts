/**
 * Checks the page against the simulation during playback. The cluster view updates every frame,
 * text updates less often, and a caption may describe an earlier event, so each is checked against
 * its own time.
 */
import { findTimeMs } from '../displayedTime';
import { capturePageSnapshot } from './pageSnapshot';
import type { PageSnapshot } from './pageSnapshot';
import type { Page } from 'playwright/test';
import { findFalseClaims } from './checkClaims';
import type { Mismatch } from './checkClaims';
import { readLeadershipMarks } from './readLeadership';
import { readNodeNames, readStage } from './readStage';
import type { CaptionVerifier } from './captionVerifier';
import { MAX_VERIFIED_EVENTS } from './captionVerifier';
import { readNodeStateList, readRunSummary } from './readTexts';
import { readCaptionLeaders } from './readCaptionLeaders';
import type { ReferenceRun, ExpectedState } from './referenceRun';

/** Wall-clock playback time before the snapshot is taken. */
const PLAYBACK_MS = 700;

export async function captureDuringPlayback(page: Page): Promise<PageSnapshot> {
  await page.keyboard.press(' ');
  await page.clock.runFor(PLAYBACK_MS);
  const snapshot = await capturePageSnapshot(page);
  if (snapshot.playing) await page.keyboard.press(' ');
  return snapshot;
}

/** Returns null if playback has already stopped. */
export function findPlaybackMismatches(
  snapshot: PageSnapshot,
  run: ReferenceRun,
  verifier: CaptionVerifier,
): readonly string[] | null {
  if (!snapshot.playing) return null;
  const [, time = '', count = ''] =
    /^At (\S+ \w+), after event ([\d,]+)\./.exec(snapshot.twinNow) ?? [];
  const events = Number(count.replaceAll(',', ''));
  const stateAtTick = run.after(events, findTimeMs(time) ?? 0);
  const { when, text } = snapshot.caption;
  const frame = findFewestMismatches(run.at(snapshot.us), (state) =>
    findFalseClaims(
      [readStage, readNodeNames, readLeadershipMarks].flatMap((read) => read(snapshot)),
      state,
    ),
  );
  const standing = when === '' ? readCaptionLeaders(snapshot) : [];
  const words = [...readNodeStateList(snapshot), ...readRunSummary(snapshot), ...standing];
  const tick = findFalseClaims(words, stateAtTick);
  const since = findTimeMs(when);
  const captionErrors =
    events > MAX_VERIFIED_EVENTS ? [] : verifier.liesInPlay(text, events, since);
  return [
    ...[...frame, ...tick].map((mismatch) => mismatch.said),
    ...captionErrors.map((mismatch) => `caption: ${mismatch}`),
  ];
}

function findFewestMismatches(
  states: readonly ExpectedState[],
  lies: (state: ExpectedState) => readonly Mismatch[],
): readonly Mismatch[] {
  const [best = []] = states.map((state) => lies(state)).sort((a, b) => a.length - b.length);
  return best;
}
