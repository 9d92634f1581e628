/**
 * Explains the state of a paused run: which node is the leader and why, or what prevents an
 * election. Reads the world at the playhead.
 */
import type { NodeId, TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { createPhraseWithTerm } from '../rounds/electionRoundLabels';
import { getRunHistory } from '../runHistoryIndex';
import { describeLeadershipObstacle } from './leadershipObstacleCaptions';
import { describeClusterState } from './clusterStateCaptions';
import { NARRATION_NAMESPACE, createNarrationPhrase, markAsTranslationKey } from '../phraseFormat';
import { findWorkingLeader, listClaimants } from './workingLeader';

/** Describes the state of the cluster at the playhead, including the reason for it. */
export function explainLeadershipStatus(run: RunView): TranslatablePhrase {
  return (
    describeLeadershipObstacle(run) ??
    explainSoleLeader(run) ??
    withWinReason(run, describeClusterState(run, run.playhead.us))
  );
}

/** Adds the reason why a node won to a phrase that announces its election. */
function withWinReason(run: RunView, state: TranslatablePhrase): TranslatablePhrase {
  const isElected = state.key.startsWith(`${NARRATION_NAMESPACE}:stateElected`);
  if (!isElected) return state;
  return explainWhyNodeLeads(run, 'hasWon', String(state.values?.['node'])) ?? state;
}

/**
 * Describes the initial leader if it was established at time 0, between the event `from` and the
 * playhead. Returns null otherwise.
 */
export function describeInitialLeader(
  run: RunView,
  from = run.playhead.event - 1,
): TranslatablePhrase | null {
  const { event } = run.playhead;
  const [leadership] = run.world.leaderships;
  if (leadership === undefined || run.trace.timeUs(event - 1) > 0) return null;
  const facts = getRunHistory(run).factsIn(from, event);
  if (!facts.some(({ fact }) => fact === 'seated')) return null;
  return (
    explainWhyNodeLeads(run, 'leadsFromStart', leadership.node) ??
    createNarrationPhrase('startsLed', { node: leadership.node })
  );
}

/**
 * Explains why the sole, undisputed leader leads. Returns null if there is something more important
 * to report.
 */
export function explainSoleLeader(run: RunView): TranslatablePhrase | null {
  const { world } = run;
  const node = findWorkingLeader(run);
  // During a network partition it is more important to report which nodes the leader cannot reach.
  if (node === null || world.candidates.length === 1 || world.groups.length > 1) return null;
  const isUndisputed = world.leaderships.length === 1 && listClaimants(run).length === 1;
  return isUndisputed ? explainWhyNodeLeads(run, 'leadsBy', node) : null;
}

/**
 * Creates a caption from the template `key` that explains why `node` is the leader. Returns null if
 * the run shows no reason. A leader that the run starts with may have won in a lesson's previous scene.
 */
export function explainWhyNodeLeads(
  run: RunView,
  key: string,
  node: NodeId,
): TranslatablePhrase | null {
  const { world, params, algorithm, playhead } = run;
  const { leadsBy: reason, electedBy } = algorithm.presentation;
  if (reason !== undefined)
    return createNarrationPhrase(key, { node, why: markAsTranslationKey(reason) });
  const claim = getRunHistory(run)
    .believers.after(playhead.event)
    .find((one) => one.node === node);
  const began = claim !== undefined && run.trace.kind(claim.since) === 'start';
  const why = electedBy?.({ node, world, params, began }) ?? null;
  if (why === null) return null;
  return createPhraseWithTerm(run, key, claim?.attempt ?? null, {
    node,
    why: markAsTranslationKey(why),
  });
}
