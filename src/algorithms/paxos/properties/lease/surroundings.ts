/**
 * Tracks whether a run meets the assumptions of PaxosLease: clocks run at the same rate, timers do
 * not fire early, and restarted acceptors wait long enough.
 */
import type { LeaseParams } from '../../protocol/types';
import type { Fact, Step } from '../../../../engine/protocol';
import { cell } from '../../../../properties/history';
import type { Rewindable } from '../../../../properties/history';
import type { Assumed, Ledger } from '../../../../properties/types';
import { ms, paramsOf } from './view';

export const ASSUMES =
  'Clocks run at the same rate, and a restarted acceptor waits long enough before replying.';

export interface Surroundings {
  readonly memory: readonly Rewindable[];
  see(step: Step, facts: readonly Fact[]): void;
  /** Describes the assumption that this run broke, or returns an empty string if all held. */
  unsafe(ledger: Ledger): string;
}

/** Acceptor timers that are unsafe to fire early. */
const ACCEPTORS: readonly string[] = ['accepted', 'silence'];

export function surroundings(given: LeaseParams): Surroundings {
  const hastened = cell('');
  const returned = cell(false);
  /** The largest lease duration and retry timeout so far. Both can change during a run. */
  const leaseUs = cell(given.leaseUs);
  const retryUs = cell(given.retryUsMax);
  return {
    memory: [hastened, returned, leaseUs, retryUs],
    see: (step) => {
      const { event, node, byHand } = step;
      if (event.kind === 'restart') returned.now = true;
      const name = event.timer?.name ?? '';
      if (event.kind === 'timer' && byHand && ACCEPTORS.includes(name)) {
        hastened.now = `an acceptor timer on ${node ?? ''} was fired manually`;
      }
      const params = paramsOf(step);
      leaseUs.now = Math.max(leaseUs.now, params.leaseUs);
      retryUs.now = Math.max(retryUs.now, params.retryUsMax);
    },
    unsafe: (ledger) => {
      if (hastened.now !== '') return hastened.now;
      if (ledger.wiped > 0) return 'a disk was wiped';
      // The holder and each acceptor measure T on their own clocks, so safety needs T / slowest <=
      // T / fastest.
      if (ledger.fastestPpm !== ledger.slowestPpm) return 'clocks ran at different rates';
      if (!returned.now) return '';
      const { restartWaitUs } = given;
      const neededUs = leaseUs.now + retryUs.now;
      if (restartWaitUs !== null && restartWaitUs >= neededUs) return '';
      const found = restartWaitUs === null ? 'does not wait' : `waits only ${ms(restartWaitUs)} ms`;
      return `a restarted acceptor ${found}, but a lease plus the retry timeout can last ${ms(neededUs)} ms`;
    },
  };
}

export function assumedOf(around: Surroundings, ledger: Ledger): Assumed {
  const why = around.unsafe(ledger);
  return { held: why === '', why };
}
