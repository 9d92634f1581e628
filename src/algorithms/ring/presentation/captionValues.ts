/** Extracts the placeholder values for ring election captions from a step. */
import type { NodeId, RuleConditionValues } from '../../../engine/protocol';
import type { RuleCaptionContext } from '../../../sdk/ruleTable';
import { formatTag } from '../protocol/forwarding';
import type { AttemptTag, Params, State, Tag } from '../protocol/types';
import { formatNode } from '../../../lib/nodeNames';

type RuleStep = RuleCaptionContext<State, Params>;

/** The words that captions use for a winning ID, for each value of the `winner` parameter. */
const COMPARISON_WORDS = {
  max: { better: 'higher', best: 'highest' },
  min: { better: 'lower', best: 'lowest' },
} as const;

/** Returns the first message that this step sent around the ring. ACK messages are ignored. */
export function findFirstSent({ step }: RuleStep) {
  const sends = step.effects.filter((effect) => effect.do === 'send');
  return sends.find(({ message }) => message.type !== 'ACK');
}

/** Returns the values for the `{{placeholders}}` that any ring election caption may use. */
export function getCaptionValues(ruleStep: RuleStep): RuleConditionValues {
  const { step, before, params } = ruleStep;
  const { world, node, message } = step;
  const id = (message?.['id'] ?? null) as number | null;
  return {
    ...COMPARISON_WORDS[params.winner],
    own: node === null ? null : world.node(node).priority,
    leader: before.leader,
    id,
    type: message?.type ?? '',
    holder: world.candidates.find((other) => world.node(other).priority === id) ?? id,
    next: findFirstSent(ruleStep)?.to ?? '',
  };
}

export function describeSuspicion({ step, before }: RuleStep): RuleConditionValues {
  if (before.leader === null || before.leader === step.node) return { cause: 'forced' };
  return { cause: before.awaitingPong ? 'silent' : 'suspects' };
}

/** Names the message that an ACK acknowledges. */
export function describeAcknowledgedMessage({ message, before }: RuleStep): RuleConditionValues {
  const tag = formatTag(message as Tag | AttemptTag);
  const token = before.unacked.find((pending) => formatTag(pending.token) === tag)?.token;
  if (token?.type !== 'ELECTION') return { what: 'the election result' };
  return {
    what:
      'id' in token
        ? `ELECTION(${token.id})`
        : `the list started by ${formatNode(token.initiator)}`,
  };
}

export function formatList({ message }: RuleStep): string {
  const list = message['list'] as readonly NodeId[];
  return list.length <= 6 ? list.join(', ') : `${list.slice(0, 3).join(', ')} … ${list.at(-1)}`;
}
