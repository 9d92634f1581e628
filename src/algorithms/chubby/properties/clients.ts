/** Chubby's client property: a client that cannot trust its session makes no calls (C5). */
import type { Step } from '../../../engine/protocol';
import { breach, remembering } from '../../../properties/history';
import type { Property } from '../../../properties/types';
import { clientOf, nowOf } from './view';

const CALLS: readonly string[] = ['ACQUIRE', 'SET_CONTENTS', 'RELEASE'];

/** Returns the type of the first lock or write call sent in the step, or null. */
function callOf({ effects }: Step): string | null {
  for (const effect of effects) {
    if (effect.do === 'send' && CALLS.includes(effect.message.type)) return effect.message.type;
  }
  return null;
}

export const quietInJeopardy: Property = {
  id: 'C5',
  kind: 'MUST',
  claim: 'A client in jeopardy makes no lock or write calls until a master responds.',
  assumes: '',
  source: 'Burrows 2006, section 2.8: jeopardy',
  start: () =>
    remembering([], {
      see: (step) => {
        const call = callOf(step);
        const seen = call === null ? null : clientOf(step);
        if (seen === null) return null;
        const { node, after } = seen;
        const { status, leaseEnd } = after;
        if (status === 'safe' && leaseEnd !== null && nowOf(step, node) < leaseEnd) return null;
        const why = `${node} sends ${call} ${status === 'safe' ? 'after its session lease expired' : `while its session status is ${status}`}`;
        return breach(step, why, [node]);
      },
    }),
};
