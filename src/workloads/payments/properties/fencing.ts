/** Fencing properties: a request with a token lower than one already accepted never takes effect. */
import type { Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableValue } from '../../../properties/rewindableState';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { Property } from '../../../properties/types';
import type { BankState, Service } from '../protocol/types';
import {
  countCharges,
  findHandledRequest,
  findSent,
  getParams,
  NO_DISK_WIPE,
} from './stateAccessors';

/** Returns the token of a request that took effect in this step, or null if none did or it had no token. */
type AcceptedTokenGetter = (step: Step) => number | null;

/** A charge takes effect only if the bank's count for the invoice increases. */
const getChargeToken: AcceptedTokenGetter = (step) => {
  const charge = findHandledRequest(step, 'bank', 'Charge');
  const bank = charge && readNodeTransition<BankState>(step);
  if (charge === null || bank === null) return null;
  const { invoice, token } = charge;
  return countCharges(bank.after, invoice) > countCharges(bank.before, invoice) ? token : null;
};

const getMarkToken: AcceptedTokenGetter = (step) => {
  const mark = findHandledRequest(step, 'database', 'Mark');
  if (mark === null) return null;
  return findSent(step, 'MarkReply').some(({ message }) => message.done) ? mark.token : null;
};

function defineFencing(
  id: string,
  service: Service,
  claim: string,
  getAcceptedToken: AcceptedTokenGetter,
): Property {
  return defineProperty({
    id,
    claim,
    ...NO_DISK_WIPE,
    source: 'Burrows 2006, 2.4 (sequencers); Kleppmann 2016 (fencing tokens)',
    appliesTo: ({ params }) => getParams(params).fence === service,
    memory: () => ({ maxToken: createRewindableValue<number | null>(null) }),
    holds(step, { maxToken }) {
      const token = getAcceptedToken(step);
      if (token === null) return true;
      const previous = maxToken.now;
      maxToken.now = Math.max(previous ?? token, token);
      if (previous === null || token >= previous) return true;
      return `${formatNode(step.node)} accepted token ${token} after it had accepted token ${previous}`;
    },
  });
}

export const fencingAtBank = defineFencing(
  'PAY2',
  'bank',
  'With fencing at the bank, an older leader cannot make a charge after a newer leader has made one.',
  getChargeToken,
);

export const fencingAtDatabase = defineFencing(
  'PAY3',
  'database',
  'With fencing at the database, an older leader cannot mark an invoice after a newer leader has marked one.',
  getMarkToken,
);
