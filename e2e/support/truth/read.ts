/** Collects the claims from every area of the page and finds the false ones. */
import type { UiClaim } from './claims';
import type { Mismatch } from './judge';
import { findFalseClaims } from './judge';
import { readLeadershipMarks, readLegend, readLinkDescriptions, readHeader } from './leading';
import { readCaptionLeaders } from './told';
import { readTimeline } from './timeline';
import type { PageSnapshot } from './painted';
import { readCaption } from './sentences';
import { readNodeNames, readStage } from './stage';
import { readLeaderBar, readLeaderBarText } from './strip';
import { readClock, readMessageCounts, readNodePanel, readNodeStateList, readRunSummary } from './texts';
import type { ExpectedState } from './truth';

const READERS: readonly ((snapshot: PageSnapshot) => readonly UiClaim[])[] = [
  readStage,
  readNodeNames,
  readLeaderBar,
  readLeaderBarText,
  readTimeline,
  readNodePanel,
  readCaption,
  readNodeStateList,
  readRunSummary,
  readClock,
  readMessageCounts,
  readLeadershipMarks,
  readLegend,
  readLinkDescriptions,
  readHeader,
  readCaptionLeaders,
];

export function readAllClaims(snapshot: PageSnapshot): readonly UiClaim[] {
  return READERS.flatMap((read) => read(snapshot));
}

/**
 * If several events share a timestamp, the page may show the state after any of them, but all areas
 * must show the same one.
 */
export function findMismatches(snapshot: PageSnapshot, states: readonly ExpectedState[]): readonly Mismatch[] {
  const claims = readAllClaims(snapshot);
  let fewest: readonly Mismatch[] | null = null;
  for (const state of states) {
    const found = findFalseClaims(claims, state);
    if (fewest === null || found.length < fewest.length) fewest = found;
  }
  return fewest ?? [];
}
