/**
 * Presentation of ZooKeeper FLE: message styles and decorations for votes, the finalize wait and
 * the log. Contains only data and pure functions, with no rendering.
 */
import type {
  AnyMessage,
  Awaited,
  Face,
  Json,
  MessageFace,
  NodeId,
  Ornament,
  PartState,
  WorldView,
} from '../../../engine/protocol';
import { getOwn } from '../../../lib/getOwn';
import { at } from '../../../lib/list';
import { majority } from '../../shared/quorum';
import { sentencesOf, textsOf } from '../../../sdk/ruleTable';
import { blocksOnDisk } from '../../shared/deviations';
import { common, table } from './rules';
import { en } from './texts';
import type { AckEpoch, FleParams, FleState, Log, Notification } from '../protocol/types';
import { isSame } from '../protocol/votes';
import { epochOf, lengthUpTo, shownZxid } from '../protocol/zxid';

/** The number of log entries that fit beside a node. */
const CELLS = 8;
/** The maximum number of transactions listed in the Node panel. */
const LISTED = 12;

function look(
  word: string,
  initial: string,
  shape: MessageFace['shape'],
  colour: MessageFace['colour'],
): MessageFace {
  return { word: `word.${word}`, initial, shape, colour };
}

const VOTES: { readonly [state: string]: MessageFace } = {
  LOOKING: look('looking', 'N', 'request', 'ask'),
  FOLLOWING: look('following', 'N', 'answer', 'quiet'),
  LEADING: look('leading', 'N', 'announce', 'lead'),
};
const JOIN = look('followerInfo', 'FI', 'request', 'ask');
const EPOCH = look('leaderInfo', 'LI', 'announce', 'lead');
const AGREED = look('ackEpoch', 'AE', 'grant', 'yes');
const KNOWN = look('ackEpochAgain', 'AE', 'answer', 'quiet');
const NEW_LEADER = look('newLeader', 'NL', 'announce', 'lead');
const STORED = look('ack', 'A', 'grant', 'yes');
const UP_TO_DATE = look('upToDate', 'UTD', 'announce', 'lead');
const PROPOSAL = look('proposal', 'PR', 'announce', 'lead');
const COMMIT = look('commit', 'CM', 'announce', 'lead');
const PING = look('ping', 'P', 'routine', 'quiet');
const CLOSED = look('close', 'CL', 'refusal', 'no');

/** A vote message shows only its candidate. The panel shows the epoch and zxid. */
function vote(message: AnyMessage): MessageFace {
  const { leader, state } = message as AnyMessage & Notification;
  return { ...(VOTES[state] ?? CLOSED), carries: leader };
}

const numbered =
  (face: MessageFace) =>
  ({ epoch }: AnyMessage): MessageFace => ({ ...face, carries: Number(epoch) });

/** Shows for each server whether its vote matches this server's, differs, or has not arrived. */
function voters(s: FleState, world: WorldView): Ornament {
  const wanted = { ...s.vote, round: s.round, state: s.state };
  return {
    kind: 'voters',
    notch: majority(world.candidates.length),
    label: 'fle.votes',
    voters: world.candidates.map((node) => {
      const said = getOwn(s.recvset, node);
      return { node, vote: said === undefined ? 'pending' : isSame(said, wanted) ? 'yes' : 'no' };
    }),
  };
}

/**
 * Shows which servers have joined an elected server: first by accepting its epoch, then by
 * synchronizing their logs.
 */
function joined(s: FleState, world: WorldView): Ornament {
  const isIn = (node: NodeId): boolean => {
    const learner = getOwn(s.learners, node);
    if (s.zab === 'SYNCHRONIZATION') return learner !== undefined && learner.acked !== null;
    return s.epoch > 0 ? learner?.counts === true : learner !== undefined;
  };
  return {
    kind: 'voters',
    notch: majority(world.candidates.length),
    label: 'fle.joined',
    voters: world.candidates.map((node) => ({ node, vote: isIn(node) ? 'yes' : 'pending' })),
  };
}

/** Shows the last log entries, each labeled with its epoch. */
function cells({ stable: { log }, committed }: FleState): Ornament {
  const from = Math.max(0, log.length - CELLS);
  const shown: number[] = [];
  for (let i = from; i < log.length; i++) shown.push(epochOf(at(log, i)?.zxid ?? 0));
  return {
    kind: 'log',
    first: from + 1,
    cells: shown,
    committed: Math.max(0, lengthUpTo(log, committed)),
  };
}

function ornaments(state: PartState, world: WorldView): readonly Ornament[] {
  const s = state as FleState;
  const worn: Ornament[] = [];
  // Once a quorum agrees, the finalize timer replaces the votes on the ring around the node.
  if (s.finalizing) worn.push({ kind: 'window', timer: 'finalize', label: 'until.finalize' });
  else if (s.state === 'LOOKING') worn.push(voters(s, world));
  if (s.state === 'LEADING' && s.zab !== 'BROADCAST') worn.push(joined(s, world));
  if (s.stable.log.length > 0) worn.push(cells(s));
  return worn;
}

function requestText(command: string | null): string {
  if (command === null) return 'initial entry';
  const op = JSON.parse(command) as { put?: readonly [string, string]; get?: string };
  if (op.put !== undefined) return `${op.put[0]} = ${op.put[1]}`;
  return op.get === undefined ? command : `read ${op.get}`;
}

function listed(log: Log): Json {
  const from = Math.max(0, log.length - LISTED);
  const lines: string[] = from > 0 ? [`... ${from} more`] : [];
  for (let i = from; i < log.length; i++) {
    const entry = at(log, i);
    if (entry !== undefined) lines.push(`${shownZxid(entry.zxid)}: ${requestText(entry.command)}`);
  }
  return lines;
}

/** Formats a vote as its candidate, epoch and last zxid. */
function voteText({ leader, peerEpoch, zxid }: FleState['vote']): string {
  return `${leader} (epoch ${peerEpoch}, zxid ${shownZxid(zxid)})`;
}

function votesText(votes: FleState['recvset'], world: readonly NodeId[]): Json {
  return world.flatMap((node) => {
    const vote = getOwn(votes, node);
    return vote === undefined ? [] : [`${node}, ${vote.state}: ${voteText(vote)}`];
  });
}

function variables(state: PartState): ReturnType<Face['variables']> {
  const s = state as FleState;
  const one = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  const all = [
    one('acceptedEpoch', s.stable.acceptedEpoch, true),
    one('currentEpoch', s.stable.currentEpoch, true),
    one('log', listed(s.stable.log), true),
    one('state', s.state),
    one('zab', s.zab),
    one('round', s.round),
    one('vote', voteText(s.vote)),
    one('committed', shownZxid(s.committed)),
  ];
  if (s.state === 'LOOKING') {
    // The keys are in arrival order, which affects only the display.
    all.push(one('recvset', votesText(s.recvset, Object.keys(s.recvset))));
    all.push(one('outofelection', votesText(s.outofelection, Object.keys(s.outofelection))));
  }
  if (s.state === 'LEADING') {
    all.push(one('epoch', s.epoch), one('learners', Object.keys(s.learners)));
  }
  return all;
}

/**
 * Reports the elected server that is still waiting for a quorum to join it. Returns null unless
 * exactly one live server is in that state.
 */
function awaits({ candidates, node }: WorldView): Awaited | null {
  const [elected, second] = candidates.filter((id) => node(id).up && node(id).role === 'elected');
  if (elected === undefined || second !== undefined) return null;
  return { key: 'awaits.joined', values: { node: elected } };
}

export const face: Face = {
  roles: {
    looking: { glyph: 'waiting', word: 'role.looking', does: 'mark.looking' },
    joining: { glyph: 'plain', word: 'role.joining' },
    following: { glyph: 'plain', word: 'role.following' },
    elected: { glyph: 'hand', word: 'role.elected', does: 'mark.elected' },
    leading: { glyph: 'crown', word: 'role.leading' },
  },
  messages: {
    NOTIFICATION: vote,
    FOLLOWERINFO: () => JOIN,
    LEADERINFO: numbered(EPOCH),
    ACKEPOCH: (m) => ((m as AnyMessage & AckEpoch).currentEpoch === null ? KNOWN : AGREED),
    NEWLEADER: numbered(NEW_LEADER),
    ACK: () => STORED,
    UPTODATE: numbered(UP_TO_DATE),
    PROPOSAL: () => PROPOSAL,
    COMMIT: () => COMMIT,
    PING: () => PING,
    CLOSE: () => CLOSED,
  },
  routine: ({ type }) => type === 'PING',
  waits: {
    syncLimit: { word: 'wait.syncLimit', arc: true, detection: true, until: 'until.syncLimit' },
    finalize: { word: 'wait.finalize', arc: false },
    resend: { word: 'wait.resend', arc: false },
    connect: { word: 'wait.connect', arc: false },
    initLimit: { word: 'wait.initLimit', arc: false },
    ping: { word: 'wait.ping', arc: false, heartbeat: true },
  },
  periods: (params) => {
    const { pingEveryUs, syncLimitUs } = params as FleParams;
    return { routineUs: pingEveryUs, detectionUs: syncLimitUs };
  },
  electedBy: ({ began }) => (began ? null : 'why.joined'),
  awaits,
  badge: (state) => ({ word: 'badge.epoch', value: (state as FleState).stable.acceptedEpoch }),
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
      'about.differs.disk',
    ],
  },
  deviations: [
    {
      key: 'about.differs.disk',
      appliesTo: (step) =>
        blocksOnDisk(step, (step.params as FleParams).pingEveryUs) &&
        step.world.node(step.node ?? '').kind === 'replica',
    },
  ],
  layout: 'circle',
  texts: { en: { ...en, ...textsOf(table) } },
};
