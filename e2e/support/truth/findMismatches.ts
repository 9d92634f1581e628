/**
 * Collects everything that each area of the page states about the run, and finds the statements
 * that are false.
 */
import type { UiClaim } from './uiClaims';
import type { UiClaimMismatch } from './checkClaims';
import { findFalseUiClaims } from './checkClaims';
import {
  readStageLeadershipClaims,
  readLegendClaims,
  readCutLinkTextClaims,
  readPageHeaderClaims,
} from './readLeadership';
import { readCaptionLeaderClaims } from './readCaptionLeaders';
import { readTimelineClaims } from './readTimeline';
import type { PageSnapshot } from './pageSnapshot';
import { readCaptionClaims } from './readCaption';
import { readNodeAriaLabelClaims, readStageClaims } from './readStage';
import { readLeaderBarClaims, readLeaderBarTextClaims } from './readLeaderBar';
import { readClockClaims, readNodePanelClaims, readNodeStateListClaims, readRunSummaryClaims } from './readTexts';
import type { ExpectedRunState } from './referenceRun';

const READERS: readonly ((snapshot: PageSnapshot) => readonly UiClaim[])[] = [
  readStageClaims,
  readNodeAriaLabelClaims,
  readLeaderBarClaims,
  readLeaderBarTextClaims,
  readTimelineClaims,
  readNodePanelClaims,
  readCaptionClaims,
  readNodeStateListClaims,
  readRunSummaryClaims,
  readClockClaims,
  readStageLeadershipClaims,
  readLegendClaims,
  readCutLinkTextClaims,
  readPageHeaderClaims,
  readCaptionLeaderClaims,
];

export function readAllUiClaims(snapshot: PageSnapshot): readonly UiClaim[] {
  return READERS.flatMap((read) => read(snapshot));
}

/**
 * If several events share a timestamp, the page may show the state after any of them, but all areas
 * must show the same one.
 */
export function findUiMismatches(
  snapshot: PageSnapshot,
  states: readonly ExpectedRunState[],
): readonly UiClaimMismatch[] {
  const claims = readAllUiClaims(snapshot);
  let fewest: readonly UiClaimMismatch[] | null = null;
  for (const state of states) {
    const found = findFalseUiClaims(claims, state);
    if (fewest === null || found.length < fewest.length) fewest = found;
  }
  return fewest ?? [];
}
