/**
 * Presentation of single-decree Paxos: rings of promises and acceptances, the ballot on each
 * message, and each acceptor's accepted value. Contains only data and pure functions.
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
  Stranded,
  WorldView,
} from '../../../../engine/protocol';
import { majority } from '../../../shared/quorum';
import type { SingleParams, SingleState } from '../../protocol/types';
import { sentencesOf } from '../../../../sdk/ruleTable';
import { getCommonValues } from '../sentenceValues';
import { singleTable } from './rules';
import { en } from './texts';

const LOOKS: { readonly [type: string]: MessageFace } = {
  Prepare: { word: 'word.prepare', initial: 'PRE', shape: 'request', colour: 'ask' },
  Promise: { word: 'word.promise', initial: 'PRO', shape: 'grant', colour: 'yes' },
  Bound: { word: 'word.promiseBound', initial: 'PRO', shape: 'grant', colour: 'yes' },
  Accept: { word: 'word.accept', initial: 'A', shape: 'request', colour: 'ask' },
  Accepted: { word: 'word.accepted', initial: 'AD', shape: 'grant', colour: 'yes' },
  Nack: { word: 'word.nack', initial: 'N', shape: 'refusal', colour: 'no' },
  Chosen: { word: 'word.chosen', initial: 'C', shape: 'announce', colour: 'lead' },
};

function looks(kind: string): MessageFace {
  return LOOKS[kind] ?? { word: kind, initial: kind, shape: 'answer', colour: 'quiet' };
}

/** Returns a function that styles a message of this kind and labels it with its ballot. */
export const withBallot =
  (kind: string) =>
  ({ b }: AnyMessage): MessageFace => ({ ...looks(kind), carries: Number(b) });

const messages: Face['messages'] = {
  Prepare: withBallot('Prepare'),
  Promise: (message) => withBallot(message['vVal'] === null ? 'Promise' : 'Bound')(message),
  Accept: withBallot('Accept'),
  Accepted: withBallot('Accepted'),
  Nack: withBallot('Nack'),
  Chosen: withBallot('Chosen'),
};

/** Creates the ring of replies around a proposer, with one segment per acceptor. */
export function answers(
  all: readonly NodeId[],
  yes: readonly NodeId[],
  no: readonly NodeId[],
  label: string,
): Ornament {
  return {
    kind: 'voters',
    notch: majority(all.length),
    voters: all.map((node) => ({
      node,
      vote: yes.includes(node) ? 'yes' : no.includes(node) ? 'no' : 'pending',
    })),
    label,
  };
}

function ornaments(state: PartState, world: WorldView, _node: NodeId): readonly Ornament[] {
  const { phase, ballot, promises, refusals, acceptances, stable } = state as SingleState;
  const shown: Ornament[] = [];
  if (phase === 'preparing') {
    const yes = promises.map(({ from }) => from);
    shown.push(answers(world.candidates, yes, refusals, 'paxos.promises'));
  }
  if (phase === 'accepting') {
    const yes = acceptances.find((one) => one.ballot === ballot)?.from ?? [];
    shown.push(answers(world.candidates, yes, refusals, 'paxos.acceptances'));
  }
  if (stable.maxVal !== null) {
    shown.push({ kind: 'token', value: stable.maxVal, label: 'paxos.accepted' });
  }
  return shown;
}

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

function variables(state: PartState): ReturnType<Face['variables']> {
  const s = state as SingleState;
  const { lastTried, maxBal, maxVBal, maxVal } = s.stable;
  return [
    one('lastTried', lastTried, true),
    one('maxBal', maxBal, true),
    one('maxVBal', maxVBal, true),
    one('maxVal', maxVal, true),
    one('phase', s.phase),
    one('ballot', s.ballot),
    one('value', s.value),
    one(
      'promises',
      s.promises.map(({ from, vVal, vBal }) =>
        vVal === null ? from : `${from} (${vVal} in ${vBal})`,
      ),
    ),
    one('refusals', [...s.refusals]),
    one('heard', s.heard),
    one(
      'acceptances',
      s.acceptances.map(({ ballot, from }) => `${ballot}: ${from.join(' ')}`),
    ),
    one('chosen', s.chosen),
  ];
}

/**
 * An accepted value is not yet a leader: a majority must accept it in the same ballot, and the
 * chosen node must learn the result.
 */
function awaits({ candidates, node }: WorldView): Awaited | null {
  const seen = candidates.map((id) => ({ id, is: node(id).state as SingleState }));
  const asking = seen.filter(({ id, is }) => node(id).up && is.phase !== 'idle');
  const b = Math.max(...seen.map(({ is }) => is.stable.maxVBal));
  const newest = seen.filter(({ is }) => is.stable.maxVBal === b);
  const needed = majority(candidates.length);
  const value = newest[0]?.is.stable.maxVal ?? null;
  if (value !== null && newest.length >= needed) {
    return node(value).up
      ? { key: 'awaits.news', values: { value } }
      : { key: 'awaits.down', values: { node: value } };
  }
  const up = candidates.filter((id) => node(id).up).length;
  if (up < needed) return { key: 'awaits.few', values: { up, total: candidates.length, needed } };
  if (value === null || asking.length === 0) return null;
  const [askers, nodes] = [asking, newest].map((all) => all.map(({ id }) => id).join(', '));
  const values = { count: asking.length, askers: askers ?? '', nodes: nodes ?? '', needed, b };
  return { key: 'awaits.accepted', values };
}

/**
 * The decision is final, so nodes that are partitioned from the leader do not start another ballot.
 */
function stranded({ candidates, node, linked }: WorldView, leader: NodeId): Stranded | null {
  const live = candidates.filter((id) => node(id).up);
  const away = live.filter((id) => id !== leader && !(linked(id, leader) && linked(leader, id)));
  const isSettled = live.every((id) => node(id).timers.length === 0);
  if (away.length === 0 || !isSettled) return null;
  if (away.some((id) => node(id).belief.leader !== leader)) return null;
  const values = { leader, others: away.join(', ') };
  return { phrase: { key: 'stranded.chosen', values }, wayOn: 'heal' };
}

export const singleFace: Face = {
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
    const { retryUsMax } = params as SingleParams;
    return { routineUs: retryUsMax, detectionUs: retryUsMax };
  },
  electedBy: ({ began }) => (began ? null : 'why.chosen'),
  awaits,
  stranded,
  badge: (state) => {
    const { maxBal } = (state as SingleState).stable;
    return maxBal === 0 ? null : { word: 'badge.ballot', value: maxBal };
  },
  sentences: sentencesOf(singleTable, getCommonValues),
  variables,
  ornaments,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2'],
  },
  layout: 'circle',
  texts: { en },
};
