/** Fault experiments for both variants. Each fault violates one assumption. */
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';
import {
  isLeaderlessAtEndOfRun,
  violatesProperty,
} from '../../../fuzz/coverage/finishedRunQueries';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';

/** `always` happens with and without the `faults`. */
const createScenario =
  (variant: string, faults: readonly Command[], always: readonly Command[] = []) =>
  (seed: string, isFaulty: boolean): Scenario => ({
    v: 2,
    algorithm: 'successor-watch',
    nodes: 3,
    seed,
    params: { variant },
    commands: [...(isFaulty ? faults : []), ...always],
    untilMs: 1500,
  });

const ISOLATE_LEADER: Command = { atMs: [300, 500], do: 'partition', groups: [['n3'], ['rest']] };
const ALL = ['n1', 'n2', 'n3'];

export const faultExperiments = defineFaultExperiments('successor-watch', ['oneCommitPerEpoch'], {
  partition: {
    what: 'Each side of the partition has an active leader.',
    fault: 'the network is partitioned',
    mustHold: [],
    mayViolate: ['oneLeader'],
    scenario: createScenario('announce', [ISOLATE_LEADER]),
    showsEffect: (run) => violatesProperty(run, 'oneLeader'),
  },
  pause: {
    what: 'The leader resumes beside the node that has replaced it.',
    fault: 'the leader pauses for longer than the timeout',
    mustHold: [],
    mayViolate: ['oneLeader'],
    scenario: createScenario('announce', [
      { atMs: [300, 500], do: 'pause', node: 'n3', forMs: 900 },
    ]),
    showsEffect: (run) => violatesProperty(run, 'oneLeader'),
  },
  'majority-down': {
    what: 'The leader steps down, and no node replaces it.',
    fault: 'a majority of the nodes crashes',
    mustHold: ['oneCommitPerEpoch', 'oneActiveLeader'],
    scenario: createScenario('majority', [{ atMs: [300, 500], do: 'crash', node: ['n1', 'n2'] }]),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  'majority-slow-clock': {
    what: 'A leader that is cut off still counts on its lease when the next one is elected.',
    fault: 'the leader’s clock runs slow',
    mayViolate: ['oneActiveLeader'],
    scenario: createScenario(
      'majority',
      [{ atMs: 250, do: 'clock', node: 'n3', ppm: -500_000 }],
      [{ ...ISOLATE_LEADER, atMs: [385, 399] }],
    ),
    showsEffect: (run) => violatesProperty(run, 'oneActiveLeader'),
  },
  'majority-disks-lost': {
    what: 'One epoch is committed twice.',
    fault: 'the disks lose their data',
    mustHold: [],
    mayViolate: ['oneCommitPerEpoch'],
    scenario: createScenario(
      'majority',
      [{ atMs: 400, do: 'wipe', node: ALL }],
      [
        { atMs: 300, do: 'crash', node: ALL },
        { atMs: 500, do: 'restart', node: ALL },
      ],
    ),
    showsEffect: (run) => violatesProperty(run, 'oneCommitPerEpoch'),
  },
});
