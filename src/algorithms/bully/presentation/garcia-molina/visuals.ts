/**
 * The presentation of the Garcia-Molina variant, as data and pure functions of node state. It shows
 * which node halted which, the progress of a candidate's calls, and a crown once all lower nodes
 * have halted.
 */
import type {
  Face,
  Json,
  MessageFace,
  NodeId,
  Ornament,
  PartState,
  WorldView,
} from '../../../../engine/protocol';
import { electedBy } from '../electedBy';
import type { OriginalParams, OriginalState } from '../../protocol/types';
import { appliesRule } from '../../../shared/deviations';
import { sentencesOf, textsOf } from '../../../../sdk/ruleTable';
import { common, table } from './rules';
import { en } from './texts';

function look(
  word: string,
  initial: string,
  shape: MessageFace['shape'],
  colour: MessageFace['colour'],
): MessageFace {
  return { word: `word.${word}`, initial, shape, colour };
}

const THERE = look('there', 'AT', 'request', 'ask');
/**
 * Styled as neutral: the reply is neither a grant nor a rejection, and only shows that a higher
 * node is alive.
 */
const HERE = look('here', 'ATR', 'answer', 'quiet');
const NORMAL = look('normal', 'AN', 'routine', 'quiet');
const IS_NORMAL = look('isNormal', 'ANR', 'routine', 'quiet');
const NOT_NORMAL = look('notNormal', 'ANR', 'refusal', 'no');
const HALT = look('halt', 'H', 'request', 'ask');
const HALTED = look('halted', 'HR', 'grant', 'yes');
const COORDINATOR = look('coordinator', 'NC', 'announce', 'lead');
const AGREED = look('agreed', 'NCR', 'answer', 'quiet');
const READY = look('ready', 'R', 'announce', 'lead');
const IS_READY = look('isReady', 'RR', 'answer', 'quiet');

/** Shows each lower node, in list order, as halted, still to be called, or unresponsive. */
function halted(s: OriginalState, world: WorldView, node: NodeId): Ornament {
  const own = world.node(node).priority;
  const below = world.candidates.filter((id) => world.node(id).priority < own);
  const voters = below.map((id) => {
    if (s.up.includes(id)) return { node: id, vote: 'yes' as const };
    const isOpen = s.stage === 'halting' && s.calling.includes(id);
    return { node: id, vote: isOpen ? ('pending' as const) : ('no' as const) };
  });
  return { kind: 'voters', notch: below.length, voters, label: 'original.halted' };
}

function ornaments(state: PartState, world: WorldView, node: NodeId): readonly Ornament[] {
  const s = state as OriginalState;
  if (s.stage === 'higher') return [{ kind: 'window', timer: 'callWait', label: 'until.callWait' }];
  if (s.stage === 'asking') return [{ kind: 'window', timer: 'pingWait', label: 'until.pingWait' }];
  if (s.stage === 'halting' || s.stage === 'informing' || s.stage === 'readying') {
    return s.up.length + s.calling.length > 0 ? [halted(s, world, node)] : [];
  }
  if (s.s !== 'ELECTION') return [];
  const still: Ornament = { kind: 'window', timer: 'coordWait', label: 'until.coordWait' };
  if (s.h === null || s.h === node) return [still];
  return [still, { kind: 'sight', to: s.h, label: 'original.yields' }];
}

function variables(state: PartState): ReturnType<Face['variables']> {
  const { stable, s, c, h, d, up, stage, calling, bids } = state as OriginalState;
  const one = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  return [
    one('id', stable.id, true),
    one('s', s),
    one('c', c),
    one('h', h),
    one('d', [...d]),
    one('Up', [...up]),
    one('calls', stage === null ? null : `${stage}: ${calling.join(', ')}`),
    one('bids', bids),
  ];
}

export const originalFace: Face = {
  roles: {
    leader: { glyph: 'crown', word: 'role.leader' },
    appointing: { glyph: 'crown', word: 'role.appointing' },
    follower: { glyph: 'plain', word: 'role.follower' },
    preparing: { glyph: 'waiting', word: 'role.preparing' },
    asking: { glyph: 'hand', word: 'role.asking' },
    halting: { glyph: 'hand', word: 'role.halting' },
    halted: { glyph: 'waiting', word: 'role.halted' },
  },
  messages: {
    AreYouThere: () => THERE,
    AreYouThereReply: () => HERE,
    AreYouNormal: () => NORMAL,
    AreYouNormalReply: (message) => (message['normal'] === true ? IS_NORMAL : NOT_NORMAL),
    Halt: () => HALT,
    HaltReply: () => HALTED,
    NewCoordinator: () => COORDINATOR,
    NewCoordinatorReply: () => AGREED,
    Ready: () => READY,
    ReadyReply: () => IS_READY,
  },
  routine: (message) =>
    message.type === 'AreYouNormal' ||
    (message.type === 'AreYouNormalReply' && message['normal'] === true),
  waits: {
    check: { word: 'wait.check', arc: true, until: 'until.check' },
    silence: { word: 'wait.silence', arc: true, detection: true, until: 'until.silence' },
    pingWait: { word: 'wait.pingWait', arc: false },
    callWait: { word: 'wait.callWait', arc: false },
    coordWait: { word: 'wait.coordWait', arc: false },
  },
  periods: (params) => {
    const { pingEveryUs, okWaitUs, pingWaitUs } = params as OriginalParams;
    return { routineUs: pingEveryUs, detectionUs: pingEveryUs + okWaitUs + pingWaitUs };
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
    { key: 'about.differs.2', appliesTo: (step) => appliesRule(step, 'TO4'), isRoutine: true },
  ],
  layout: 'circle',
  texts: { en: { ...en, ...textsOf(table) } },
};
