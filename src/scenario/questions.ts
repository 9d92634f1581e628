/**
 * Classifies library scenarios by topic and difficulty. Both are derived from the scenario itself,
 * so a new preset needs no manual classification.
 */
import type { Command, Scenario } from './types';

/** Topics in display order, starting with those most relevant to a beginner. */
export const QUESTIONS = [
  'election',
  'crash',
  'cut',
  'time',
  'handOver',
  'messages',
  'purpose',
] as const;

export type Question = (typeof QUESTIONS)[number];

/**
 * Ordered from scenarios that show a single concept to those that require knowledge of the
 * algorithm.
 */
export const LEVELS = ['first', 'next', 'deep'] as const;

export type Level = (typeof LEVELS)[number];

type Deeds = ReadonlySet<Command['do']>;

/**
 * The first matching entry determines the topic. For example, a scenario with both a partition and
 * a crash is about the partition.
 */
const ABOUT: readonly (readonly [Question, readonly Command['do'][]])[] = [
  ['time', ['clock', 'pause']],
  ['cut', ['partition', 'cut']],
  ['messages', ['block', 'drop', 'delay', 'duplicate', 'set']],
  ['crash', ['crash', 'wipe']],
  ['handOver', ['act']],
];

/** True if two `timeout` commands fire at the same time. */
function isRace(commands: readonly Command[]): boolean {
  const asked = commands.filter((command) => command.do === 'timeout');
  return asked.some(({ atMs }, index) => asked.findIndex((one) => one.atMs === atMs) < index);
}

export function questionOf({ workload, clocks, commands = [] }: Scenario): Question {
  if (workload !== undefined) return 'purpose';
  if (clocks !== undefined) return 'time';
  if (isRace(commands)) return 'election';
  const deeds: Deeds = new Set(commands.map((command) => command.do));
  return ABOUT.find(([, some]) => some.some((deed) => deeds.has(deed)))?.[0] ?? 'election';
}

/** Commands that only clear a fault or set up a situation. They do not add to the difficulty. */
const PLAIN: ReadonlySet<Command['do']> = new Set([
  ...(['restart', 'heal', 'join', 'unblock', 'resume'] as const),
  ...(['timeout', 'request'] as const),
]);

/**
 * Rates difficulty by counting deviations from a basic run: command types, non-numeric options,
 * per-link settings, initial logs and clock settings.
 */
export function levelOf(scenario: Scenario): Level {
  const { params, workload, network, clocks, initial, commands = [] } = scenario;
  const deeds = new Set(commands.map((command) => command.do).filter((deed) => !PLAIN.has(deed)));
  const options = Object.entries({ ...params, ...workload }).filter(
    ([name, value]) =>
      typeof value !== 'number' && !Array.isArray(value) && name !== 'variant' && name !== 'kind',
  );
  const uneven = [network?.links, initial?.logs, clocks].filter(
    (part) => part !== undefined,
  ).length;
  const count = deeds.size + options.length + uneven;
  return count <= 1 ? 'first' : count === 2 ? 'next' : 'deep';
}
