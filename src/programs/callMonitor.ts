/**
 * Lets a watchdog see when the sandbox is running a program. Some built-in functions never check the step limit, so only
 * another thread can stop them.
 */
import type { ProgramErrorDetails } from '../lib/programs/programError';
import { PROGRAM_LIMITS } from './limits';

/** The handler that is running. Empty while the program's top level is being loaded. */
export type CallSite = Pick<ProgramErrorDetails, 'node' | 'handler' | 'line'>;

export interface CallMonitor {
  enter(site: CallSite): void;
  /** The call has taken another 10,000 steps, so the step limit will end it if nothing else does. */
  progress(): void;
  leave(): void;
}

let monitor: CallMonitor | null = null;

/** Sets the monitor for all programs in this thread. */
export function setCallMonitor(next: CallMonitor | null): void {
  monitor = next;
}

export function monitorCall<T>(site: CallSite, call: () => T): T {
  monitor?.enter(site);
  try {
    return call();
  } finally {
    monitor?.leave();
  }
}

export const reportCallProgress = (): void => monitor?.progress();

/** Describes a call that a watchdog stopped. */
export function describeHungCall(
  site: CallSite,
  limitMs: number = PROGRAM_LIMITS.watchdogMs,
): ProgramErrorDetails {
  return {
    kind: 'timeout',
    message: `The program was stopped because one event took more than ${limitMs / 1000} seconds.`,
    hint: 'Look for an endless loop, or for an operation on a huge array or string.',
    ...site,
  };
}
