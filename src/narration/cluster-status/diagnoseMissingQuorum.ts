/**
 * Proves that there can be no working leader, because no majority of the voters or servers is
 * available. Reports the missing nodes and suggests a fix.
 */
import type { NodeId, TranslatablePhrase } from '../../engine/protocol';
import { listServers, needsQuorum } from '../../measure/clusterStatus';
import type { RunView } from '../../session/types';
import { areAllNodesVoters } from '../clusterMembershipQueries';
import {
  NARRATION_NAMESPACE,
  formatNameList,
  createNarrationPhrase,
  markAsTranslationKey,
} from '../phraseFormat';
import { listClaimants } from './workingLeader';

export type StuckClusterSuggestedFix =
  | ('restart' | 'resume' | 'timeout' | 'freeDisk')
  | ('heal' | 'unhold' | 'newSeed' | 'replay' | 'variant');

export interface StuckClusterDiagnosis {
  readonly phrase: TranslatablePhrase;
  readonly remedy: StuckClusterSuggestedFix;
  /** The node that the suggested fix applies to, such as the node to restart. */
  readonly node?: NodeId;
  /** The variant to open instead. */
  readonly variant?: string;
}

export const isLinkedBothWays = ({ world }: RunView, a: NodeId, b: NodeId): boolean =>
  a === b || (world.linked(a, b) && world.linked(b, a));

/** Returns null if enough nodes are available. Call only when there is no established leader. */
export function diagnoseMissingQuorum(run: RunView): StuckClusterDiagnosis | null {
  if (run.algorithm.bug?.weakensQuorum === true) return null;
  return (needsQuorum(run.algorithm) ? diagnoseVoters(run) : null) ?? diagnoseServers(run);
}

function diagnoseVoters(run: RunView): StuckClusterDiagnosis | null {
  const { algorithm, world } = run;
  const diagnose = (by: NodeId | null): StuckClusterDiagnosis | null => {
    const groups = algorithm.voters?.(world, by) ?? null;
    if (groups === null) return diagnoseGroup(run, world.candidates, 'nodeGroupAll');
    return groups.map((ids) => diagnoseGroup(run, ids, 'nodeGroupVoters')).find(Boolean) ?? null;
  };
  const found = diagnose(null);
  if (found === null || areAllNodesVoters(run)) return found;
  // A node that knows another membership could win a quorum of that one.
  return world.candidates.every((id) => !world.node(id).up || diagnose(id)) ? found : null;
}

function diagnoseServers(run: RunView): StuckClusterDiagnosis | null {
  const servers = listServers(run);
  if (servers.length === 0) return null;
  const isUp = (id: NodeId): boolean => run.world.node(id).up;
  const clients = run.world.candidates.filter(isUp);
  const isReached = (server: NodeId): boolean =>
    isUp(server) && clients.some((id) => isLinkedBothWays(run, id, server));
  const found = diagnoseGroup(run, servers, 'nodeGroupServers');
  if (found !== null || clients.length === 0 || servers.some(isReached)) return found;
  return { phrase: createNarrationPhrase('endServersCut'), remedy: 'heal' };
}

/** Diagnoses a set of nodes that decides by majority. `groupKey` is the text key of their name. */
function diagnoseGroup(
  run: RunView,
  ids: readonly NodeId[],
  groupKey: string,
): StuckClusterDiagnosis | null {
  const { world } = run;
  const needed = Math.floor(ids.length / 2) + 1;
  const leader = listClaimants(run).find((id) => ids.includes(id));
  const describe = (key: string, missing: readonly NodeId[], node = ''): TranslatablePhrase => {
    const count = ids.length - missing.length;
    const group = markAsTranslationKey(`${NARRATION_NAMESPACE}:${groupKey}`);
    const values = { count, total: ids.length, needed, group, missing: formatNameList(missing) };
    if (count === 0 && key !== 'Stalled') return createNarrationPhrase(`endGroup${key}`, values);
    return leader === undefined || key === 'Stalled'
      ? createNarrationPhrase(`endMajority${key}`, { ...values, node })
      : createNarrationPhrase(`endMajority${key}Led`, { ...values, leader });
  };
  const isTooMany = (missing: readonly NodeId[]): boolean => ids.length - missing.length < needed;
  const down = ids.filter((id) => !world.node(id).up);
  const crashed = findLastCrashedNode(run, isTooMany(down) ? down : []);
  if (crashed !== null) return { phrase: describe('Down', down), remedy: 'restart', node: crashed };
  const paused = ids.filter((id) => world.node(id).paused);
  if (paused[0] !== undefined && isTooMany([...down, ...paused]))
    return { phrase: describe('Paused', [...down, ...paused]), remedy: 'resume', node: paused[0] };
  const blocked = ids.filter((id) => isBlockedOnDisk(run, id) && !paused.includes(id));
  const [node] = blocked;
  const silent = [...down, ...paused, ...blocked];
  if (node !== undefined && isTooMany(silent))
    return { phrase: describe('Stalled', silent, node), remedy: 'freeDisk', node };
  const hasQuorum = (some: readonly NodeId[]): boolean =>
    some.some((id) => some.filter((to) => isLinkedBothWays(run, id, to)).length >= needed);
  // In a topology, nodes without a link between them may still be connected.
  if (world.topology || hasQuorum(ids.filter((id) => !down.includes(id)))) return null;
  const isOneWay = ids.some((a) => ids.some((b) => world.linked(a, b) !== world.linked(b, a)));
  if (isOneWay) return { phrase: describe('CutOneWay', down), remedy: 'heal' };
  // Crashed nodes are a cause only if their side would have a majority with them.
  const key = leader === undefined && hasQuorum(ids) ? 'CutDown' : 'Cut';
  return { phrase: describe(key, down), remedy: 'heal' };
}

const isBlockedOnDisk = ({ world }: RunView, id: NodeId): boolean =>
  world.node(id).writingUntilUs === Infinity;

/** Reports the first node that is blocked on a write to a stalled disk, in a cluster without a leader. */
export function findStalledDisk(run: RunView): StuckClusterDiagnosis | null {
  const node = run.world.ids.find((id) => isBlockedOnDisk(run, id));
  if (node === undefined) return null;
  return { phrase: createNarrationPhrase('hangs', { node }), remedy: 'freeDisk', node };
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
