/** Extracts the placeholder values for ring election captions from a step. */
import type { NodeId, Values } from '../../../engine/protocol';
import type { Told } from '../../../sdk/ruleTable';
import type { RingParams, RingState } from '../protocol/types';

type RingStep = Told<RingState, RingParams>;

/** The words that captions use for a winning ID, for each value of the `winner` parameter. */
const COMPARISON_WORDS = {
  max: { better: 'higher', best: 'highest' },
  min: { better: 'lower', best: 'lowest' },
} as const;

/** The first message that the step sent along the ring, which excludes ACK. */
export function findSend({ step }: RingStep) {
  const sends = step.effects.filter((effect) => effect.do === 'send');
  return sends.find(({ message }) => message.type !== 'ACK');
}

/** Placeholder values that are available to every caption. */
export function common(told: RingStep): Values {
  const { step, before, params } = told;
  const { world, node, message } = step;
  const id = (message?.['id'] ?? null) as number | null;
  return {
    ...COMPARISON_WORDS[params.winner],
    own: node === null ? null : world.node(node).priority,
    leader: before.leader,
    id,
    type: message?.type ?? '',
    holder: world.candidates.find((other) => world.node(other).priority === id) ?? id,
    next: findSend(told)?.to ?? '',
  };
}

export function describeSuspicion({ step, before }: RingStep): Values {
  if (before.leader === null || before.leader === step.node) return { cause: 'forced' };
  return { cause: before.awaitingPong ? 'silent' : 'suspects' };
}

/** Names the message that an ACK acknowledges. */
export function describeAcknowledged({ message, before }: RingStep): Values {
  const token = before.unacked.find(
    (one) => one.token.origin === message['origin'] && one.token.number === message['number'],
  )?.token;
  if (token?.type !== 'ELECTION') return { what: 'the election result' };
  return {
    what: 'id' in token ? `ELECTION(${token.id})` : `the list started by ${token.initiator}`,
  };
}

export function formatList({ message }: RingStep): string {
  const list = message['list'] as readonly NodeId[];
  return list.length <= 6 ? list.join(', ') : `${list.slice(0, 3).join(', ')} … ${list.at(-1)}`;
}
