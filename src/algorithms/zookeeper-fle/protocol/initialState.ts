/**
 * Starts a server from the logs, epochs and leader that a scenario specifies. This replaces the
 * normal startup, so the resulting state must be one that ZooKeeper could have reached.
 */
import type { InitialState, InitialStateProblem, NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { appendToList, emptyList } from '../../../lib/collections/persistentList';
import {
  computeTermFromLogs,
  findTermsBelowLogs,
  getStatedTerm,
  rejectInitialVotes,
} from '../../shared/initialTerms';
import { getMajoritySize } from '../../shared/quorum';
import { startElection } from './startElection';
import type { Context, Learner, State } from './types';
import { createLogEntries, getLastZxid, getZxidEpoch } from './zxid';

type Logs = InitialState['logs'];

/** Returns the epoch of each entry in a server's initial log. */
const getLog = (logs: Logs, node: NodeId): readonly number[] => getOwnProperty(logs, node) ?? [];

/** True if this server's log is identical to the leader's. */
function hasLeaderLog(logs: Logs, leader: NodeId, node: NodeId): boolean {
  const own = getLog(logs, node);
  const leaderLog = getLog(logs, leader);
  return own.length === leaderLog.length && own.every((epoch, i) => epoch === leaderLog[i]);
}

/**
 * True if this server can have finished synchronizing with the leader: its log is a prefix of the leader's, and
 * it lacks only proposals of the current epoch.
 */
function isSynced(logs: Logs, leader: NodeId, node: NodeId, epoch: number): boolean {
  const own = getLog(logs, node);
  const leaderLog = getLog(logs, leader);
  const isPrefix = own.every((entry, i) => entry === leaderLog[i]);
  return isPrefix && leaderLog.slice(own.length).every((entry) => entry === epoch);
}

/** Checks the current epochs in `initial.terms` against the logs and the leader. */
export function checkInitialEpochs(
  initial: InitialState,
  { all }: { readonly all: readonly NodeId[] },
): readonly InitialStateProblem[] {
  const { leader, logs } = initial;
  const minimum = computeTermFromLogs(initial, all);
  const problems = [
    ...rejectInitialVotes(initial),
    ...findTermsBelowLogs(initial, all, minimum, 'epoch'),
  ];
  if (leader === null || problems.length > 0) return problems;
  const epoch = getStatedTerm(initial, leader) ?? minimum;
  return all.flatMap((node) => {
    const stated = getStatedTerm(initial, node);
    if (stated === undefined) return [];
    const hasSynced = isSynced(logs, leader, node, epoch);
    if (hasSynced ? stated === epoch : stated < epoch) return [];
    const problem = `${node} ${hasSynced ? 'has' : 'has not'} synchronized with ${leader}, the leader of epoch ${epoch}, so its epoch cannot be ${stated}.`;
    const hint = 'Remove this epoch, or change the epoch of the leader.';
    return [{ path: ['terms', node], problem, hint }];
  });
}

export function applyInitialState(s: State, initial: InitialState, ctx: Context): void {
  ctx.rule('ST2');
  const { leader, logs } = initial;
  s.stable.log = appendToList(emptyList(), ...createLogEntries(getLog(logs, ctx.self)));
  s.stable.currentEpoch =
    getStatedTerm(initial, ctx.self) ?? getZxidEpoch(getLastZxid(s.stable.log));
  // A quorum must have accepted the epoch of every entry.
  const epochFromLogs = computeTermFromLogs(initial, ctx.all);
  s.stable.acceptedEpoch = Math.max(
    epochFromLogs,
    ...ctx.all.map((node) => getStatedTerm(initial, node) ?? 0),
  );
  if (leader === null) {
    startElection(s, 'start', ctx);
    ctx.persist();
    return;
  }
  const epoch = getStatedTerm(initial, leader) ?? epochFromLogs;
  s.stable.acceptedEpoch = epoch;
  s.round = 1;
  const hasSynced = isSynced(logs, leader, ctx.self, epoch);
  s.vote = { leader, zxid: getLastZxid(s.stable.log), peerEpoch: epoch };
  if (hasSynced) s.stable.currentEpoch = epoch;
  if (leader === ctx.self) initAsLeader(s, logs, epoch, ctx);
  else if (hasSynced) initAsFollower(s, leader, logs, epoch, ctx);
  else awaitSync(s, ctx);
  ctx.persist();
}

/**
 * Returns the commit point of a synchronized server: its last zxid if a quorum has the leader's
 * log, otherwise 0.
 */
function computeCommittedZxid(
  s: State,
  logs: Logs,
  leader: NodeId,
  all: readonly NodeId[],
): number {
  const upToDateCount = all.filter((node) => hasLeaderLog(logs, leader, node)).length;
  return upToDateCount >= getMajoritySize(all.length) ? getLastZxid(s.stable.log) : 0;
}

function initAsLeader(s: State, logs: Logs, epoch: number, ctx: Context): void {
  const learners: { [node: NodeId]: Learner } = {};
  for (const node of ctx.all) {
    const zxid = createLogEntries(getLog(logs, node)).at(-1)?.zxid ?? 0;
    const isNewLeaderSent = isSynced(logs, ctx.self, node, epoch);
    learners[node] = {
      acceptedEpoch: epoch,
      zxid,
      counts: true,
      told: isNewLeaderSent,
      acked: isNewLeaderSent ? zxid : null,
      hasBacklog: !hasLeaderLog(logs, ctx.self, node),
      heardAt: 0,
    };
  }
  s.state = 'LEADING';
  s.zab = 'BROADCAST';
  s.epoch = epoch;
  s.learners = learners;
  s.committed = computeCommittedZxid(s, logs, ctx.self, ctx.all);
  ctx.becomes('leading', 'seated');
  ctx.believes(ctx.self, epoch);
  ctx.setTimer('ping', ctx.params.pingEveryUs);
}

/**
 * Leaves the server connected to the leader and waiting for NEWLEADER, because ordinary proposals
 * cannot bring its log up to date.
 */
function awaitSync(s: State, ctx: Context): void {
  s.state = 'FOLLOWING';
  s.zab = 'SYNCHRONIZATION';
  ctx.becomes('joining', 'seated');
  ctx.setTimer('initLimit', ctx.params.initLimitUs);
}

function initAsFollower(s: State, leader: NodeId, logs: Logs, epoch: number, ctx: Context): void {
  s.state = 'FOLLOWING';
  s.zab = 'BROADCAST';
  s.synced = true;
  s.committed = computeCommittedZxid(s, logs, leader, ctx.all);
  ctx.becomes('following', 'seated');
  ctx.believes(leader, epoch);
  ctx.setTimer('syncLimit', ctx.params.syncLimitUs);
}
