/**
 * Describes how the UI draws the ring elections: the ID that each node represents, the ID it last
 * discarded, and the ID in each message. Contains only data and pure functions of node state.
 */
import type {
  AnyMessage,
  Json,
  LayerState,
  MessageStyle,
  NodeId,
  NodeDecoration,
  TranslatablePhrase,
  WorldView,
} from '../../../engine/protocol';
import { formatNameList } from '../../../lib/formatNameList';
import { createParamTexts } from '../../../sdk/params';
import { listVariables } from '../../../sdk/styles';
import type { Variables } from '../../../sdk/styles';
import type { PresentationOptions } from '../../../sdk/types';
import { getRingNeighbor } from '../../shared/ringNeighbor';
import { params as allParams } from '../protocol/params';
import type { Params, State } from '../protocol/types';
import { getCaptionValues } from './captionValues';
import {
  createStrandedNodeDetector,
  explainLastingSplitBrain,
  needsIntactRing,
} from './strandedNodes';
import { highestIdTexts, texts } from './texts';

type Style = Partial<MessageStyle>;

/** Extends a message style to show the ID that the message carries. */
function withCarriedId(style: Style): (message: AnyMessage) => Style {
  return ({ id }) => ({ ...style, carries: Number(id) });
}

const ANNOUNCEMENT: Style = { word: 'word.elected', shape: 'announce', color: 'lead' };
const ELECTED = withCarriedId({ ...ANNOUNCEMENT, initial: 'ED' });
const ACK = { word: 'word.ack', initial: 'ACK' };
const PING = { label: 'Alive?', word: 'word.ping', initial: 'PI' };
const PONG = { label: 'Alive', word: 'word.pong', initial: 'PO' };

/**
 * Builds the badge drawn on a node, which shows the ID that the node represents and the ID it last
 * discarded.
 */
function getDecorations(s: State, world: WorldView, node: NodeId): readonly NodeDecoration[] {
  const { status, tid, swallowed } = s;
  const value = tid ?? world.node(node).priority;
  const isRunning = status === 'running';
  return [
    {
      kind: 'token',
      value,
      label: tid !== null && isRunning ? 'ring.standsFor' : 'ring.id',
      ...(swallowed !== null && isRunning && { swallowed }),
      ...(String(value) === node && !(tid !== null && isRunning) && { isName: true }),
    },
  ];
}

/**
 * Returns the node that this node currently sends to. That is the node whose ACK it awaits, if any,
 * or else the next node on the ring. A node that is down or cut off is passed over once this node
 * has skipped it.
 */
function getCurrentSuccessor(state: LayerState, world: WorldView, node: NodeId): NodeId {
  const all = world.candidates;
  const { unacked, acknowledgedBy } = state as State;
  const awaited = unacked.at(-1);
  if (awaited !== undefined) return awaited.to;
  let to = getRingNeighbor(all, node, 'right');
  if (acknowledgedBy === null) return to;
  while (to !== acknowledgedBy && !(world.node(to).up && world.linked(node, to)))
    to = getRingNeighbor(all, to, 'right');
  return to;
}

/** `own` holds the variables that only one variant uses. */
function getVariables(s: State, own: { readonly [name: string]: Json } = {}): Variables {
  const { status, leader, swallowed, awaitingPong, bids } = s;
  const unacked = s.unacked.map(({ to, token }) => `${token.type} to ${to}`);
  return [
    ...listVariables({ id: s.stable.id }, { durable: true }),
    ...listVariables({ status, leader, swallowed, unacked, awaitingPong, bids, ...own }),
  ];
}

const shared: PresentationOptions = {
  roles: {
    idle: { label: 'non-participant' },
    running: { label: 'candidate', glyph: 'hand' },
    outbid: { label: 'relay', glyph: 'waiting' },
    follower: {},
    leader: { glyph: 'crown' },
  },
  timers: {
    ping: { label: 'ping timer', detection: true },
    pingWait: { label: 'ping timeout', detection: false, until: 'until.pingWait' },
    ackWait: { label: 'ACK timeout' },
    restart: { label: 'election timeout' },
  },
  periods: ({ pingEveryUs, pingWaitUs }: Params) => ({
    routineUs: pingEveryUs,
    detectionUs: pingEveryUs + pingWaitUs,
  }),
  electedBy: ({ node, world, params, began }) => {
    const { winner } = params as Params;
    const ranks = world.candidates.map((id) => world.node(id).priority);
    const best = winner === 'max' ? Math.max(...ranks) : Math.min(...ranks);
    if (world.node(node).priority === best) return `why.top.${winner}`;
    return began ? null : `why.won.${winner}`;
  },
  getCaptionValues,
  joinReason: 'asked',
  variables: getVariables,
  keyVariables: ['swallowed'],
  summaryVariables: ['leader'],
  decorations: getDecorations,
  nodeView: { decorations: getDecorations },
  layout: 'ring',
  needsIntactRing,
  assumesNoLoss: true,
  explainSplitBrain: explainLastingSplitBrain,
  ring: { bothWays: () => false, next: getCurrentSuccessor },
  stranded: createStrandedNodeDetector({ isBidirectional: false, canReelect: true }),
  // Every variant has the labels of all parameters, including those that it cannot set.
  texts: { ...createParamTexts(allParams), ...texts },
};

export const changRobertsPresentation: PresentationOptions = {
  ...shared,
  messages: {
    ELECTION: withCarriedId({ word: 'word.election', initial: 'E' }),
    ELECTED,
    ACK,
    PING,
    PONG,
  },
};

/** An initiator runs the election for whichever node wins, so it is not "trying to get elected". */
function describeElection({ candidates, node }: WorldView): TranslatablePhrase | null {
  if (candidates.some((id) => node(id).belief.leader === id)) return null;
  const live = candidates.map(node).filter(({ up }) => up);
  const initiators = live.filter(({ role }) => role === 'running').map(({ id }) => id);
  if (initiators.length > 0)
    return { key: 'awaits.initiators', values: { nodes: formatNameList(initiators) } };
  const winner = live.find(
    ({ id, role }) => role === 'outbid' && live.some(({ belief }) => belief.leader === id),
  );
  return winner ? { key: 'awaits.winner', values: { node: winner.id } } : null;
}

/** After a restart, attempts count on from a random number of up to nine digits, of which only the end changes. */
const formatAttempt = (attempt: number): string | number =>
  attempt < 100_000 ? attempt : `random (…${String(attempt).slice(-3)})`;

export const highestIdPresentation: PresentationOptions = {
  ...changRobertsPresentation,
  roles: {
    ...shared.roles,
    running: { label: 'initiator', glyph: 'hand' },
    outbid: { label: 'participant', glyph: 'waiting' },
  },
  variables: (s: State) =>
    getVariables(s, { attempt: s.serial })
      .filter(({ name }) => name !== 'swallowed' && name !== 'bids')
      .map((one) => (one.name === 'attempt' ? { ...one, shown: formatAttempt(s.serial) } : one)),
  keyVariables: ['attempt'],
  explainNoLeader: describeElection,
  texts: { ...texts, ...highestIdTexts },
};

export const listPresentation: PresentationOptions = {
  ...shared,
  messages: {
    ELECTION: ({ list }) => ({ word: 'word.list', initial: 'E', contents: String(list) }),
    COORDINATOR: ({ leader }) => ({ ...ANNOUNCEMENT, initial: 'C', carries: String(leader) }),
    ACK,
    PING,
    PONG,
  },
  variables: (s: State) => getVariables(s, { members: [...s.members] }),
};

export const hirschbergSinclairPresentation: PresentationOptions = {
  ...shared,
  grants: ['REPLY'],
  messages: {
    PROBE: withCarriedId({ word: 'word.probe', initial: 'PR' }),
    REPLY: withCarriedId({ word: 'word.reply', initial: 'R', shape: 'grant', color: 'yes' }),
    ELECTED,
    PING,
    PONG,
  },
  variables: (s: State) => getVariables(s, { phase: s.phase, answered: [...s.answered] }),
  ring: { bothWays: () => true, next: getCurrentSuccessor },
  stranded: createStrandedNodeDetector({ isBidirectional: true, canReelect: true }),
};

/** IDs move between nodes, so a node that only relays gets no badge. Otherwise, an ID would appear twice. */
const getPetersonDecorations: typeof getDecorations = (s, world, node) =>
  s.status === 'outbid' ? [] : getDecorations(s, world, node);

export const petersonPresentation: PresentationOptions = {
  ...shared,
  messages: {
    ELECTION: ({ id, second }) => ({
      word: second === true ? 'word.second' : 'word.first',
      initial: 'E',
      carries: Number(id),
    }),
    ELECTED,
    PING,
    PONG,
  },
  variables: (s: State) => getVariables(s, { tid: s.tid, ntid: s.ntid }),
  decorations: getPetersonDecorations,
  nodeView: { decorations: getPetersonDecorations },
  // Do not suggest a new election. A waiting node would mistake the new election's first ID for
  // part of its stalled phase.
  stranded: createStrandedNodeDetector({ isBidirectional: false, canReelect: false }),
};
