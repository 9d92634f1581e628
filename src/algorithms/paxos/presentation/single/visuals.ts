/**
 * Presentation of single-decree Paxos: rings of promises and acceptances, the ballot on each
 * message, and each acceptor's accepted value. Contains only data and pure functions.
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
  StrandedNodes,
  WorldView,
} from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import type { SingleDecreeParams, SingleDecreeNodeState } from '../../protocol/types';
import { buildCaptionFunctions } from '../../../../sdk/ruleTable';
import { getPaxosCaptionValues } from '../captionValues';
import { singleDecreeRuleTable } from './rules';
import { singleDecreeEnglishTexts } from './texts';

const MESSAGE_STYLES: { readonly [type: string]: MessageStyle } = {
  Prepare: { word: 'word.prepare', initial: 'PRE', shape: 'request', color: 'ask' },
  Promise: { word: 'word.promise', initial: 'PRO', shape: 'grant', color: 'yes' },
  Bound: { word: 'word.promiseBound', initial: 'PRO', shape: 'grant', color: 'yes' },
  Accept: { word: 'word.accept', initial: 'A', shape: 'request', color: 'ask' },
  Accepted: { word: 'word.accepted', initial: 'AD', shape: 'grant', color: 'yes' },
  Nack: { word: 'word.nack', initial: 'N', shape: 'refusal', color: 'no' },
  Chosen: { word: 'word.chosen', initial: 'C', shape: 'announce', color: 'lead' },
};

function getMessageStyle(kind: string): MessageStyle {
  return MESSAGE_STYLES[kind] ?? { word: kind, initial: kind, shape: 'answer', color: 'quiet' };
}

/** Returns a function that styles a message and labels it with its ballot number. */
export const createBallotMessageStyle =
  (kind: string) =>
  ({ b }: AnyMessage): MessageStyle => ({ ...getMessageStyle(kind), carries: Number(b) });

const messages: Presentation['messages'] = {
  Prepare: createBallotMessageStyle('Prepare'),
  Promise: (message) =>
    createBallotMessageStyle(message['vVal'] === null ? 'Promise' : 'Bound')(message),
  Accept: createBallotMessageStyle('Accept'),
  Accepted: createBallotMessageStyle('Accepted'),
  Nack: createBallotMessageStyle('Nack'),
  Chosen: createBallotMessageStyle('Chosen'),
};

/** Builds the ring drawn around a proposer. Each segment shows one acceptor's reply. */
export function createReplyRingDecoration(
  all: readonly NodeId[],
  yes: readonly NodeId[],
  no: readonly NodeId[],
  label: string,
): NodeDecoration {
  return {
    kind: 'voters',
    notch: getMajoritySize(all.length),
    voters: all.map((node) => ({
      node,
      vote: yes.includes(node) ? 'yes' : no.includes(node) ? 'no' : 'pending',
    })),
    label,
  };
}

function getDecorations(
  state: LayerState,
  world: WorldView,
  _node: NodeId,
): readonly NodeDecoration[] {
  const { phase, ballot, promises, refusals, acceptances, stable } = state as SingleDecreeNodeState;
  const shown: NodeDecoration[] = [];
  if (phase === 'preparing') {
    const yes = promises.map(({ from }) => from);
    shown.push(createReplyRingDecoration(world.candidates, yes, refusals, 'paxos.promises'));
  }
  if (phase === 'accepting') {
    const yes =
      acceptances.find((describeVariable) => describeVariable.ballot === ballot)?.from ?? [];
    shown.push(createReplyRingDecoration(world.candidates, yes, refusals, 'paxos.acceptances'));
  }
  if (stable.maxVal !== null) {
    shown.push({ kind: 'token', value: stable.maxVal, label: 'paxos.accepted' });
  }
  return shown;
}

function describeVariable(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

function getVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as SingleDecreeNodeState;
  const { lastTried, maxBal, maxVBal, maxVal } = s.stable;
  return [
    describeVariable('lastTried', lastTried, true),
    describeVariable('maxBal', maxBal, true),
    describeVariable('maxVBal', maxVBal, true),
    describeVariable('maxVal', maxVal, true),
    describeVariable('phase', s.phase),
    describeVariable('ballot', s.ballot),
    describeVariable('value', s.value),
    describeVariable(
      'promises',
      s.promises.map(({ from, vVal, vBal }) =>
        vVal === null ? from : `${from} (${vVal} in ${vBal})`,
      ),
    ),
    describeVariable('refusals', [...s.refusals]),
    describeVariable('heard', s.heard),
    describeVariable(
      'acceptances',
      s.acceptances.map(({ ballot, from }) => `${ballot}: ${from.join(' ')}`),
    ),
    describeVariable('chosen', s.chosen),
  ];
}

/**
 * Explains why there is no leader yet. A node leads only after a majority accepts it in one ballot
 * and the node learns of that result.
 */
function explainMissingLeader({ candidates, node }: WorldView): LeaderlessExplanation | null {
  const states = candidates.map((id) => ({ id, is: node(id).state as SingleDecreeNodeState }));
  const proposing = states.filter(({ id, is }) => node(id).up && is.phase !== 'idle');
  const b = Math.max(...states.map(({ is }) => is.stable.maxVBal));
  const newest = states.filter(({ is }) => is.stable.maxVBal === b);
  const needed = getMajoritySize(candidates.length);
  const value = newest[0]?.is.stable.maxVal ?? null;
  if (value !== null && newest.length >= needed) {
    return node(value).up
      ? { key: 'awaits.news', values: { node: value } }
      : { key: 'awaits.down', values: { node: value } };
  }
  const up = candidates.filter((id) => node(id).up).length;
  if (up < needed) return { key: 'awaits.few', values: { up, total: candidates.length, needed } };
  if (value === null || proposing.length === 0) return null;
  const [askers, nodes] = [proposing, newest].map((all) => all.map(({ id }) => id).join(', '));
  const values = { count: proposing.length, askers: askers ?? '', nodes: nodes ?? '', needed, b };
  return { key: 'awaits.accepted', values };
}

/**
 * The decision is final, so nodes that are partitioned from the leader do not start another ballot.
 */
function describePartitionedNodes(
  { candidates, node, linked }: WorldView,
  leader: NodeId,
): StrandedNodes | null {
  const live = candidates.filter((id) => node(id).up);
  const unreachable = live.filter(
    (id) => id !== leader && !(linked(id, leader) && linked(leader, id)),
  );
  const isSettled = live.every((id) => node(id).timers.length === 0);
  if (unreachable.length === 0 || !isSettled) return null;
  if (unreachable.some((id) => node(id).belief.leader !== leader)) return null;
  const values = { leader, others: unreachable.join(', ') };
  return { phrase: { key: 'stranded.chosen', values }, remedy: 'heal' };
}

export const singleDecreePresentation: Presentation = {
  roles: {
    acceptor: { glyph: 'plain', word: 'role.acceptor' },
    preparing: { glyph: 'hand', word: 'role.preparing' },
    accepting: { glyph: 'waiting', word: 'role.accepting' },
    learner: { glyph: 'plain', word: 'role.learner' },
    leader: { glyph: 'crown', word: 'role.leader' },
  },
  messages,
  routine: () => false,
  waits: {
    propose: { word: 'wait.propose', arc: true, until: 'until.propose' },
    retry: { word: 'wait.retry', arc: true, detection: true, until: 'until.propose' },
  },
  periods: (params) => {
    const { retryUsMax } = params as SingleDecreeParams;
    return { routineUs: retryUsMax, detectionUs: retryUsMax };
  },
  electedBy: ({ began }) => (began ? null : 'why.chosen'),
  explainNoLeader: explainMissingLeader,
  stranded: describePartitionedNodes,
  badge: (state) => {
    const { maxBal } = (state as SingleDecreeNodeState).stable;
    return maxBal === 0 ? null : { word: 'badge.ballot', value: maxBal };
  },
  sentences: buildCaptionFunctions(singleDecreeRuleTable, getPaxosCaptionValues),
  variables: getVariables,
  keyVariables: ['maxVal'],
  decorations: getDecorations,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2'],
  },
  layout: 'circle',
  texts: { en: singleDecreeEnglishTexts },
};
