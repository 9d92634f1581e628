/**
 * Collects everything that each area of the page states about the run, and finds the statements
 * that are false.
 */
import type { UiClaim } from './uiClaimTypes';
import type { UiClaimMismatch } from './findFalseUiClaims';
import { findFalseUiClaims } from './findFalseUiClaims';
import {
  readStageLeadershipClaims,
  readLegendClaims,
  readCutLinkTextClaims,
  readPageHeaderClaims,
} from './readLeadershipClaims';
import { readStepsClaims } from './readStepsClaims';
import type { PageSnapshot } from './capturePageSnapshot';
import { readNodeAriaLabelClaims, readClusterViewClaims } from './readClusterViewClaims';
import { readLeaderBarClaims, readLeaderBarTextClaims } from './readLeaderBarClaims';
import {
  readCaptionTimeClaims,
  readClockClaims,
  readNodePanelClaims,
  readOverviewClaims,
  readNodeStateListClaims,
  readRunSummaryClaims,
} from './readSummaryAndPanelClaims';
import type { ExpectedRunState } from './referenceSimulation';

const READERS: readonly ((snapshot: PageSnapshot) => readonly UiClaim[])[] = [
  readClusterViewClaims,
  readNodeAriaLabelClaims,
  readLeaderBarClaims,
  readLeaderBarTextClaims,
  readStepsClaims,
  readNodePanelClaims,
  readOverviewClaims,
  readNodeStateListClaims,
  readRunSummaryClaims,
  readCaptionTimeClaims,
  readClockClaims,
  readStageLeadershipClaims,
  readLegendClaims,
  readCutLinkTextClaims,
  readPageHeaderClaims,
];

export function readAllUiClaims(snapshot: PageSnapshot): readonly UiClaim[] {
  return READERS.flatMap((read) => read(snapshot));
}

/**
 * Returns the differences between the page and the simulation. If several events share a timestamp,
 * the page may show the state after any one of them, as long as the whole page agrees.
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
