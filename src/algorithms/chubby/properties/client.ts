/** Chubby's client property: a client that cannot trust its session makes no calls (C5). */
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { findFirstSentType, getClientTransition, getLocalTime, hasClients } from './stateAccessors';

const CALL_TYPES = ['ACQUIRE', 'SET_CONTENTS', 'RELEASE'];

export const noCallsInJeopardy = defineProperty({
  id: 'C5',
  appliesTo: hasClients,
  isInternal: true,
  claim: 'A client in jeopardy makes no lock or write calls until a master responds.',
  source: 'Burrows 2006, section 2.8: jeopardy',
  holds(step) {
    const call = findFirstSentType(step, CALL_TYPES);
    const transition = call === null ? null : getClientTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    const { status, leaseEnd } = after;
    if (status === 'safe' && leaseEnd !== null && getLocalTime(step, node) < leaseEnd) return true;
    return `${formatNode(node)} sends ${call} ${status === 'safe' ? 'after its session lease expired' : `while its session status is ${status}`}`;
  },
});
