/**
 * Detects that the cluster cannot elect a leader by itself, or that the run cannot continue, and
 * suggests a fix. Each forecast needs a proof, such as a missing quorum or an empty event queue.
 * Failed attempts prove nothing. The cluster is not considered stuck while a repair is scheduled.
 */
import { isRepair } from '../../engine/commands/commandTable';
import type { NodeId, TranslatablePhrase } from '../../engine/protocol';
import { electsOnlyOnce } from '../../lib/electsOnlyOnce';
import { getStatus } from '../../measure/measureAtPlayhead';
import type { RunView } from '../../session/types';
import { describeAllCandidates } from '../clusterMembershipQueries';
import { getRunHistory } from '../runHistoryIndex';
import type { StuckClusterDiagnosis } from './diagnoseMissingQuorum';
import {
  findStalledDisk,
  diagnoseMissingQuorum,
  findLastCrashedNode,
} from './diagnoseMissingQuorum';
import { explainWhyNodeLeads } from './explainLeadershipStatus';
import { scenarioHighlightHooks } from '../key-events/keyEventList';
import { formatNameList, createNarrationPhrase } from '../phraseFormat';
import { hasRounds } from '../rounds/rounds';
import { findWorkingLeader, listClaimants } from './workingLeader';

export type { StuckClusterDiagnosis } from './diagnoseMissingQuorum';

/**
 * Returns why the cluster cannot make progress, with a suggested fix. Returns null if it may still
 * recover.
 */
export function findWhyRunIsStuck(run: RunView): StuckClusterDiagnosis | null {
  return findRunEnd(run) ?? findStuckCluster(run);
}

/** Returns true if the run stopped only because the scenario reached its end time. */
export const isScenarioEndTimeReached = (end: StuckClusterDiagnosis): boolean =>
  end.phrase.key === createNarrationPhrase('endUntil').key;

function findRunEnd(run: RunView): StuckClusterDiagnosis | null {
  const { ended, playhead, trace } = run;
  if (ended === null || playhead.event < trace.length) return null;
  switch (ended.reason) {
    case 'until':
      if (playhead.us < ended.us) return null;
      return { phrase: createNarrationPhrase('endUntil'), remedy: 'replay' };
    case 'quiet':
      return (
        findStuckCluster(run) ??
        findAwaitedRepair(run) ?? { phrase: describeFinalState(run), remedy: 'replay' }
      );
    case 'held': {
      // Check that an event on hold can still happen. The events of a node that has since crashed
      // never will, even if they are released.
      const waits = run.pending().some(({ held }) => held);
      const way = waits ? null : findStuckCluster(run);
      return way ?? { phrase: createNarrationPhrase('endHeld'), remedy: 'unhold' };
    }
    case 'guardInstant':
    case 'guardEvents':
    case 'guardMessages':
    case 'error': {
      const key = `end${ended.reason.charAt(0).toUpperCase()}${ended.reason.slice(1)}`;
      return { phrase: createNarrationPhrase(key, { detail: ended.detail }), remedy: 'newSeed' };
    }
    case 'programError':
      return {
        phrase: createNarrationPhrase('endedProgramError', {
          detail: ended.detail.replaceAll('`', ''),
        }),
        remedy: 'replay',
      };
  }
}

/**
 * Detects that there is no leader because the nodes are waiting for a crashed node, a cut link or a
 * stalled disk.
 */
export function findAwaitedRepair(run: RunView): StuckClusterDiagnosis | null {
  const { world, algorithm } = run;
  if (listClaimants(run).length > 0) return null;
  const node = findLastCrashedNode(run, getDownCandidates(run));
  if (node !== null) {
    const own = algorithm.presentation.explainNoLeader?.(world);
    if (own?.betterVariant) return { phrase: own, remedy: 'variant', variant: own.betterVariant };
    if (own?.values?.['node'] === node && !own.until)
      return { phrase: own, remedy: 'restart', node };
    // A restarted node cannot rejoin an election that runs only once.
    if (electsOnlyOnce(algorithm))
      return { phrase: createNarrationPhrase('endNoRetry', { node }), remedy: 'replay' };
    const isBroken = algorithm.presentation.needsIntactRing?.(world) === true;
    // Under textbook timing, another node may still win if the user makes it start an election.
    if (!isBroken && hasRounds(run)) return null;
    const key = isBroken ? 'endRingBroken' : 'endAnswerLost';
    return { phrase: createNarrationPhrase(key, { node }), remedy: 'restart', node };
  }
  if (hasCutLink(world)) return { phrase: createNarrationPhrase('endLinkLost'), remedy: 'heal' };
  return electsOnlyOnce(algorithm) && hasLostMessage(run)
    ? { phrase: createNarrationPhrase('endMessageLost'), remedy: 'replay' }
    : findStalledDisk(run);
}

/** Returns true if a message was not delivered. Call this only when no events remain. */
function hasLostMessage({ trace }: RunView): boolean {
  for (let sent = 0; sent < trace.sends; sent++)
    if (!['delivered', 'waiting'].includes(trace.sent(sent).fate)) return true;
  return false;
}

/**
 * Describes a run with no events left, in which the current leaders are final, even if there are
 * several.
 */
function describeFinalState(run: RunView): TranslatablePhrase {
  const leaders = listClaimants(run);
  const [node, other] = leaders;
  if (node === undefined) return createNarrationPhrase('endQuiet');
  if (leaders.length > 2)
    return createNarrationPhrase('endQuietMany', { nodes: formatNameList(leaders) });
  if (other !== undefined) return createNarrationPhrase('endQuietTwo', { node, other });
  return findWorkingLeader(run) === node
    ? (explainWhyNodeLeads(run, 'endQuietLed', node) ??
        createNarrationPhrase('endQuietLeader', { node }))
    : createNarrationPhrase('endQuietBelieved', { node });
}

function findStuckCluster(run: RunView): StuckClusterDiagnosis | null {
  const { world } = run;
  if (hasPendingRepair(run)) return null;
  if (world.leaderships.length > 0) return findStrandedNodes(run);
  const live = world.candidates.filter((id) => world.node(id).up);
  const node = findLastCrashedNode(run, getDownCandidates(run));
  if (live.length === 0 && node !== null) {
    return { phrase: describeAllCandidates(run, 'endAllDown'), remedy: 'restart', node };
  }
  if (live[0] !== undefined && live.every((id) => world.node(id).paused))
    return { phrase: describeAllCandidates(run, 'endAllPaused'), remedy: 'resume', node: live[0] };
  return diagnoseMissingQuorum(run);
}

/** Returns true if the link between any two candidates is down. */
function hasCutLink({ candidates, linked }: RunView['world']): boolean {
  return candidates.some((a) => candidates.some((b) => a !== b && !linked(a, b)));
}

/**
 * Detects that there is a leader, but some nodes will never learn of it without help. They may have
 * a leader of their own. The algorithm supplies the explanation.
 */
function findStrandedNodes(run: RunView): StuckClusterDiagnosis | null {
  const { world } = run;
  const { stranded, explainSplitBrain } = run.algorithm.presentation;
  const leaders = listClaimants(run);
  const [leader, other] = leaders;
  // Between a restart and its first step, a node has no role.
  const isQuiet = (): boolean =>
    world.ids.map(world.node).every(({ up, role }) => !up || role !== '') &&
    run.flights().every(({ sent }) => run.trace.isRoutine(sent));
  if (leader === undefined) return null;
  if (other === undefined) return stranded && isQuiet() ? stranded(world, leader) : null;
  // An exercise ends with its result. A command and a highlight keep their own captions.
  const { event, us } = run.playhead;
  const isAtCommand = run.trace.kind(event - 1) === 'command' && run.trace.timeUs(event - 1) === us;
  const isExercise = hasRounds(run) && run.scenario.branch === undefined;
  if (isExercise || isAtCommand || scenarioHighlightHooks.getPhrase?.(run, event)) return null;
  const isSplit = getStatus(run).conflicting.length > 0;
  return explainSplitBrain && isSplit && isHealedUnder(run, leaders) && isQuiet()
    ? explainSplitBrain(world, leaders)
    : null;
}

/** Returns true if no fault but a crash remains, and every live node follows one of the leaders. */
function isHealedUnder(run: RunView, leaders: readonly NodeId[]): boolean {
  const { world, playhead } = run;
  const isSettled = world.candidates.every((id) => {
    const { up, paused, inbox, belief } = world.node(id);
    return !up || (!paused && inbox === 0 && leaders.includes(belief.leader ?? ''));
  });
  const { blocked } = getRunHistory(run).rules.after(playhead.event);
  return isSettled && blocked.length === 0 && !hasCutLink(world);
}

function getDownCandidates({ world }: RunView): readonly NodeId[] {
  return world.candidates.filter((id) => !world.node(id).up);
}

/**
 * Returns true if a scheduled command will repair a fault, or a timed pause is still due to end.
 */
function hasPendingRepair(run: RunView): boolean {
  const { event, us } = run.playhead;
  return run.commands.some(({ command, outcome, us: dueUs }) => {
    const isPending = outcome === null ? dueUs >= us : outcome.event >= event;
    if (isPending) return outcome?.effect !== 'missed' && isRepair(command);
    if (command.do !== 'pause' || command.forMs === undefined || outcome === null) return false;
    const isPaused = outcome.targets.some((id) => run.world.node(id).paused);
    return isPaused && outcome.us + Math.round(command.forMs * 1000) >= us;
  });
}
