/**
 * Detects that no leader can be elected because a majority of the voters or servers is unavailable.
 * Reports the missing nodes and suggests a fix.
 */
import type { NodeId, TranslatablePhrase, VoterGroups } from '../engine/protocol';
import type { RunView } from '../session/types';
import { canNodesCommunicate, getCoordinationServers } from './coordinationServiceCaptions';
import { formatNameList, createNarrationPhrase } from './phraseFormat';
import type { PhrasePlaceholderValues } from './phraseFormat';

export type StuckClusterSuggestedFix =
  | ('restart' | 'resume' | 'timeout' | 'freeDisk')
  | ('heal' | 'unblock' | 'unhold' | 'newSeed' | 'replay');

export interface StuckClusterDiagnosis {
  readonly phrase: TranslatablePhrase;
  readonly remedy: StuckClusterSuggestedFix;
  /** The node that the suggested fix applies to, such as the node to restart. */
  readonly node?: NodeId;
}

/**
 * Explains that the cluster is stuck because a quorum is missing, or returns null if enough nodes
 * are available. Call only when there is no established leader.
 */
export function diagnoseMissingQuorum(run: RunView): StuckClusterDiagnosis | null {
  const { algorithm } = run;
  if (algorithm.bug?.weakensQuorum === true) return null;
  const byMajority = algorithm.leadershipRule === 'majority' || algorithm.quorum === true;
  return (byMajority ? findMissingNodeQuorum(run) : null) ?? findMissingServerQuorum(run);
}

/** The available and unavailable members of a set of nodes that decides by majority. */
interface QuorumStatus {
  readonly total: number;
  readonly needed: number;
  readonly down: readonly NodeId[];
  readonly live: readonly NodeId[];
  readonly paused: readonly NodeId[];
}

function getQuorumStatus({ world }: RunView, ids: readonly NodeId[]): QuorumStatus {
  const live = ids.filter((id) => world.node(id).up);
  return {
    total: ids.length,
    needed: Math.floor(ids.length / 2) + 1,
    down: ids.filter((id) => !world.node(id).up),
    live,
    paused: live.filter((id) => world.node(id).paused),
  };
}

/** Returns a candidate that believes it is the leader, unaware that the quorum is missing. */
function findClaimedLeader({ world }: RunView): NodeId | undefined {
  return world.candidates.find((id) => world.node(id).belief.leader === id);
}

/**
 * Detects a missing quorum when the membership has changed or some nodes are not voters. The
 * resulting captions give no vote counts.
 */
function findMissingVoterQuorum(run: RunView, groups: VoterGroups): StuckClusterDiagnosis | null {
  for (const group of groups) {
    const { needed, down, live, paused } = getQuorumStatus(run, group);
    const node = findLastCrashedNode(run, down);
    if (live.length < needed && node !== null) {
      const sentence = createNarrationPhrase('endVotersDown', { missing: formatNameList(down) });
      return { phrase: sentence, remedy: 'restart', node };
    }
    const [pausedNode] = paused;
    if (live.length - paused.length < needed && pausedNode !== undefined) {
      const sentence = createNarrationPhrase('endVotersPaused', {
        missing: formatNameList(paused),
      });
      return { phrase: sentence, remedy: 'resume', node: pausedNode };
    }
    if (!hasConnectedQuorum(run, live, needed))
      return { phrase: createNarrationPhrase('endVotersCut'), remedy: 'heal' };
  }
  return null;
}

function findMissingNodeQuorum(run: RunView): StuckClusterDiagnosis | null {
  const groups = run.algorithm.voters?.(run.world, null) ?? null;
  if (groups !== null) return findMissingVoterQuorum(run, groups);
  const { total, needed, down, live, paused } = getQuorumStatus(run, run.world.candidates);
  const node = findLastCrashedNode(run, down);
  const leader = findClaimedLeader(run);
  const phraseWithLeader = (key: string, values: PhrasePlaceholderValues): TranslatablePhrase =>
    leader === undefined
      ? createNarrationPhrase(key, values)
      : createNarrationPhrase(`${key}Led`, { ...values, leader });
  if (live.length < needed && node !== null) {
    const values = { count: live.length, total, needed, missing: formatNameList(down) };
    const none =
      total === 1
        ? createNarrationPhrase('endServerDown', { node })
        : createNarrationPhrase('endNodesDown', { total });
    return {
      phrase: live.length === 0 ? none : phraseWithLeader('endMajorityDown', values),
      remedy: 'restart',
      node,
    };
  }
  const [pausedNode] = paused;
  const runningCount = live.length - paused.length;
  if (runningCount < needed && pausedNode !== undefined) {
    const values = {
      count: runningCount,
      total,
      needed,
      missing: formatNameList([...down, ...paused]),
    };
    return {
      phrase: phraseWithLeader('endMajorityPaused', values),
      remedy: 'resume',
      node: pausedNode,
    };
  }
  if (hasConnectedQuorum(run, live, needed)) return null;
  const sentence =
    down.length > 0 && leader === undefined
      ? createNarrationPhrase('endMajorityCutDown', {
          needed,
          total,
          missing: formatNameList(down),
        })
      : phraseWithLeader('endMajorityCut', { needed, total });
  return { phrase: sentence, remedy: 'heal' };
}

/**
 * Returns true if some live node is connected in both directions to `needed` live nodes, including
 * itself.
 */
function hasConnectedQuorum(run: RunView, live: readonly NodeId[], needed: number): boolean {
  return live.some((id) => live.filter((to) => canNodesCommunicate(run, id, to)).length >= needed);
}

function findMissingServerQuorum(run: RunView): StuckClusterDiagnosis | null {
  const { world } = run;
  const ids = getCoordinationServers(run);
  if (ids.length === 0) return null;
  const { total, needed, down, live, paused } = getQuorumStatus(run, ids);
  const leader = findClaimedLeader(run);
  const phraseWithLeader = (
    key: string,
    values: PhrasePlaceholderValues = {},
  ): TranslatablePhrase =>
    leader === undefined
      ? createNarrationPhrase(key, values)
      : createNarrationPhrase(`${key}Led`, { ...values, leader });
  const node = findLastCrashedNode(run, down);
  if (live.length < needed && node !== null) {
    const many = { count: live.length, total, needed, missing: formatNameList(down) };
    const key = live.length === 0 ? 'endServersGone' : 'endServersDown';
    const sentence =
      total === 1 ? phraseWithLeader('endServerDown', { node }) : phraseWithLeader(key, many);
    return { phrase: sentence, remedy: 'restart', node };
  }
  const [pausedNode] = paused;
  if (live.length - paused.length < needed && pausedNode !== undefined) {
    return {
      phrase: phraseWithLeader('endServerPaused', { node: pausedNode }),
      remedy: 'resume',
      node: pausedNode,
    };
  }
  if (!hasConnectedQuorum(run, live, needed))
    return { phrase: phraseWithLeader('endServersPartitioned'), remedy: 'heal' };
  const { candidates } = world;
  const isReached = candidates.some((id) =>
    live.some((server) => canNodesCommunicate(run, id, server)),
  );
  if (isReached || !candidates.some((id) => world.node(id).up)) return null;
  return { phrase: phraseWithLeader('endServersCut'), remedy: 'heal' };
}

/** Returns the first node that is blocked on a write to a stalled disk. */
export function findNodeBlockedOnDisk({ world }: RunView): NodeId | undefined {
  return world.ids.find((id) => world.node(id).writingUntilUs === Infinity);
}

/** Returns the node in `down` that crashed most recently, or null if `down` is empty. */
export function findLastCrashedNode(run: RunView, down: readonly NodeId[]): NodeId | null {
  for (let i = run.facts.length - 1; i >= 0 && down.length > 0; i--) {
    const fact = run.facts[i];
    if (fact === undefined || fact.event >= run.playhead.event) continue;
    if (fact.fact === 'crashed' && down.includes(fact.node)) return fact.node;
  }
  return down.at(-1) ?? null;
}
