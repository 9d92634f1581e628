/**
 * Describes how the UI draws Raft: role symbols, message labels, timer arcs, vote counts and logs.
 * Contains only data and pure functions of node state.
 */
import type {
  AnyMessage,
  Presentation,
  Json,
  NodeId,
  NodeDecoration,
  LayerState,
  LogPresentation,
  Micros,
  RuleConditionValues,
  WorldView,
} from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getListItem } from '../../../lib/persistentList';
import { getMajoritySize } from '../../shared/quorum';
import { buildCaptionFunctions } from '../../../sdk/ruleTable';
import type { RuleCaptionContext } from '../../../sdk/ruleTable';
import { didStepWipeLog } from '../../shared/stepPredicates';
import { getCurrentClusterConfiguration } from '../protocol/effectiveLeader';
import { getLastLogIndex } from '../protocol/log';
import { isVoter } from '../protocol/clusterConfiguration';
import { electionMessageStyles } from './electionRules';
import { preVoteMessageStyles } from './preVoteRules';
import { isHeartbeat, replicationMessageStyles } from './replicationRules';
import { roundClauses } from './roundClauses';
import { raftRuleTable } from './rules';
import { snapshotMessageStyles } from './snapshotRules';
import { leadershipTransferMessageStyles } from './leadershipTransferRules';
import { raftEnglishTexts } from './texts';
import { describeUnusualClusterStatus, clusterStatusTexts } from './unusualStatusCaptions';
import type {
  ServedRead,
  AppendEntriesReply,
  ClusterConfiguration,
  LogEntry,
  RaftLog,
  RaftParams,
  RaftState,
} from '../protocol/types';

/** The number of log cells that fit beside a node. */
const MAX_LOG_CELLS = 8;
/** The number of log entries shown in the Node panel. */
const MAX_LISTED_ENTRIES = 12;

function isRoutine(message: AnyMessage): boolean {
  if (message.type === 'AppendEntries') return isHeartbeat(message);
  if (message.type !== 'AppendEntriesReply') return false;
  return (message as AnyMessage & AppendEntriesReply).success;
}

/**
 * Builds the ring of votes drawn around a candidate or pre-candidate, with one segment per voter.
 * During joint consensus, the ring shows whichever set of voters (old or new) needs more votes, and
 * both counts appear beside the node's name.
 */
function getVoteDecorations({ members, votes: given, role }: RaftState): readonly NodeDecoration[] {
  const { voters, old } = members;
  const isYes = (node: NodeId): boolean => getOwnProperty(given, node) === true;
  const both = [voters, old ?? voters].map((group) => ({
    group,
    yes: group.filter(isYes).length,
    notch: getMajoritySize(group.length),
  }));
  const [now, before] = both as [(typeof both)[0], (typeof both)[0]];
  const { group, notch } = before.yes - before.notch < now.yes - now.notch ? before : now;
  const ring: NodeDecoration = {
    kind: 'voters',
    notch,
    voters: group.map((node) => {
      const vote = getOwnProperty(given, node);
      return { node, vote: vote === undefined ? 'pending' : vote ? 'yes' : 'no' };
    }),
    ...(role === 'precandidate' ? { label: 'mark.preVotes' } : { areVotes: true }),
  };
  if (old === null) return [ring];
  return [
    ring,
    { kind: 'count', word: 'count.old', value: `${before.yes}/${before.notch}` },
    { kind: 'count', word: 'count.new', value: `${now.yes}/${now.notch}` },
  ];
}

/**
 * Labels a node as a learner or non-member, even if the node does not know this yet. The status
 * comes from the node's leader or, without one, from the cluster's current configuration. The
 * node's own configuration is used if it is newer.
 */
function getMembershipDecorations(
  world: WorldView,
  node: NodeId,
  { members: own }: RaftState,
): readonly NodeDecoration[] {
  const { leader } = world.node(node).belief;
  const followsLeader = leader !== null && world.node(leader).belief.leader === leader;
  const clusterMembers = followsLeader
    ? (world.node(leader).state as RaftState).members
    : getCurrentClusterConfiguration(world);
  const members =
    clusterMembers === null || own.index > clusterMembers.index ? own : clusterMembers;
  if (isVoter(members, node)) return [];
  if (!members.learners.includes(node))
    return [{ kind: 'token', value: 'out', label: 'mark.outside' }];
  return [
    { kind: 'token', value: '–', label: 'mark.learner' },
    { kind: 'count', word: 'role.learner' },
  ];
}

/**
 * Creates a predicate that tests a node's membership status. The status determines which membership
 * actions the UI offers for the node.
 */
const hasMemberStatus =
  (...statuses: readonly ('voter' | 'learner' | 'outside')[]) =>
  (world: WorldView, node: NodeId): boolean => {
    const members = getCurrentClusterConfiguration(world);
    if (members === null) return false;
    const now = isVoter(members, node)
      ? 'voter'
      : members.learners.includes(node)
        ? 'learner'
        : 'outside';
    return statuses.includes(now);
  };

/**
 * Builds the arc that shows the lease time left on the leader's own clock. The arc is a full circle
 * right after a renewal.
 */
function getLeaseDecoration(s: RaftState, node: NodeId): NodeDecoration {
  const until = { untilUs: s.leaseUntilUs, clock: node };
  return { kind: 'arc', until, wholeUs: s.leaseLengthUs, label: 'mark.lease' };
}

/** Shows the most recent log entries. */
function getLogDecoration(s: RaftState): NodeDecoration {
  const { log } = s.stable;
  const from = Math.max(
    0,
    getLastLogIndex(log) - MAX_LOG_CELLS,
    (s.stable.snapshot?.index ?? 0) - 1,
  );
  const shown: number[] = [];
  for (let i = from; i < getLastLogIndex(log); i++) shown.push(getListItem(log, i)?.term ?? 0);
  return { kind: 'log', first: from + 1, cells: shown, committed: s.commitIndex };
}

function getDecorations(
  state: LayerState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const s = state as RaftState;
  const decorations: NodeDecoration[] = [];
  if (s.role === 'candidate' || s.role === 'precandidate')
    decorations.push(...getVoteDecorations(s));
  if (s.role === 'leader' && s.leaseUntilUs > 0) decorations.push(getLeaseDecoration(s, node));
  const { votedFor, snapshot } = s.stable;
  if (s.role === 'follower' && s.leaderHint === null && votedFor !== null) {
    decorations.push({ kind: 'backs', node: votedFor });
  }
  decorations.push(...getMembershipDecorations(world, node, s));
  if (snapshot !== null) {
    // A log cell fits only four characters, so a snapshot index of 1000 or more is replaced with an
    // ellipsis.
    const value = snapshot.index < 1000 ? `S${snapshot.index}` : 'S…';
    decorations.push({ kind: 'token', value, label: 'mark.snapshot' });
  }
  if (getLastLogIndex(s.stable.log) > 0) decorations.push(getLogDecoration(s));
  return decorations;
}

/**
 * Formats a configuration as `n1, n2, n3; learner n4`. A joint configuration lists the old voters
 * first.
 */
function formatMembers({ voters, old, learners }: ClusterConfiguration): string {
  const now = old === null ? voters.join(', ') : `${old.join(', ')} and ${voters.join(', ')}`;
  return learners.length === 0 ? now : `${now}; learner ${learners.join(', ')}`;
}

/**
 * Formats a log entry's command, such as `x = 1` or `read x`. A command of a service that runs on
 * Raft looks like `n2: create`.
 */
function formatEntry(entry: LogEntry): string {
  if (entry.command === null) return '(no-op)';
  const op = JSON.parse(entry.command) as {
    put?: readonly [string, string];
    get?: string;
    op?: string;
    from?: string;
    members?: ClusterConfiguration;
  };
  if (op.members !== undefined) return `members ${formatMembers(op.members)}`;
  if (op.put !== undefined) return `${op.put[0]} = ${op.put[1]}`;
  if (op.get !== undefined) return `read ${op.get}`;
  return op.op === undefined ? entry.command : [op.from, op.op].filter(Boolean).join(': ');
}

function formatLog(log: RaftLog): Json {
  const from = Math.max(0, getLastLogIndex(log) - MAX_LISTED_ENTRIES);
  const lines: string[] = from > 0 ? [`... ${from} more`] : [];
  for (let i = from; i < getLastLogIndex(log); i++) {
    const entry = getListItem(log, i);
    if (entry !== undefined) lines.push(`${i + 1}: ${formatEntry(entry)} (term ${entry.term})`);
  }
  return lines;
}

function toMilliseconds(us: Micros): number {
  return Math.round(us / 1000);
}

function formatReadResult({ key, value, index }: ServedRead): string {
  return `${key} = ${value ?? 'no value'} (as of index ${index})`;
}

function getVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as RaftState;
  const createVariable = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  const all = [
    createVariable('currentTerm', s.stable.currentTerm, true),
    createVariable('votedFor', s.stable.votedFor, true),
    createVariable('log', formatLog(s.stable.log), true),
    ...(s.stable.snapshot === null
      ? []
      : [createVariable('snapshot', s.stable.snapshot.index, true)]),
    createVariable('role', s.role),
    createVariable('leaderHint', s.leaderHint),
    createVariable('members', formatMembers(s.members)),
    createVariable('commitIndex', s.commitIndex),
    createVariable('lastApplied', s.lastApplied),
    createVariable('machine', s.machine),
  ];
  if (s.role === 'candidate' || s.role === 'precandidate')
    all.push(createVariable('votes', s.votes));
  if (s.role === 'leader') {
    all.push(createVariable('nextIndex', s.nextIndex), createVariable('matchIndex', s.matchIndex));
    if (Object.keys(s.active).length > 0) all.push(createVariable('active', s.active));
    if (s.round > 0)
      all.push(createVariable('round', s.round), createVariable('answeredRound', s.answeredRound));
    if (s.leaseUntilUs > 0) all.push(createVariable('leaseUntil', toMilliseconds(s.leaseUntilUs)));
    if (s.transferee !== null) all.push(createVariable('transferee', s.transferee));
  }
  if (s.reading.length > 0)
    all.push(
      createVariable(
        'reading',
        s.reading.map(({ key }) => key),
      ),
    );
  if (s.answered.length > 0) all.push(createVariable('answered', s.answered.map(formatReadResult)));
  return all;
}

/** Returns the values for the `{{placeholders}}` that any Raft caption may use. */
export function getCommonCaptionValues({
  after,
}: RuleCaptionContext<RaftState, RaftParams>): RuleConditionValues {
  const { voters, old } = after.members;
  return {
    term: after.stable.currentTerm,
    voters: voters.length,
    majority: getMajoritySize(voters.length),
    isJoint: old !== null,
  };
}

export const raftLogs: LogPresentation = {
  kind: 'replica',
  part: 'raft',
  unit: 'term',
  loadVotePredictor: () => import('./votePredictor'),
  read: (state) => {
    const { stable, role, commitIndex } = state as RaftState;
    return {
      lastIndex: getLastLogIndex(stable.log),
      snapshotIndex: stable.snapshot?.index,
      isLeader: role === 'leader',
      getEntry: (index) => {
        const entry = getListItem(stable.log, index - 1);
        return entry && { term: entry.term, isCommitted: index <= commitIndex };
      },
    };
  },
};

export const raftPresentation: Presentation = {
  roles: {
    follower: { glyph: 'plain', word: 'role.follower' },
    precandidate: { glyph: 'electing', word: 'role.precandidate', does: 'mark.precandidate' },
    candidate: { glyph: 'hand', word: 'role.candidate', does: 'mark.candidate' },
    leader: { glyph: 'crown', word: 'role.leader' },
    learner: { glyph: 'plain', word: 'role.learner', passive: true },
    outside: { glyph: 'plain', word: 'role.outside', outside: true, passive: true },
  },
  messages: {
    ...electionMessageStyles,
    ...replicationMessageStyles,
    ...preVoteMessageStyles,
    ...leadershipTransferMessageStyles,
    ...snapshotMessageStyles,
  },
  routine: isRoutine,
  waits: {
    election: { word: 'wait.election', arc: true, detection: true, until: 'until.election' },
    heartbeat: { word: 'wait.heartbeat', arc: false, heartbeat: true },
    quorum: { word: 'wait.quorum', arc: false },
    lease: { word: 'wait.lease', arc: false },
    transfer: { word: 'wait.transfer', arc: true, until: 'until.transfer' },
  },
  periods: (params) => {
    const { heartbeatUs, electionTimeoutUsMax } = params as RaftParams;
    return { routineUs: heartbeatUs, detectionUs: electionTimeoutUsMax };
  },
  electedBy: ({ began }) => (began ? null : 'why.elected'),
  underLeader: describeUnusualClusterStatus,
  aboutNodes: {
    add: hasMemberStatus('outside'),
    addLearner: hasMemberStatus('outside'),
    promote: hasMemberStatus('learner'),
    demote: hasMemberStatus('voter'),
    remove: hasMemberStatus('voter', 'learner'),
    // Never offer the `change` action on a single node. It affects several nodes, so only scenarios
    // can use it.
    change: () => false,
  },
  badge: (state) => ({ word: 'badge.term', value: (state as RaftState).stable.currentTerm }),
  roundClauses,
  sentences: buildCaptionFunctions(raftRuleTable, getCommonCaptionValues),
  variables: getVariables,
  keyVariables: ['votedFor'],
  summaryVariables: ['currentTerm', 'votedFor', 'members'],
  logs: raftLogs,
  decorations: getDecorations,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: [
      'about.differs.1',
      'about.differs.2',
      'about.differs.3',
      'about.differs.4',
      'about.differs.wipe',
    ],
  },
  deviations: [{ key: 'about.differs.wipe', appliesTo: didStepWipeLog }],
  layout: 'circle',
  texts: { en: { ...raftEnglishTexts, ...clusterStatusTexts } },
};
