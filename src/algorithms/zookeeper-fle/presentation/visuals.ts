/**
 * Defines how ZooKeeper FLE is drawn: the style of each message, and the votes, timers and log
 * shown beside each server. Contains only data and pure functions.
 */
import type {
  AnyMessage,
  LeaderlessExplanation,
  Presentation,
  Json,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  LogPresentation,
  WorldView,
} from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/getOwnProperty';
import { getListItem } from '../../../lib/persistentList';
import { getMajoritySize } from '../../shared/quorum';
import { buildCaptionFunctions, buildCaptionTexts } from '../../../sdk/ruleTable';
import { didStepBlockOnDisk } from '../../shared/stepPredicates';
import { roundClauses } from './roundClauses';
import { getCommonFleCaptionValues, fleRuleTable } from './rules';
import { fleEnglishTexts } from './texts';
import type {
  AckEpochMessage,
  FleParams,
  FleServerState,
  TransactionLog,
  VoteNotification,
} from '../protocol/types';
import { isSameVote } from '../protocol/voteComparison';
import { getZxidEpoch, countEntriesUpToZxid, formatZxid } from '../protocol/zxid';

/** The number of log entries that fit beside a node. */
const MAX_LOG_CELLS = 8;
/** The maximum number of transactions listed in the Node panel. */
const MAX_LISTED_ENTRIES = 12;

function createMessageStyle(
  word: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): MessageStyle {
  return { word: `word.${word}`, initial, shape, color };
}

const VOTE_STYLES: { readonly [state: string]: MessageStyle } = {
  LOOKING: createMessageStyle('looking', 'N', 'request', 'ask'),
  FOLLOWING: createMessageStyle('following', 'N', 'answer', 'quiet'),
  LEADING: createMessageStyle('leading', 'N', 'announce', 'lead'),
};
const JOIN = createMessageStyle('followerInfo', 'FI', 'request', 'ask');
const EPOCH = createMessageStyle('leaderInfo', 'LI', 'announce', 'lead');
const AGREED = createMessageStyle('ackEpoch', 'AE', 'grant', 'yes');
const ALREADY_ACCEPTED = createMessageStyle('ackEpochAgain', 'AE', 'answer', 'quiet');
const NEW_LEADER = createMessageStyle('newLeader', 'NL', 'announce', 'lead');
const STORED = createMessageStyle('ack', 'A', 'grant', 'yes');
const UP_TO_DATE = createMessageStyle('upToDate', 'UTD', 'announce', 'lead');
const PROPOSAL = createMessageStyle('proposal', 'PR', 'announce', 'lead');
const COMMIT = createMessageStyle('commit', 'CM', 'announce', 'lead');
const PING = createMessageStyle('ping', 'P', 'routine', 'quiet');
const CLOSED = createMessageStyle('close', 'CL', 'refusal', 'no');

/**
 * Labels a vote message with its candidate only. The details panel shows the vote's epoch and
 * transaction ID.
 */
function vote(message: AnyMessage): MessageStyle {
  const { leader, state } = message as AnyMessage & VoteNotification;
  return { ...(VOTE_STYLES[state] ?? CLOSED), carries: leader };
}

const withEpoch =
  (presentation: MessageStyle) =>
  ({ epoch }: AnyMessage): MessageStyle => ({ ...presentation, carries: Number(epoch) });

/** Shows for each server whether its vote matches this server's, differs, or has not arrived. */
function createVotesDecoration(s: FleServerState, world: WorldView): NodeDecoration {
  const wanted = { ...s.vote, round: s.round, state: s.state };
  return {
    kind: 'voters',
    notch: getMajoritySize(world.candidates.length),
    label: 'fle.votes',
    voters: world.candidates.map((node) => {
      const received = getOwnProperty(s.recvset, node);
      return {
        node,
        vote: received === undefined ? 'pending' : isSameVote(received, wanted) ? 'yes' : 'no',
      };
    }),
  };
}

/**
 * Shows which servers have joined an elected server: first by accepting its epoch, then by
 * synchronizing their logs.
 */
function createJoinedDecoration(s: FleServerState, world: WorldView): NodeDecoration {
  const hasJoined = (node: NodeId): boolean => {
    const learner = getOwnProperty(s.learners, node);
    if (s.zab === 'SYNCHRONIZATION') return learner !== undefined && learner.acked !== null;
    return s.epoch > 0 ? learner?.counts === true : learner !== undefined;
  };
  return {
    kind: 'voters',
    notch: getMajoritySize(world.candidates.length),
    label: 'fle.joined',
    voters: world.candidates.map((node) => ({ node, vote: hasJoined(node) ? 'yes' : 'pending' })),
  };
}

/** Shows the last log entries, each labeled with its epoch. */
function createLogDecoration({ stable: { log }, committed }: FleServerState): NodeDecoration {
  const from = Math.max(0, log.length - MAX_LOG_CELLS);
  const shown: number[] = [];
  for (let i = from; i < log.length; i++) shown.push(getZxidEpoch(getListItem(log, i)?.zxid ?? 0));
  return {
    kind: 'log',
    first: from + 1,
    cells: shown,
    committed: Math.max(0, countEntriesUpToZxid(log, committed)),
  };
}

function getDecorations(state: LayerState, world: WorldView): readonly NodeDecoration[] {
  const s = state as FleServerState;
  const decorations: NodeDecoration[] = [];
  // Once a quorum agrees, the ring drawn around the node shows the final wait for better votes,
  // instead of the votes themselves.
  if (s.finalizing)
    decorations.push({ kind: 'window', timer: 'finalize', label: 'until.finalize' });
  else if (s.state === 'LOOKING') decorations.push(createVotesDecoration(s, world));
  if (s.state === 'LEADING' && s.zab !== 'BROADCAST')
    decorations.push(createJoinedDecoration(s, world));
  if (s.stable.log.length > 0) decorations.push(createLogDecoration(s));
  return decorations;
}

function formatRequest(command: string | null): string {
  if (command === null) return 'initial entry';
  const op = JSON.parse(command) as { put?: readonly [string, string]; get?: string };
  if (op.put !== undefined) return `${op.put[0]} = ${op.put[1]}`;
  return op.get === undefined ? command : `read ${op.get}`;
}

function formatLog(log: TransactionLog): Json {
  const from = Math.max(0, log.length - MAX_LISTED_ENTRIES);
  const lines: string[] = from > 0 ? [`... ${from} more`] : [];
  for (let i = from; i < log.length; i++) {
    const entry = getListItem(log, i);
    if (entry !== undefined)
      lines.push(`${formatZxid(entry.zxid)}: ${formatRequest(entry.command)}`);
  }
  return lines;
}

/** Formats a vote as its candidate, epoch and last zxid. */
function formatVote({ leader, peerEpoch, zxid }: FleServerState['vote']): string {
  return `${leader} (epoch ${peerEpoch}, zxid ${formatZxid(zxid)})`;
}

function formatVotes(votes: FleServerState['recvset'], world: readonly NodeId[]): Json {
  return world.flatMap((node) => {
    const vote = getOwnProperty(votes, node);
    return vote === undefined ? [] : [`${node}, ${vote.state}: ${formatVote(vote)}`];
  });
}

function getVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as FleServerState;
  const createVariable = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  const all = [
    createVariable('acceptedEpoch', s.stable.acceptedEpoch, true),
    createVariable('currentEpoch', s.stable.currentEpoch, true),
    createVariable('log', formatLog(s.stable.log), true),
    createVariable('state', s.state),
    createVariable('zab', s.zab),
    createVariable('round', s.round),
    createVariable('vote', formatVote(s.vote)),
    createVariable('committed', formatZxid(s.committed)),
  ];
  if (s.state === 'LOOKING') {
    // `Object.keys` lists the votes in arrival order. That order affects only the display, not the
    // simulation.
    all.push(createVariable('recvset', formatVotes(s.recvset, Object.keys(s.recvset))));
    all.push(
      createVariable('outofelection', formatVotes(s.outofelection, Object.keys(s.outofelection))),
    );
  }
  if (s.state === 'LEADING') {
    all.push(createVariable('epoch', s.epoch), createVariable('learners', Object.keys(s.learners)));
  }
  return all;
}

/**
 * Reports the elected server that is still waiting for a quorum to join it. Returns null unless
 * exactly one live server is in that state.
 */
function getAwaitedQuorum({ candidates, node }: WorldView): LeaderlessExplanation | null {
  const [elected, second] = candidates.filter((id) => node(id).up && node(id).role === 'elected');
  if (elected === undefined || second !== undefined) return null;
  return { key: 'awaits.joined', values: { node: elected } };
}

export const fleLogs: LogPresentation = {
  kind: 'replica',
  part: 'fle',
  unit: 'epoch',
  loadVotePredictor: () => import('./votePredictor'),
  read: (state) => {
    const { stable, state: peerState, committed } = state as FleServerState;
    return {
      lastIndex: stable.log.length,
      isLeader: peerState === 'LEADING',
      getEntry: (index) => {
        const zxid = getListItem(stable.log, index - 1)?.zxid;
        if (zxid === undefined) return null;
        return {
          term: getZxidEpoch(zxid),
          label: formatZxid(zxid),
          isCommitted: zxid <= committed,
        };
      },
    };
  },
};

export const presentation: Presentation = {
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
    LEADERINFO: withEpoch(EPOCH),
    ACKEPOCH: (m) =>
      (m as AnyMessage & AckEpochMessage).currentEpoch === null ? ALREADY_ACCEPTED : AGREED,
    NEWLEADER: withEpoch(NEW_LEADER),
    ACK: () => STORED,
    UPTODATE: withEpoch(UP_TO_DATE),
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
  electedBy: ({ began }) => (began ? null : 'why.bestVote'),
  explainNoLeader: getAwaitedQuorum,
  badge: (state) => ({
    word: 'badge.epoch',
    value: (state as FleServerState).stable.acceptedEpoch,
  }),
  roundClauses,
  sentences: buildCaptionFunctions(fleRuleTable, getCommonFleCaptionValues),
  variables: getVariables,
  keyVariables: ['vote'],
  summaryVariables: ['currentEpoch', 'vote'],
  logs: fleLogs,
  decorations: getDecorations,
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
        didStepBlockOnDisk(step, (step.params as FleParams).pingEveryUs) &&
        step.world.node(step.node ?? '').kind === 'replica',
    },
  ],
  layout: 'circle',
  texts: { en: { ...fleEnglishTexts, ...buildCaptionTexts(fleRuleTable) } },
};
