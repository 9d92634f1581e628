/** Scenarios with tick-based timers, and with disks that keep the log but lose the term and vote. */
import { defineScenarios } from '../../../sdk/defineScenarios';
import { LED_BY_N1 } from './builders';

/** Three entries, the last of which has a high term. */
const INITIAL_LOG = [1, 3, 5];

export const timerAndDiskScenarios = defineScenarios(LED_BY_N1, {
  ticks: {
    title: 'Tick-based timers',
    description:
      'Timers count 100 ms ticks, which are not synchronized between nodes, and a timeout can take only three values. As a result, two of the four followers time out within a few milliseconds of each other more often than they would with continuous timers. The vote splits, and the next election produces a leader.',
    highlight: {
      when: 'stands',
      nth: 2,
      afterMs: 1000,
      say: 'Two election timers fire on almost the same tick, so n5 and n2 both become candidates.',
    },
    scenario: {
      seed: '9',
      params: { electionTimeoutMs: [300, 600], heartbeatMs: 100, tickMs: 100 },
      network: { delayMs: [20, 40] },
      commands: [{ atMs: 1000, do: 'crash', node: 'n1' }],
    },
  },
  'forgotten-terms': {
    title: 'Term lost on restart',
    description:
      "All servers restart with their logs intact but their current term lost, a bug that was reported in PySyncObj. Terms start again from 1. n1 is elected and commits a new entry, which n2 never receives. But n2's old log ends in term 5, which looks more up-to-date, so n2 is elected and its next write overwrites the committed entry.",
    highlight: {
      when: 'seated',
      node: 'n2',
      afterMs: 600,
      say: 'n2 is elected without the entry that n1 committed. Terms were reset, so its log from term 5 looks more up-to-date.',
    },
    scenario: {
      nodes: 3,
      initial: { leader: 'n1', logs: { n1: INITIAL_LOG, n2: INITIAL_LOG, n3: INITIAL_LOG } },
      commands: [
        { atMs: 300, do: 'wipe', node: ['n1', 'n2', 'n3'], keep: ['log'] },
        { atMs: 600, do: 'restart', node: ['n1', 'n2', 'n3'] },
        { atMs: 600, do: 'cut', from: 'n1', to: 'n2', oneWay: true },
        { atMs: 610, do: 'timeout', node: 'n1' },
        { atMs: 700, do: 'request', node: 'n1', op: { put: ['x', 'kept'] } },
        { atMs: 1500, do: 'heal' },
        { atMs: 1700, do: 'request', node: 'leader', op: { put: ['x', 'other'] } },
      ],
    },
  },
});
