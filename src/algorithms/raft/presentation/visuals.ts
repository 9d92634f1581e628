/**
 * Presentation of Raft: glyphs, pills, arcs, the quorum ring and log cells. Contains only data and
 * pure functions of state; the UI does the drawing.
 */
import type {
  AnyMessage,
  Face,
  Json,
  NodeId,
  Ornament,
  PartState,
  Micros,
  Values,
  WorldView,
} from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { at } from '../../../lib/list';
import { majority } from '../../shared/quorum';
import { sentencesOf } from '../../../sdk/ruleTable';
import type { Told } from '../../../sdk/ruleTable';
import { wipesLog } from '../../shared/deviations';
import { membersNow } from '../protocol/authority';
import { lastIndex } from '../protocol/log';
import { isVoter } from '../protocol/members';
import { electionMessages } from './electionRules';
import { preVoteMessages } from './preVoteRules';
import { isHeartbeat, replicationMessages } from './replicationRules';
import { table } from './rules';
import { snapshotMessages } from './snapshotRules';
import { transferMessages } from './transferRules';
import { en } from './texts';
import { underLeader, underLeaderTexts } from './underLeader';
import type {
  Answer,
  AppendEntriesReply,
  Configuration,
  Entry,
  Log,
  RaftParams,
  RaftState,
} from '../protocol/types';

/** The number of log cells that fit beside a node. */
const CELLS = 8;
/** The number of log entries shown in the Node panel. */
const LISTED = 12;

function isRoutine(message: AnyMessage): boolean {
  if (message.type === 'AppendEntries') return isHeartbeat(message);
  if (message.type !== 'AppendEntriesReply') return false;
  return (message as AnyMessage & AppendEntriesReply).success;
}

/**
 * Builds the quorum ring of a candidate or pre-candidate, with one segment per voter. In a joint
 * configuration, the ring shows the group that needs more votes, and both counts appear beside the
 * node's name.
 */
function votes({ members, votes: given, role }: RaftState): readonly Ornament[] {
  const { voters, old } = members;
  const isYes = (node: NodeId): boolean => getOwn(given, node) === true;
  const both = [voters, old ?? voters].map((group) => ({
    group,
    yes: group.filter(isYes).length,
    notch: majority(group.length),
  }));
  const [now, before] = both as [(typeof both)[0], (typeof both)[0]];
  const { group, notch } = before.yes - before.notch < now.yes - now.notch ? before : now;
  const ring: Ornament = {
    kind: 'voters',
    notch,
    voters: group.map((node) => {
      const vote = getOwn(given, node);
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
 * Marks a learner or non-member, even if the node does not know its status yet. Uses the
 * configuration of the node's leader (two leaders may differ) or else the one in effect, unless the
 * node's own is newer.
 */
function standing(
  world: WorldView,
  node: NodeId,
  { members: own }: RaftState,
): readonly Ornament[] {
  const { leader } = world.node(node).belief;
  const isLed = leader !== null && world.node(leader).belief.leader === leader;
  const theirs = isLed ? (world.node(leader).state as RaftState).members : membersNow(world);
  const members = theirs === null || own.index > theirs.index ? own : theirs;
  if (isVoter(members, node)) return [];
  if (!members.learners.includes(node))
    return [{ kind: 'token', value: 'out', label: 'mark.outside' }];
  return [
    { kind: 'token', value: '–', label: 'mark.learner' },
    { kind: 'count', word: 'role.learner' },
  ];
}

/**
 * Creates a predicate that tests a node's status in the current configuration, which decides the
 * membership actions offered for it.
 */
const isNow =
  (...standings: readonly ('voter' | 'learner' | 'outside')[]) =>
  (world: WorldView, node: NodeId): boolean => {
    const members = membersNow(world);
    if (members === null) return false;
    const now = isVoter(members, node)
      ? 'voter'
      : members.learners.includes(node)
        ? 'learner'
        : 'outside';
    return standings.includes(now);
  };

/**
 * The lease arc runs on the leader's own clock. A full ring is the time that was left at the last
 * renewal.
 */
function lease(s: RaftState, node: NodeId): Ornament {
  const until = { untilUs: s.leaseUntilUs, clock: node };
  return { kind: 'arc', until, wholeUs: s.leaseLengthUs, label: 'mark.lease' };
}

/** Shows the most recent log entries. */
function cells(s: RaftState): Ornament {
  const { log } = s.stable;
  const from = Math.max(0, lastIndex(log) - CELLS, (s.stable.snapshot?.index ?? 0) - 1);
  const shown: number[] = [];
  for (let i = from; i < lastIndex(log); i++) shown.push(at(log, i)?.term ?? 0);
  return { kind: 'log', first: from + 1, cells: shown, committed: s.commitIndex };
}

function ornaments(state: PartState, world: WorldView, node: NodeId): readonly Ornament[] {
  const s = state as RaftState;
  const worn: Ornament[] = [];
  if (s.role === 'candidate' || s.role === 'precandidate') worn.push(...votes(s));
  if (s.role === 'leader' && s.leaseUntilUs > 0) worn.push(lease(s, node));
  const { votedFor, snapshot } = s.stable;
  if (s.role === 'follower' && s.leaderHint === null && votedFor !== null) {
    worn.push({ kind: 'backs', node: votedFor });
  }
  worn.push(...standing(world, node, s));
  if (snapshot !== null) {
    // A token has room for four characters.
    const value = snapshot.index < 1000 ? `S${snapshot.index}` : 'S…';
    worn.push({ kind: 'token', value, label: 'mark.snapshot' });
  }
  if (lastIndex(s.stable.log) > 0) worn.push(cells(s));
  return worn;
}

/**
 * Formats a configuration as `n1, n2, n3; learner n4`. A joint configuration lists the old voters
 * first.
 */
function membersText({ voters, old, learners }: Configuration): string {
  const now = old === null ? voters.join(', ') : `${old.join(', ')} and ${voters.join(', ')}`;
  return learners.length === 0 ? now : `${now}; learner ${learners.join(', ')}`;
}

/**
 * Formats an entry's command as `x = 1` or `read x`, or as `n2: create` for a service built on the
 * log.
 */
function requestText(entry: Entry): string {
  if (entry.command === null) return '(no-op)';
  const op = JSON.parse(entry.command) as {
    put?: readonly [string, string];
    get?: string;
    op?: string;
    from?: string;
    members?: Configuration;
  };
  if (op.members !== undefined) return `members ${membersText(op.members)}`;
  if (op.put !== undefined) return `${op.put[0]} = ${op.put[1]}`;
  if (op.get !== undefined) return `read ${op.get}`;
  return op.op === undefined ? entry.command : [op.from, op.op].filter(Boolean).join(': ');
}

function listed(log: Log): Json {
  const from = Math.max(0, lastIndex(log) - LISTED);
  const lines: string[] = from > 0 ? [`... ${from} more`] : [];
  for (let i = from; i < lastIndex(log); i++) {
    const entry = at(log, i);
    if (entry !== undefined) lines.push(`${i + 1}: ${requestText(entry)} (term ${entry.term})`);
  }
  return lines;
}

function inMs(us: Micros): number {
  return Math.round(us / 1000);
}

function answerText({ key, value, index }: Answer): string {
  return `${key} = ${value ?? 'no value'} (as of index ${index})`;
}

function variables(state: PartState): ReturnType<Face['variables']> {
  const s = state as RaftState;
  const one = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  const all = [
    one('currentTerm', s.stable.currentTerm, true),
    one('votedFor', s.stable.votedFor, true),
    one('log', listed(s.stable.log), true),
    ...(s.stable.snapshot === null ? [] : [one('snapshot', s.stable.snapshot.index, true)]),
    one('role', s.role),
    one('leaderHint', s.leaderHint),
    one('members', membersText(s.members)),
    one('commitIndex', s.commitIndex),
    one('lastApplied', s.lastApplied),
    one('machine', s.machine),
  ];
  if (s.role === 'candidate' || s.role === 'precandidate') all.push(one('votes', s.votes));
  if (s.role === 'leader') {
    all.push(one('nextIndex', s.nextIndex), one('matchIndex', s.matchIndex));
    if (Object.keys(s.active).length > 0) all.push(one('active', s.active));
    if (s.round > 0) all.push(one('round', s.round), one('answeredRound', s.answeredRound));
    if (s.leaseUntilUs > 0) all.push(one('leaseUntil', inMs(s.leaseUntilUs)));
    if (s.transferee !== null) all.push(one('transferee', s.transferee));
  }
  if (s.reading.length > 0)
    all.push(
      one(
        'reading',
        s.reading.map(({ key }) => key),
      ),
    );
  if (s.answered.length > 0) all.push(one('answered', s.answered.map(answerText)));
  return all;
}

/** Placeholder values available to every caption. */
function common({ after }: Told<RaftState, RaftParams>): Values {
  const { voters, old } = after.members;
  return {
    term: after.stable.currentTerm,
    voters: voters.length,
    majority: majority(voters.length),
    isJoint: old !== null,
  };
}

export const face: Face = {
  roles: {
    follower: { glyph: 'plain', word: 'role.follower' },
    precandidate: { glyph: 'electing', word: 'role.precandidate', does: 'mark.precandidate' },
    candidate: { glyph: 'hand', word: 'role.candidate', does: 'mark.candidate' },
    leader: { glyph: 'crown', word: 'role.leader' },
    learner: { glyph: 'plain', word: 'role.learner', passive: true },
    outside: { glyph: 'plain', word: 'role.outside', outside: true, passive: true },
  },
  messages: {
    ...electionMessages,
    ...replicationMessages,
    ...preVoteMessages,
    ...transferMessages,
    ...snapshotMessages,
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
  underLeader,
  aboutNodes: {
    add: isNow('outside'),
    addLearner: isNow('outside'),
    promote: isNow('learner'),
    demote: isNow('voter'),
    remove: isNow('voter', 'learner'),
    // This action targets several nodes, so it is only available in scenarios and is not offered
    // for a single node.
    change: () => false,
  },
  badge: (state) => ({ word: 'badge.term', value: (state as RaftState).stable.currentTerm }),
  sentences: sentencesOf(table, common),
  variables,
  ornaments,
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
  deviations: [{ key: 'about.differs.wipe', appliesTo: wipesLog }],
  layout: 'circle',
  texts: { en: { ...en, ...underLeaderTexts } },
};
