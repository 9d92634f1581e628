/**
 * Fault experiments for Kubernetes leader election: a paused leader, a slow clock and an API server
 * outage.
 */
import type { Scenario } from '../../../scenario/types';
import {
  violatesProperty,
  isLeaderlessAtEndOfRun,
} from '../../../fuzz/coverage/finishedRunQueries';
import {
  defineCluster,
  defineFaultExperiments,
} from '../../../fuzz/coverage/defineFaultExperiments';

/** IDs of the properties that must hold under every fault. */
const SAFETY_PROPERTIES = ['K1', 'K2', 'K4', 'K5'];

/** Shorter timings than the client-go defaults (15 s, 10 s and 2 s). */
const FAST_PARAMS = { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 } as const;

const createScenario = defineCluster({ algorithm: 'kubernetes', nodes: 3, params: FAST_PARAMS });

/** Builds a scenario in which the API server crashes, so that later requests are refused. */
export function createApiServerCrashScenario(seed: string): Scenario {
  return createScenario(seed, 1000, [{ atMs: 500, do: 'crash', node: 's1' }]);
}

export const faultExperiments = defineFaultExperiments('kubernetes', SAFETY_PROPERTIES, {
  pause: {
    what: 'Split brain occurs because the old leader is paused and does not notice that its lease has expired.',
    fault: 'the leader is paused for twice the lease duration (control: for one fifth of it)',
    mayViolate: ['K7'],
    scenario: (seed, isFaulty) =>
      createScenario(seed, 10_000, [
        { atMs: [1000, 1400], do: 'pause', node: 'leader', forMs: isFaulty ? 6000 : 600 },
      ]),
    showsEffect: (run) => violatesProperty(run, 'K7'),
  },
  drift: {
    what: 'Split brain occurs because the old leader’s slow clock has not reached the renew deadline.',
    fault: 'the partitioned leader’s clock runs at half speed (control: 10% slow)',
    mayViolate: ['K7'],
    scenario: (seed, isFaulty) =>
      createScenario(seed, 6000, [
        { atMs: 1000, do: 'clock', node: 'leader', ppm: isFaulty ? -500_000 : -100_000 },
        { atMs: [1500, 1900], do: 'partition', groups: [['leader'], ['rest']] },
      ]),
    showsEffect: (run) => violatesProperty(run, 'K7'),
  },
  'no-server': {
    what: 'There is no leader, because the old leader cannot renew and no other candidate can take over.',
    fault:
      'the API server stays down (control: it restarts within one third of the renew deadline)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 5000, [
        { atMs: 1500, do: 'crash', node: 's1' },
        ...(isFaulty ? [] : [{ atMs: 1800, do: 'restart' as const, node: 's1' }]),
      ]),
    showsEffect: (run) => isLeaderlessAtEndOfRun(run),
  },
});
