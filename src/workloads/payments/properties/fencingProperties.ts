/**
 * Fencing properties: a request with a token lower than one already accepted never takes effect.
 */
import type { Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import type { BankNodeState, FencingMode } from '../protocol/types';
import {
  createViolation,
  createRewindableValue,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import {
  explainDiskWipeViolation,
  findNodeHandlingMessage,
  getPaymentsParams,
  getSentMessages,
  getInvoiceChargeCount,
} from './stateAccessors';

/**
 * Returns the token of a request that took effect in this step, or null if none did or it had no
 * token.
 */
type AcceptedTokenGetter = (step: Step) => number | null;

const getToken = (step: Step): number | null => {
  const token = step.message?.['token'];
  return typeof token === 'number' ? token : null;
};

/** A charge takes effect only if the bank's count for the invoice increases. */
const getChargeToken: AcceptedTokenGetter = (step) => {
  if (findNodeHandlingMessage(step, 'bank', 'Charge') === null) return null;
  const before = step.before as BankNodeState | null;
  const after = step.after as BankNodeState | null;
  if (before === null || after === null) return null;
  const invoice = Number(step.message?.['invoice']);
  return getInvoiceChargeCount(after, invoice) > getInvoiceChargeCount(before, invoice)
    ? getToken(step)
    : null;
};

const getMarkToken: AcceptedTokenGetter = (step) => {
  if (findNodeHandlingMessage(step, 'database', 'Mark') === null) return null;
  return getSentMessages(step, 'MarkReply').some(({ done }) => done === true)
    ? getToken(step)
    : null;
};

function createFencingProperty(
  id: string,
  at: FencingMode,
  claim: string,
  getAcceptedToken: AcceptedTokenGetter,
): Property {
  return {
    id,
    kind: 'MUST',
    claim,
    assumes: 'No disk is wiped.',
    unless: explainDiskWipeViolation,
    source: 'Burrows 2006, 2.4 (sequencers); Kleppmann 2016 (fencing tokens)',
    start: (run) => {
      const maxToken = createRewindableValue<number | null>(null);
      const isOn = getPaymentsParams(run.params).fence === at;
      return createStatefulChecker([maxToken], {
        occurred: () => isOn,
        see: (step) => {
          const token = isOn ? getAcceptedToken(step) : null;
          if (token === null) return null;
          const previous = maxToken.now;
          maxToken.now = Math.max(previous ?? token, token);
          if (previous === null || token >= previous) return null;
          const why = formatClause`${step.node} accepted token ${token} after it had accepted token ${previous}`;
          return createViolation(step, why, step.node === null ? [] : [step.node]);
        },
      });
    },
  };
}

export const fencingAtBankProperty = createFencingProperty(
  'PAY2',
  'bank',
  'With fencing at the bank, an older leader cannot make a charge after a newer leader has made one.',
  getChargeToken,
);

export const fencingAtDatabaseProperty = createFencingProperty(
  'PAY3',
  'database',
  'With fencing at the database, an older leader cannot mark an invoice after a newer leader has marked one.',
  getMarkToken,
);
