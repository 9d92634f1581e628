/**
 * Defines, for each Chubby scenario, the event that the scenario demonstrates and the caption shown
 * for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  typical: {
    when: 'applies',
    rule: 'TK3',
    node: 'n2',
    say: 'n2 is the master, and all sessions continue in the new epoch.',
  },
  best: {
    when: 'applies',
    rule: 'CL2',
    node: 'c2',
    say: 'c1 released the lock, so c2 acquires it within a few messages.',
  },
  worst: {
    when: 'applies',
    rule: 'CL2',
    node: 'c2',
    say: 'c2 acquires the lock only after c1’s session has expired and the lock-delay has ended.',
  },
  'split-vote': {
    when: 'applies',
    rule: 'VO2',
    node: 'n1',
    say: 'The vote is split. Until the promises expire, there is no master.',
  },
  'cut-off': {
    when: 'applies',
    rule: 'CL2',
    node: 'c2',
    say: 'c1 stopped working when its local lease expired, long before c2 acquired the lock. There were never two primaries.',
  },
  'jeopardy-safe': {
    when: 'applies',
    rule: 'CS7',
    say: 'n2 is the master. It was elected within the grace period, so the sessions are safe again.',
  },
  'jeopardy-expired': {
    when: 'applies',
    rule: 'CS8',
    say: 'No master responded within the grace period, so the clients lose their sessions and the lock.',
  },
  drift: {
    when: 'rivals',
    node: 'n2',
    say: 'According to n1’s slow clock, its lease is still valid. n1 and n2 both believe they are the master.',
  },
  'late-write': {
    when: 'applies',
    rule: 'SE4',
    node: 'n1',
    say: 'A delayed call from c1 arrives after its session has expired, so n1 rejects it.',
  },
  'stale-answer': {
    when: 'applies',
    rule: 'CL2',
    node: 'c1',
    afterMs: 1000,
    say: 'A duplicate LOCK reply makes c1 believe it is the primary, even though it released the lock.',
  },
  'worn-out': {
    when: 'unseated',
    node: 'n1',
    afterMs: 5500,
    say: 'Both other replicas have promised a higher ballot, so n1 steps down and starts a new election.',
  },
};
