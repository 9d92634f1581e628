/**
 * Collects everything that each area of the page states about the run, and finds the statements
 * that are false.
 */
import type { UiClaim } from './uiClaims';
import type { Mismatch } from './checkClaims';
import { findFalseClaims } from './checkClaims';
import {
  readLeadershipMarks,
  readLegend,
  readLinkDescriptions,
  readHeader,
} from './readLeadership';
import { readCaptionLeaders } from './readCaptionLeaders';
import { readTimeline } from './readTimeline';
import type { PageSnapshot } from './pageSnapshot';
import { readCaption } from './readCaption';
import { readNodeNames, readStage } from './readStage';
import { readLeaderBar, readLeaderBarText } from './readLeaderBar';
import { readClock, readNodePanel, readNodeStateList, readRunSummary } from './readTexts';
import type { ExpectedState } from './referenceRun';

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
export function findMismatches(
  snapshot: PageSnapshot,
  states: readonly ExpectedState[],
): readonly Mismatch[] {
  const claims = readAllClaims(snapshot);
  let fewest: readonly Mismatch[] | null = null;
  for (const state of states) {
    const found = findFalseClaims(claims, state);
    if (fewest === null || found.length < fewest.length) fewest = found;
  }
  return fewest ?? [];
}
