/**
 * Classifies library scenarios by topic and difficulty. Both are derived from the scenario itself,
 * so a new preset needs no manual classification.
 */
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../types';

/** Topics in display order, starting with those most relevant to a beginner. */
export const SCENARIO_TOPICS = [
  'election',
  'crash',
  'cut',
  'time',
  'handOver',
  'messages',
  'purpose',
] as const;

export type ScenarioTopic = (typeof SCENARIO_TOPICS)[number];

/**
 * Difficulty levels, from scenarios that show one concept to those that require knowing the
 * algorithm.
 */
export const DIFFICULTY_LEVELS = ['first', 'next', 'deep'] as const;

export type DifficultyLevel = (typeof DIFFICULTY_LEVELS)[number];

type CommandNames = ReadonlySet<Command['do']>;

/**
 * The first matching entry determines the topic. For example, a scenario with both a partition and
 * a crash is about the partition.
 */
const TOPIC_COMMANDS: readonly (readonly [ScenarioTopic, readonly Command['do'][]])[] = [
  ['time', ['clock', 'pause']],
  ['cut', ['partition', 'cut']],
  ['messages', ['block', 'drop', 'delay', 'duplicate', 'set']],
  ['crash', ['crash', 'wipe']],
  ['handOver', ['act']],
];

/** True if two `timeout` commands fire at the same time. */
function isRace(commands: readonly Command[]): boolean {
  const timeouts = commands.filter((command) => command.do === 'timeout');
  return timeouts.some(({ atMs }, index) => timeouts.findIndex((one) => one.atMs === atMs) < index);
}

export function getScenarioTopic({ workload, clocks, commands = [] }: Scenario): ScenarioTopic {
  if (workload !== undefined) return 'purpose';
  if (clocks !== undefined) return 'time';
  if (isRace(commands)) return 'election';
  const commandNames: CommandNames = new Set(commands.map((command) => command.do));
  return (
    TOPIC_COMMANDS.find(([, topicCommands]) =>
      topicCommands.some((commandName) => commandNames.has(commandName)),
    )?.[0] ?? 'election'
  );
}

/** Commands that only clear a fault or set up a situation. They do not add to the difficulty. */
const BASIC_COMMANDS: ReadonlySet<Command['do']> = new Set([
  ...(['restart', 'heal', 'join', 'unblock', 'resume'] as const),
  ...(['timeout', 'request'] as const),
]);

/**
 * Rates difficulty by counting deviations from a basic run: command types, non-numeric options,
 * per-link settings, initial logs and clock settings.
 */
export function getScenarioDifficulty(scenario: Scenario): DifficultyLevel {
  const { params, workload, network, clocks, initial, commands = [] } = scenario;
  const commandNames = new Set(
    commands.map((command) => command.do).filter((commandName) => !BASIC_COMMANDS.has(commandName)),
  );
  const options = Object.entries({ ...params, ...workload }).filter(
    ([name, value]) =>
      typeof value !== 'number' && !Array.isArray(value) && name !== 'variant' && name !== 'kind',
  );
  const uneven = [network?.links, initial?.logs, clocks].filter(
    (part) => part !== undefined,
  ).length;
  const count = commandNames.size + options.length + uneven;
  return count <= 1 ? 'first' : count === 2 ? 'next' : 'deep';
}
