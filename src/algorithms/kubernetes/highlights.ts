/**
 * Defines, for each Kubernetes scenario, the event that the scenario demonstrates and the caption
 * shown for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  typical: {
    when: 'seated',
    node: 'n1',
    afterMs: 2000,
    say: 'The Lease object has not changed for a full lease duration, so n1 takes over. Now n1 is the leader.',
  },
  best: {
    when: 'seated',
    node: 'n1',
    afterMs: 2000,
    say: 'n2 released the lease, and n1 was the next candidate to poll. Now n1 is the leader.',
  },
  'let-go': {
    when: 'rivals',
    node: 'n1',
    say: 'n2 has released the lease but is still working, so n1 and n2 both believe they are the leader.',
  },
  worst: {
    when: 'applies',
    rule: 'LE1',
    node: 'n1',
    afterMs: 2050,
    say: 'n1 had to wait for its own old lease to expire. Now n1 is the leader again.',
  },
  'cut-off': {
    when: 'unseated',
    node: 'n2',
    say: 'n2 cannot renew its lease and steps down well before another candidate can take over.',
  },
  pause: {
    when: 'rivals',
    node: 'n1',
    say: 'n2 is paused and its lease has expired, so n1 and n2 both believe they are the leader.',
  },
  drift: {
    when: 'rivals',
    node: 'n1',
    say: 'n2’s slow clock says its lease is still valid, so n1 and n2 both believe they are the leader.',
  },
  'no-server': {
    when: 'unseated',
    node: 'n2',
    say: 'n2 cannot renew its lease and steps down. No other candidate can take over, so there is no leader.',
  },
  'lost-answer': {
    when: 'applies',
    rule: 'TR5',
    node: 'n2',
    say: 'n2 could not tell whether its renewal succeeded. The Lease object still names it, so n2 is still the leader.',
  },
  race: {
    when: 'applies',
    rule: 'AS5',
    say: 'n5 updated the Lease object first, so s1 rejects n3’s update because its resourceVersion is stale.',
  },
};
