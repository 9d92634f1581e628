/**
 * Fencing properties: a request with a token lower than one already accepted never takes effect.
 */
import type { Step } from '../../../engine/protocol';
import type { BankState, Fence } from '../protocol/types';
import { breach, cell, remembering } from '../../../properties/history';
import type { Property } from '../../../properties/types';
import { forgotten, handled, paramsOf, sent, timesOf } from './view';

/**
 * Returns the token of a request that took effect in this step, or null if none did or it had no
 * token.
 */
type TakenUnder = (step: Step) => number | null;

const tokenOf = (step: Step): number | null => {
  const token = step.message?.['token'];
  return typeof token === 'number' ? token : null;
};

/** A charge takes effect only if the bank's count for the invoice increases. */
const charged: TakenUnder = (step) => {
  if (handled(step, 'bank', 'Charge') === null) return null;
  const before = step.before as BankState | null;
  const after = step.after as BankState | null;
  if (before === null || after === null) return null;
  const invoice = Number(step.message?.['invoice']);
  return timesOf(after, invoice) > timesOf(before, invoice) ? tokenOf(step) : null;
};

const marked: TakenUnder = (step) => {
  if (handled(step, 'database', 'Mark') === null) return null;
  return sent(step, 'MarkReply').some(({ done }) => done === true) ? tokenOf(step) : null;
};

function rising(id: string, at: Fence, claim: string, takenUnder: TakenUnder): Property {
  return {
    id,
    kind: 'MUST',
    claim,
    assumes: 'No disk is wiped.',
    unless: forgotten,
    source: 'Burrows 2006, 2.4 (sequencers); Kleppmann 2016 (fencing tokens)',
    start: (run) => {
      const top = cell<number | null>(null);
      const isOn = paramsOf(run.params).fence === at;
      return remembering([top], {
        occurred: () => isOn,
        see: (step) => {
          const token = isOn ? takenUnder(step) : null;
          if (token === null) return null;
          const was = top.now;
          top.now = Math.max(was ?? token, token);
          if (was === null || token >= was) return null;
          const why = `${step.node} accepted token ${token} after it had accepted token ${was}`;
          return breach(step, why, step.node === null ? [] : [step.node]);
        },
      });
    },
  };
}

export const risingAtBank = rising(
  'PAY2',
  'bank',
  'With fencing at the bank, an older leader cannot make a charge after a newer leader has made one.',
  charged,
);

export const risingAtDatabase = rising(
  'PAY3',
  'database',
  'With fencing at the database, an older leader cannot mark an invoice after a newer leader has marked one.',
  marked,
);
