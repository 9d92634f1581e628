/** Defines how textbook Bully is drawn, using only data and pure functions of a node's state. */
import type { NodeDecoration, Presentation } from '../../../engine/protocol';
import { listVariables } from '../../../sdk/styles';
import type { Variables } from '../../../sdk/styles';
import type { PresentationOptions } from '../../../sdk/types';
import { explainSplitBrain } from '../../shared/pingSplitBrain';
import type { Params, State } from '../protocol/types';
import { getCaptionValues } from './rules';
import { texts } from './texts';

/** Returns the text key that says why a node won, in either variant. */
export const explainWin: NonNullable<Presentation['electedBy']> = ({ node, world, began }) => {
  const { priority } = world.node(node);
  const isHighest = world.candidates.every((id) => world.node(id).priority <= priority);
  if (isHighest) return 'elected.top';
  return began ? null : 'elected.noneAbove';
};

function getDecorations({ status }: State): readonly NodeDecoration[] {
  if (status === 'normal') return [];
  const timer = status === 'electing' ? 'okWait' : 'coordWait';
  return [{ kind: 'window', timer, label: `until.${timer}` }];
}

function getVariables(state: State): Variables {
  const { stable, status, leader, awaitingPong, announcedUs, bids } = state;
  const announcedMs = announcedUs === null ? null : announcedUs / 1000;
  return [
    ...listVariables({ id: stable.id }, { durable: true }),
    ...listVariables({ status: status.toUpperCase(), leader, awaitingPong, announcedMs, bids }),
  ];
}

export const presentation: PresentationOptions = {
  roles: {
    leader: { glyph: 'crown' },
    follower: {},
    electing: { label: 'candidate', glyph: 'hand' },
    waiting: { glyph: 'waiting' },
  },
  messages: {
    ELECTION: { label: 'Anyone higher?', word: 'word.election', initial: 'E' },
    // OK has a neutral color because it neither grants nor rejects anything. It only means that a higher node takes over.
    OK: {
      label: 'I’ll take over',
      word: 'word.ok',
      initial: 'OK',
      shape: 'answer',
      color: 'quiet',
    },
    COORDINATOR: {
      label: 'I’m the leader',
      word: 'word.coordinator',
      initial: 'C',
      shape: 'announce',
      color: 'lead',
    },
    PING: { label: 'Alive?', word: 'word.ping', initial: 'PI' },
    PONG: { label: 'Alive', word: 'word.pong', initial: 'PO' },
  },
  timers: {
    ping: { label: 'ping timer', arc: true, until: 'until.ping' },
    pingWait: { label: 'ping timeout', until: 'until.pingWait', deadlineRule: 'DL1' },
    okWait: { label: 'OK timeout', deadlineRule: 'DL1' },
    coordWait: { label: 'COORDINATOR timeout', deadlineRule: 'DL1' },
  },
  periods: ({ pingEveryUs, pingWaitUs }: Params) => ({
    routineUs: pingEveryUs,
    detectionUs: pingEveryUs + pingWaitUs,
  }),
  electedBy: explainWin,
  explainSplitBrain,
  assumesNoLoss: true,
  getCaptionValues,
  variables: getVariables,
  keyVariables: ['bids'],
  summaryVariables: ['leader'],
  decorations: getDecorations,
  nodeView: { decorations: getDecorations },
  texts,
};
