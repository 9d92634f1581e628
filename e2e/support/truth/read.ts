/** Collects the claims from every area of the page and finds the false ones. */
import type { Claim } from './claims';
import type { Lie } from './judge';
import { liesIn } from './judge';
import { readLeading, readLegend, readLinkWords, readTitle } from './leading';
import { readTold } from './told';
import { readTimeline } from './timeline';
import type { Painted } from './painted';
import { readCaption } from './sentences';
import { readNames, readStage } from './stage';
import { readStrip, readStripWords } from './strip';
import { readClock, readCounts, readPanel, readTwin, readTwinNow } from './texts';
import type { Truth } from './truth';

const READERS: readonly ((painted: Painted) => readonly Claim[])[] = [
  readStage,
  readNames,
  readStrip,
  readStripWords,
  readTimeline,
  readPanel,
  readCaption,
  readTwin,
  readTwinNow,
  readClock,
  readCounts,
  readLeading,
  readLegend,
  readLinkWords,
  readTitle,
  readTold,
];

export function claimsOf(painted: Painted): readonly Claim[] {
  return READERS.flatMap((read) => read(painted));
}

/**
 * If several events share a timestamp, the page may show the state after any of them, but all areas
 * must show the same one.
 */
export function lies(painted: Painted, truths: readonly Truth[]): readonly Lie[] {
  const claims = claimsOf(painted);
  let fewest: readonly Lie[] | null = null;
  for (const truth of truths) {
    const found = liesIn(claims, truth);
    if (fewest === null || found.length < fewest.length) fewest = found;
  }
  return fewest ?? [];
}
