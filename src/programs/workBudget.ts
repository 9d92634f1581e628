/**
 * Limits the work that programs do in this thread over many events. Work is counted, not timed, so that the same program
 * is stopped at the same event on every machine. One unit takes roughly a microsecond.
 */
import { ProgramError } from '../lib/programs/programError';
import type { ProgramErrorDetails } from '../lib/programs/programError';
import type { CallSite } from './callMonitor';

export const WORK_UNITS = {
  event: 5,
  /** An event that is not in the sandbox's cache. */
  computedEvent: 50,
  /** A character of a computed event's input or result. */
  character: 0.25,
  /** 10,000 of the steps that the step limit counts. */
  tick: 500,
} as const;

let activeBudget: WorkBudget | null = null;

export const getActiveBudget = (): WorkBudget | null => activeBudget;

export class WorkBudget {
  /** Set once the budget is used up. Every later event fails too, so results from then on are meaningless. */
  private error: ProgramErrorDetails | null = null;
  used = 0;

  constructor(private readonly limit: number) {}

  /** Starts counting again, for the next run of a test. */
  renew(): void {
    this.used = 0;
  }

  charge(units: number, site: CallSite): void {
    this.used += units;
    if (this.used <= this.limit) return;
    this.error ??= {
      kind: 'workLimit',
      message:
        'The program was stopped because it needs far more computation than an election should.',
      hint: 'Look for messages that are answered without end, a very short timer, a long loop, or state, messages or log output that keep growing.',
      ...site,
    };
    throw new ProgramError(this.error);
  }

  /** Charges all events during `work` to this budget. If that uses it up, throws `ProgramError`, even if `work` caught it. */
  apply<T>(work: () => T): T {
    setActiveBudget(this);
    try {
      const result = work();
      if (this.error !== null) throw new ProgramError(this.error);
      return result;
    } finally {
      setActiveBudget(null);
    }
  }
}

/** Runs `work` without a limit. The count does not depend on what ran before, because a new budget empties the cache. */
export function meterWork<T>(work: (getUsed: () => number) => T): T {
  const budget = new WorkBudget(Infinity);
  return budget.apply(() => work(() => budget.used));
}

function setActiveBudget(budget: WorkBudget | null): void {
  activeBudget = budget;
}
