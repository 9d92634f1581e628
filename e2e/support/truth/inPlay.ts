/**
 * Checks the page during playback. The cluster view shows the last frame, text shows the last tick,
 * and a caption may describe an earlier event, so each is checked against its own time.
 */
import { paintedOf } from './painted';
import type { Painted } from './painted';
import type { Page } from 'playwright/test';
import { liesIn } from './judge';
import type { Lie } from './judge';
import { readLeading } from './leading';
import { readNames, readStage } from './stage';
import type { Sworn } from './sworn';
import { HEARD_EVENTS } from './sworn';
import { readTwin, readTwinNow } from './texts';
import { readTold } from './told';
import type { TrueRun, Truth } from './truth';

/** Wall-clock playback time before the snapshot is taken. */
const PLAYED_MS = 700;

export async function playOn(page: Page): Promise<Painted> {
  await page.keyboard.press(' ');
  await page.clock.runFor(PLAYED_MS);
  const painted = await paintedOf(page);
  if (painted.playing) await page.keyboard.press(' ');
  return painted;
}

/** Returns null if playback has already stopped. */
export function liesInPlay(painted: Painted, run: TrueRun, sworn: Sworn): readonly string[] | null {
  if (!painted.playing) return null;
  const [, ms = '', count = ''] =
    /^At ([\d,.]+) ms, after event ([\d,]+)\./.exec(painted.twinNow) ?? [];
  const events = Number(count.replaceAll(',', ''));
  const ticked = run.after(events, Number(ms.replaceAll(',', '')));
  const { when, text } = painted.caption;
  const frame = fewest(run.at(painted.us), (truth) =>
    liesIn(
      [readStage, readNames, readLeading].flatMap((read) => read(painted)),
      truth,
    ),
  );
  const standing = when === '' ? readTold(painted) : [];
  const words = [...readTwin(painted), ...readTwinNow(painted), ...standing];
  const tick = liesIn(words, ticked);
  const said = /([\d,.]+) ms/.exec(when)?.[1]?.replaceAll(',', '');
  const since = said === undefined ? null : Number(said);
  const told = events > HEARD_EVENTS ? [] : sworn.liesInPlay(text, events, since);
  return [...[...frame, ...tick].map((lie) => lie.said), ...told.map((lie) => `caption: ${lie}`)];
}

function fewest(truths: readonly Truth[], lies: (truth: Truth) => readonly Lie[]): readonly Lie[] {
  const [best = []] = truths.map((truth) => lies(truth)).sort((a, b) => a.length - b.length);
  return best;
}
