/**
 * The presentation of the ring elections: each node's ID token, the ID it last discarded, and the
 * ID that a message carries. This file holds only data and pure functions of node state, and draws
 * nothing.
 */
import type {
  AnyMessage,
  Deviation,
  Face,
  Json,
  MessageFace,
  NodeId,
  Ornament,
  PartState,
  WorldView,
} from '../../../engine/protocol';
import { sentencesOf, textsOf } from '../../../sdk/ruleTable';
import type { RuleTable } from '../../../sdk/ruleTable';
import { appliesRule } from '../../shared/deviations';
import { neighbour } from '../protocol/order';
import {
  changRobertsRules,
  hirschbergSinclairRules,
  listRules,
  passiveRules,
  petersonRules,
} from './rules';
import { common as commonValues } from './stepValues';
import { strandedOn } from './stranded';
import { en } from './texts';
import type { RingParams, RingState } from '../protocol/types';

const TAKING: MessageFace = {
  word: 'word.election',
  initial: 'E',
  shape: 'request',
  colour: 'ask',
};
const LIST: MessageFace = { ...TAKING, word: 'word.list' };
const PROBE: MessageFace = { ...TAKING, word: 'word.probe', initial: 'PR' };
const FIRST: MessageFace = { ...TAKING, word: 'word.first' };
const SECOND: MessageFace = { ...TAKING, word: 'word.second' };
const REPLY: MessageFace = { word: 'word.reply', initial: 'R', shape: 'grant', colour: 'yes' };
const LEADS: MessageFace = {
  word: 'word.elected',
  initial: 'ED',
  shape: 'announce',
  colour: 'lead',
};
const ACK: MessageFace = { word: 'word.ack', initial: 'ACK', shape: 'routine', colour: 'quiet' };
const PING: MessageFace = { word: 'word.ping', initial: 'PI', shape: 'routine', colour: 'quiet' };
const PONG: MessageFace = { word: 'word.pong', initial: 'PO', shape: 'routine', colour: 'quiet' };

/** Extends a message style to show the ID that the message carries. */
function carrying(face: MessageFace): (message: AnyMessage) => MessageFace {
  return ({ id }) => ({ ...face, carries: Number(id) });
}

const signs: Face['messages'] = { PING: () => PING, PONG: () => PONG };
const common: Face['messages'] = { ACK: () => ACK, ...signs };

/** Message styles for each variant. */
const changRoberts: Face['messages'] = {
  ELECTION: carrying(TAKING),
  ELECTED: carrying(LEADS),
  ...common,
};
const list: Face['messages'] = {
  ELECTION: () => LIST,
  COORDINATOR: (message) => ({ ...LEADS, initial: 'C', carries: String(message['leader']) }),
  ...common,
};
const hirschbergSinclair: Face['messages'] = {
  PROBE: carrying(PROBE),
  REPLY: carrying(REPLY),
  ELECTED: carrying(LEADS),
  ...signs,
};
const peterson: Face['messages'] = {
  ELECTION: (message) => carrying(message['second'] === true ? SECOND : FIRST)(message),
  ELECTED: carrying(LEADS),
  ...signs,
};

/** A token that shows the ID a node represents and the ID it last discarded. */
function ornaments(state: PartState, world: WorldView, node: NodeId): readonly Ornament[] {
  const { status, tid, swallowed } = state as RingState;
  const value = tid ?? world.node(node).priority;
  const isRunning = status === 'running';
  return [
    {
      kind: 'token',
      value,
      label: tid !== null && isRunning ? 'ring.standsFor' : 'ring.id',
      ...(swallowed !== null && isRunning && { swallowed }),
    },
  ];
}

/**
 * In Peterson's algorithm IDs move between nodes, so a relay shows no token. Otherwise one ID would
 * appear on two nodes.
 */
function standing(state: PartState, world: WorldView, node: NodeId): readonly Ornament[] {
  return (state as RingState).status === 'outbid' ? [] : ornaments(state, world, node);
}

/**
 * Returns the node whose ACK is pending, if any. Otherwise returns the next live node if crashed
 * nodes are skipped, or the next node if they are not.
 */
function sendsTo(state: PartState, world: WorldView, node: NodeId): NodeId {
  const { ackWaitUs } = world.params as RingParams;
  const all = world.candidates;
  const awaited = (state as RingState).unacked.at(-1);
  if (awaited !== undefined) return awaited.to;
  let to = neighbour(all, node, 'right');
  if (ackWaitUs === null) return to;
  while (to !== node && !world.node(to).up) to = neighbour(all, to, 'right');
  return to;
}

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

function shared(s: RingState): ReturnType<Face['variables']> {
  return [
    one('id', s.stable.id, true),
    one('status', s.status),
    one('leader', s.leader),
    one('swallowed', s.swallowed),
    one(
      'unacked',
      s.unacked.map(({ to, token }) => `${token.type} to ${to}`),
    ),
    one('awaitingPong', s.awaitingPong),
    one('bids', s.bids),
  ];
}

const DEVIATIONS: readonly Deviation[] = [
  {
    key: 'about.differs.restart',
    appliesTo: ({ event }) => event.kind === 'restart',
    isRoutine: true,
  },
  { key: 'about.differs.list', appliesTo: (step) => appliesRule(step, 'LI4'), isRoutine: true },
];

function faceOf(
  table: RuleTable,
  messages: Face['messages'],
  own: (s: RingState) => ReturnType<Face['variables']>,
  differs: readonly string[],
  bothWays = false,
): Face {
  return {
    roles: {
      idle: { glyph: 'plain', word: 'role.idle' },
      running: { glyph: 'hand', word: 'role.running' },
      outbid: { glyph: 'waiting', word: 'role.outbid' },
      follower: { glyph: 'plain', word: 'role.follower' },
      leader: { glyph: 'crown', word: 'role.leader' },
    },
    messages,
    routine: ({ type }) => type === 'PING' || type === 'PONG' || type === 'ACK',
    waits: {
      ping: { word: 'wait.ping', arc: false, detection: true },
      pingWait: { word: 'wait.pingWait', arc: true, until: 'until.pingWait' },
      ackWait: { word: 'wait.ackWait', arc: false },
      restart: { word: 'wait.restart', arc: false },
    },
    periods: (params) => {
      const { pingEveryUs, pingWaitUs } = params as RingParams;
      return { routineUs: pingEveryUs, detectionUs: pingEveryUs + pingWaitUs };
    },
    electedBy: ({ node, world, params, began }) => {
      const { winner } = params as RingParams;
      const ranks = world.candidates.map((id) => world.node(id).priority);
      const best = winner === 'max' ? Math.max(...ranks) : Math.min(...ranks);
      if (world.node(node).priority === best) return `why.top.${winner}`;
      return began ? null : `why.won.${winner}`;
    },
    badge: () => null,
    sentences: sentencesOf(table, commonValues),
    variables: (state) => [...shared(state as RingState), ...own(state as RingState)],
    ornaments,
    about: {
      assumes: ['about.assumes.1', 'about.assumes.2'],
      differs: ['about.differs.1', 'about.differs.2', ...differs],
    },
    deviations: DEVIATIONS.filter(({ key }) => differs.includes(key)),
    layout: 'ring',
    ring: { bothWays: () => bothWays, next: sendsTo },
    stranded: strandedOn(bothWays, true),
    texts: { en: { ...en, ...textsOf(table) } },
  };
}

export const changRobertsFace = faceOf(changRobertsRules, changRoberts, () => [], [
  'about.differs.restart',
]);
export const passiveFace = faceOf(passiveRules, changRoberts, () => [], ['about.differs.passive']);
export const listFace = faceOf(listRules, list, (s) => [one('members', [...s.members])], [
  'about.differs.list',
]);
export const hirschbergSinclairFace = faceOf(
  hirschbergSinclairRules,
  hirschbergSinclair,
  (s) => [one('phase', s.phase), one('answered', [...s.answered])],
  ['about.differs.hirschberg-sinclair'],
  true,
);
export const petersonFace: Face = {
  ...faceOf(petersonRules, peterson, (s) => [one('tid', s.tid), one('ntid', s.ntid)], [
    'about.differs.peterson',
  ]),
  ornaments: standing,
  // A new election does not help, because a waiting node treats the first ID it receives as part of
  // its stalled phase.
  stranded: strandedOn(false, false),
};
