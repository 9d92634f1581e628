/**
 * Describes how the UI draws the Garcia-Molina variant: which node halted which, a candidate's
 * progress, and a crown once all lower nodes have halted. Contains only data and pure functions.
 */
import type {
  Presentation,
  Json,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  WorldView,
} from '../../../../engine/protocol';
import { explainBullyElectionWin } from '../explainElectionWin';
import type { GarciaMolinaParams, GarciaMolinaState } from '../../protocol/types';
import { didStepApplyRule } from '../../../shared/stepPredicates';
import { buildCaptionFunctions, buildCaptionTexts } from '../../../../sdk/ruleTable';
import { getGarciaMolinaCaptionValues, garciaMolinaRules } from './rules';
import { garciaMolinaEnglishTexts } from './texts';

function createMessageStyle(
  word: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): MessageStyle {
  return { word: `word.${word}`, initial, shape, color };
}

const ARE_YOU_THERE = createMessageStyle('there', 'AT', 'request', 'ask');
/**
 * This reply is drawn in a neutral color because it neither grants nor rejects anything. It only
 * shows that a higher node is alive.
 */
const ARE_YOU_THERE_REPLY = createMessageStyle('here', 'ATR', 'answer', 'quiet');
const ARE_YOU_NORMAL = createMessageStyle('normal', 'AN', 'routine', 'quiet');
const IS_NORMAL = createMessageStyle('isNormal', 'ANR', 'routine', 'quiet');
const NOT_NORMAL = createMessageStyle('notNormal', 'ANR', 'refusal', 'no');
const HALT = createMessageStyle('halt', 'H', 'request', 'ask');
const HALT_REPLY = createMessageStyle('halted', 'HR', 'grant', 'yes');
const NEW_COORDINATOR = createMessageStyle('coordinator', 'NC', 'announce', 'lead');
const NEW_COORDINATOR_REPLY = createMessageStyle('agreed', 'NCR', 'answer', 'quiet');
const READY = createMessageStyle('ready', 'R', 'announce', 'lead');
const READY_REPLY = createMessageStyle('isReady', 'RR', 'answer', 'quiet');

/**
 * Builds a progress indicator that shows each node with a lower ID as halted, not yet called, or
 * unresponsive.
 */
function getHaltProgress(s: GarciaMolinaState, world: WorldView, node: NodeId): NodeDecoration {
  const ownPriority = world.node(node).priority;
  const lowerNodes = world.candidates.filter((id) => world.node(id).priority < ownPriority);
  const voters = lowerNodes.map((id) => {
    if (s.up.includes(id)) return { node: id, vote: 'yes' as const };
    const isPending = s.stage === 'halting' && s.calling.includes(id);
    return { node: id, vote: isPending ? ('pending' as const) : ('no' as const) };
  });
  return { kind: 'voters', notch: lowerNodes.length, voters, label: 'original.halted' };
}

function getDecorations(
  state: LayerState,
  world: WorldView,
  node: NodeId,
): readonly NodeDecoration[] {
  const s = state as GarciaMolinaState;
  if (s.stage === 'higher') return [{ kind: 'window', timer: 'callWait', label: 'until.callWait' }];
  if (s.stage === 'asking') return [{ kind: 'window', timer: 'pingWait', label: 'until.pingWait' }];
  if (s.stage === 'halting' || s.stage === 'informing' || s.stage === 'readying') {
    return s.up.length + s.calling.length > 0 ? [getHaltProgress(s, world, node)] : [];
  }
  if (s.s !== 'ELECTION') return [];
  const electionTimeout: NodeDecoration = {
    kind: 'window',
    timer: 'coordWait',
    label: 'until.coordWait',
  };
  if (s.h === null || s.h === node) return [electionTimeout];
  return [electionTimeout, { kind: 'sight', to: s.h, label: 'original.yields' }];
}

function getVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const { stable, s, c, h, d, up, stage, calling, bids } = state as GarciaMolinaState;
  const createVariable = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  return [
    createVariable('id', stable.id, true),
    createVariable('s', s),
    createVariable('c', c),
    createVariable('h', h),
    createVariable('d', [...d]),
    createVariable('Up', [...up]),
    createVariable('calls', stage === null ? null : `${stage}: ${calling.join(', ')}`),
    createVariable('bids', bids),
  ];
}

export const garciaMolinaPresentation: Presentation = {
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
    AreYouThere: () => ARE_YOU_THERE,
    AreYouThereReply: () => ARE_YOU_THERE_REPLY,
    AreYouNormal: () => ARE_YOU_NORMAL,
    AreYouNormalReply: (message) => (message['normal'] === true ? IS_NORMAL : NOT_NORMAL),
    Halt: () => HALT,
    HaltReply: () => HALT_REPLY,
    NewCoordinator: () => NEW_COORDINATOR,
    NewCoordinatorReply: () => NEW_COORDINATOR_REPLY,
    Ready: () => READY,
    ReadyReply: () => READY_REPLY,
  },
  routine: (message) =>
    message.type === 'AreYouNormal' ||
    (message.type === 'AreYouNormalReply' && message['normal'] === true),
  waits: {
    check: { word: 'wait.check', arc: true, until: 'until.check' },
    silence: {
      word: 'wait.silence',
      arc: true,
      detection: true,
      until: 'until.silence',
      deadlineRule: 'DL2',
    },
    pingWait: { word: 'wait.pingWait', arc: false, deadlineRule: 'DL2' },
    callWait: { word: 'wait.callWait', arc: false, deadlineRule: 'DL2' },
    coordWait: { word: 'wait.coordWait', arc: false, deadlineRule: 'DL2' },
  },
  periods: (params) => {
    const { pingEveryUs, okWaitUs, pingWaitUs } = params as GarciaMolinaParams;
    return { routineUs: pingEveryUs, detectionUs: pingEveryUs + okWaitUs + pingWaitUs };
  },
  electedBy: explainBullyElectionWin,
  badge: () => null,
  sentences: buildCaptionFunctions(garciaMolinaRules, getGarciaMolinaCaptionValues),
  variables: getVariables,
  keyVariables: ['s'],
  decorations: getDecorations,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3'],
  },
  deviations: [
    { key: 'about.differs.2', appliesTo: (step) => didStepApplyRule(step, 'TO4'), isRoutine: true },
  ],
  layout: 'circle',
  texts: { en: { ...garciaMolinaEnglishTexts, ...buildCaptionTexts(garciaMolinaRules) } },
};
