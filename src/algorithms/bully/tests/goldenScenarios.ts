/**
 * Scenarios for golden (recorded output) tests of both Bully variants. Includes the fault scenarios
 * that all algorithms share.
 */
import { GOLDEN_COMMAND_SCENARIOS } from '../../../tests/golden/commandScenarios';
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';
import { GOLDEN_CLUSTER_SCENARIOS } from '../../../tests/golden/clusterScenarios';
import { garciaMolinaGoldenScenarios } from './goldenScenariosGarciaMolina';

/** Scenarios that exercise Bully's own options, messages, timers and parameters. */
const BULLY_SCENARIOS: readonly GoldenScenarioTemplate[] = [
  {
    name: 'lowest node detects the crash',
    nodes: 5,
    seed: '71',
    initial: { leader: 'n5' },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n1' },
    ],
    untilMs: 2500,
  },
  {
    name: 'shortcut with announcement to all nodes',
    nodes: 5,
    seed: '72',
    params: { shortcut: true, announceTo: 'all', incumbent: 'coordinator' },
    initial: { leader: 'n5' },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n4' },
      { atMs: 1500, do: 'restart', node: 'n5' },
    ],
    untilMs: 3000,
  },
  {
    name: 'timeout that is too short',
    nodes: 5,
    seed: '73',
    params: { okWaitMs: 40, pingWaitMs: 200 },
    network: { delayMs: 30 },
    initial: { leader: 'n5' },
    commands: [
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 500, do: 'timeout', node: 'n3' },
    ],
    untilMs: 2500,
  },
  {
    name: 'announcements temporarily blocked',
    nodes: 5,
    seed: '74',
    commands: [
      { atMs: 0, do: 'block', types: ['COORDINATOR'], to: ['n1', 'n2'] },
      { atMs: 900, do: 'unblock', types: ['COORDINATOR'], to: ['n1', 'n2'] },
      { atMs: 1500, do: 'block', types: ['PONG'], from: 'leader' },
      { atMs: 3000, do: 'unblock', types: ['PONG'], from: 'n5' },
    ],
    untilMs: 4500,
  },
  {
    name: 'ping interval increased during the run',
    nodes: 5,
    seed: '75',
    params: { pingEveryMs: 60 },
    commands: [
      { atMs: 800, do: 'set', params: { pingEveryMs: 20, pingWaitMs: 15 } },
      { atMs: 1500, do: 'set', params: { pingEveryMs: 500, pingWaitMs: 60, okWaitMs: 80 } },
      { atMs: 2000, do: 'crash', node: 'leader' },
    ],
    untilMs: 4000,
  },
  {
    name: 'manually chosen timers',
    nodes: 5,
    seed: '76',
    initial: { leader: 'n5' },
    network: { delayMs: 5 },
    commands: [
      { atMs: 50, do: 'hold', kinds: ['timers'] },
      { atMs: 400, do: 'crash', node: 'n5' },
      { atMs: 1500, do: 'choose', node: 'n2', timer: 'ping' },
      { atMs: 1700, do: 'choose', node: 'n2', timer: 'pingWait' },
      { atMs: 1900, do: 'unhold' },
    ],
    untilMs: 3500,
  },
  {
    name: 'priorities that differ from the list order',
    nodes: [
      { id: 'n1', priority: 50 },
      { id: 'n2', priority: 40 },
      { id: 'n3', priority: 30 },
      { id: 'n4', priority: 20 },
      { id: 'n5', priority: 10 },
    ],
    seed: '77',
    network: { loss: 0.1 },
    commands: [
      { atMs: 700, do: 'crash', node: 'n1' },
      { atMs: 2500, do: 'restart', node: 'n1' },
    ],
    untilMs: 4000,
  },
];

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  ...GOLDEN_CLUSTER_SCENARIOS,
  ...GOLDEN_COMMAND_SCENARIOS,
  ...BULLY_SCENARIOS,
  ...garciaMolinaGoldenScenarios,
];
