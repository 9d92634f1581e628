/**
 * The presentation of textbook Bully: role glyphs, message styles and the countdown of the OK
 * timeout. This file holds only data and pure functions of node state, and draws nothing.
 */
import type {
  AnyMessage,
  Face,
  Json,
  MessageFace,
  Ornament,
  PartState,
} from '../../../engine/protocol';
import { appliesRule } from '../../shared/deviations';
import { electedBy } from './electedBy';
import { sentencesOf, textsOf } from '../../../sdk/ruleTable';
import { common, table } from './rules';
import { en } from './texts';
import type { BullyParams, BullyState } from '../protocol/types';

const ELECTION: MessageFace = {
  word: 'word.election',
  initial: 'E',
  shape: 'request',
  colour: 'ask',
};
/**
 * Styled as neutral: OK is neither a grant nor a rejection, and only means that a higher node takes
 * over the election.
 */
const OK: MessageFace = { word: 'word.ok', initial: 'OK', shape: 'answer', colour: 'quiet' };
const COORDINATOR: MessageFace = {
  word: 'word.coordinator',
  initial: 'C',
  shape: 'announce',
  colour: 'lead',
};
const PING: MessageFace = { word: 'word.ping', initial: 'PI', shape: 'routine', colour: 'quiet' };
const PONG: MessageFace = { word: 'word.pong', initial: 'PO', shape: 'routine', colour: 'quiet' };

function isRoutine(message: AnyMessage): boolean {
  return message.type === 'PING' || message.type === 'PONG';
}

function ornaments(state: PartState): readonly Ornament[] {
  const { status } = state as BullyState;
  if (status === 'electing') return [{ kind: 'window', timer: 'okWait', label: 'until.okWait' }];
  if (status === 'waiting') {
    return [{ kind: 'window', timer: 'coordWait', label: 'until.coordWait' }];
  }
  return [];
}

function variables(state: PartState): ReturnType<Face['variables']> {
  const s = state as BullyState;
  const one = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  return [
    one('id', s.stable.id, true),
    one('status', s.status.toUpperCase()),
    one('leader', s.leader),
    one('awaitingPong', s.awaitingPong),
    one('announcedMs', s.announcedUs === null ? null : s.announcedUs / 1000),
    one('bids', s.bids),
  ];
}

export const face: Face = {
  roles: {
    leader: { glyph: 'crown', word: 'role.leader' },
    follower: { glyph: 'plain', word: 'role.follower' },
    electing: { glyph: 'hand', word: 'role.electing' },
    waiting: { glyph: 'waiting', word: 'role.waiting' },
  },
  messages: {
    ELECTION: () => ELECTION,
    OK: () => OK,
    COORDINATOR: () => COORDINATOR,
    PING: () => PING,
    PONG: () => PONG,
  },
  routine: isRoutine,
  waits: {
    ping: { word: 'wait.ping', arc: true, until: 'until.ping' },
    pingWait: { word: 'wait.pingWait', arc: true, detection: true, until: 'until.pingWait' },
    okWait: { word: 'wait.okWait', arc: false },
    coordWait: { word: 'wait.coordWait', arc: false },
  },
  periods: (params) => {
    const { pingEveryUs, pingWaitUs } = params as BullyParams;
    return { routineUs: pingEveryUs, detectionUs: pingEveryUs + pingWaitUs };
  },
  electedBy,
  badge: () => null,
  sentences: sentencesOf(table, common),
  variables,
  ornaments,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3'],
  },
  deviations: [
    { key: 'about.differs.2', appliesTo: (step) => appliesRule(step, 'ER3'), isRoutine: true },
  ],
  layout: 'circle',
  texts: { en: { ...en, ...textsOf(table) } },
};
