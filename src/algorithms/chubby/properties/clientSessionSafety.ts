/** Chubby's client property: a client that cannot trust its session makes no calls (C5). */
import type { Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import { createViolation, createStatefulChecker } from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import { getChubbyClientTransition, getLocalTime } from './stateAccessors';

const CALL_TYPES: readonly string[] = ['ACQUIRE', 'SET_CONTENTS', 'RELEASE'];

/** Returns the type of the first lock or write call sent in the step, or null. */
function findFirstCall({ effects }: Step): string | null {
  for (const effect of effects) {
    if (effect.do === 'send' && CALL_TYPES.includes(effect.message.type))
      return effect.message.type;
  }
  return null;
}

export const noCallsInJeopardyProperty: Property = {
  id: 'C5',
  kind: 'MUST',
  isInternal: true,
  claim: 'A client in jeopardy makes no lock or write calls until a master responds.',
  assumes: '',
  source: 'Burrows 2006, section 2.8: jeopardy',
  start: () =>
    createStatefulChecker([], {
      see: (step) => {
        const call = findFirstCall(step);
        const transition = call === null ? null : getChubbyClientTransition(step);
        if (transition === null) return null;
        const { node, after } = transition;
        const { status, leaseEnd } = after;
        if (status === 'safe' && leaseEnd !== null && getLocalTime(step, node) < leaseEnd)
          return null;
        const why = formatClause`${node} sends ${call} ${status === 'safe' ? 'after its session lease expired' : `while its session status is ${status}`}`;
        return createViolation(step, why, [node]);
      },
    }),
};
