/**
 * The presentation of textbook Bully: role glyphs, message styles and the countdown of the OK
 * timeout. This file holds only data and pure functions of node state, and draws nothing.
 */
import type {
  AnyMessage,
  Presentation,
  Json,
  MessageStyle,
  NodeDecoration,
  LayerState,
} from '../../../engine/protocol';
import { didStepApplyRule } from '../../shared/stepPredicates';
import { explainBullyElectionWin } from './explainElectionWin';
import { buildCaptionFunctions, buildCaptionTexts } from '../../../sdk/ruleTable';
import { getBullyCaptionValues, bullyRules } from './rules';
import { bullyEnglishTexts } from './texts';
import type { BullyParams, BullyState } from '../protocol/types';

const ELECTION: MessageStyle = {
  word: 'word.election',
  initial: 'E',
  shape: 'request',
  color: 'ask',
};
/**
 * OK is drawn in a neutral color because it neither grants nor rejects anything. It only means that
 * a higher node takes over the election.
 */
const OK: MessageStyle = { word: 'word.ok', initial: 'OK', shape: 'answer', color: 'quiet' };
const COORDINATOR: MessageStyle = {
  word: 'word.coordinator',
  initial: 'C',
  shape: 'announce',
  color: 'lead',
};
const PING: MessageStyle = { word: 'word.ping', initial: 'PI', shape: 'routine', color: 'quiet' };
const PONG: MessageStyle = { word: 'word.pong', initial: 'PO', shape: 'routine', color: 'quiet' };

function isRoutine(message: AnyMessage): boolean {
  return message.type === 'PING' || message.type === 'PONG';
}

function getDecorations(state: LayerState): readonly NodeDecoration[] {
  const { status } = state as BullyState;
  if (status === 'electing') return [{ kind: 'window', timer: 'okWait', label: 'until.okWait' }];
  if (status === 'waiting') {
    return [{ kind: 'window', timer: 'coordWait', label: 'until.coordWait' }];
  }
  return [];
}

function getVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as BullyState;
  const createVariable = (name: string, value: Json, durable = false) => {
    return { name, value, durable, help: `var.${name}` };
  };
  return [
    createVariable('id', s.stable.id, true),
    createVariable('status', s.status.toUpperCase()),
    createVariable('leader', s.leader),
    createVariable('awaitingPong', s.awaitingPong),
    createVariable('announcedMs', s.announcedUs === null ? null : s.announcedUs / 1000),
    createVariable('bids', s.bids),
  ];
}

export const bullyPresentation: Presentation = {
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
    pingWait: {
      word: 'wait.pingWait',
      arc: true,
      detection: true,
      until: 'until.pingWait',
      deadlineRule: 'DL1',
    },
    okWait: { word: 'wait.okWait', arc: false, deadlineRule: 'DL1' },
    coordWait: { word: 'wait.coordWait', arc: false, deadlineRule: 'DL1' },
  },
  periods: (params) => {
    const { pingEveryUs, pingWaitUs } = params as BullyParams;
    return { routineUs: pingEveryUs, detectionUs: pingEveryUs + pingWaitUs };
  },
  electedBy: explainBullyElectionWin,
  badge: () => null,
  sentences: buildCaptionFunctions(bullyRules, getBullyCaptionValues),
  stopsAtEveryMessage: true,
  variables: getVariables,
  keyVariables: ['bids'],
  summaryVariables: ['leader'],
  decorations: getDecorations,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3'],
  },
  deviations: [
    { key: 'about.differs.2', appliesTo: (step) => didStepApplyRule(step, 'ER3'), isRoutine: true },
  ],
  layout: 'circle',
  texts: { en: { ...bullyEnglishTexts, ...buildCaptionTexts(bullyRules) } },
};
