/**
 * Zod schemas for scenario documents and share link contents. Strict schemas reject unknown keys
 * and loose schemas drop them. Both rebuild every object with its keys in the order declared here.
 * Command schemas and cross-field checks are in separate modules.
 */
import * as z from 'zod/mini';
import type { AnswerTo, LinkedRun, Scenario, Versions, WorkloadChoice } from './types';
import { pointFields } from './conditionShape';
import type { Field } from './field';
import type { ObjectMaker } from './linkShape';
import {
  ABOUT_POINTS_MAX,
  CLOCK_PPM_MAX,
  CLUSTERS_MAX,
  LOG_ENTRIES_MAX,
  NODES_MAX,
  NOTES_POINTS_MAX,
  ORDINAL_MAX,
  PACE_MAX,
  PACE_MIN,
  RUN_EVENTS_MAX,
  SENTENCE_POINTS_MAX,
  TIME_MS_MAX,
  WATCH_MAX,
} from './limits';
import { commands } from './commandShape';
import { byKey, either, field, listOf, pairOf } from './field';
import {
  TIME,
  TIME_NOT_ZERO,
  nodeId,
  numberIn,
  proseOf,
  rangeIn,
  textOf,
  wholeIn,
  wordOf,
} from './fields';
import { anyJson, linkName, linkRules, loosely, maybe, noting, ratio, strictly } from './linkShape';
import { quote } from './problems';

function nodes(object: ObjectMaker): Field<Scenario['nodes']> {
  const priority = maybe(wholeIn(0, ORDINAL_MAX));
  const list = listOf(object({ id: nodeId, priority }), 1, NODES_MAX, 'nodes');
  const count = wholeIn(1, NODES_MAX);
  return either<Scenario['nodes']>((value) => (Array.isArray(value) ? list : count));
}

/** Workload parameters are validated by the compatibility check, once the workload is loaded. */
const workload = byKey(textOf(), anyJson) as unknown as Field<WorkloadChoice>;

function scenario(object: ObjectMaker): Field<Scenario> {
  const rules = linkRules(object);
  const clock = object({
    ppm: maybe(wholeIn(-CLOCK_PPM_MAX, CLOCK_PPM_MAX)),
    offsetMs: maybe(numberIn({ min: -TIME_MS_MAX, max: TIME_MS_MAX, ms: true })),
  });
  const log = listOf(wholeIn(1, ORDINAL_MAX), 0, LOG_ENTRIES_MAX, 'terms');
  const pace = either<'auto' | number>((value) =>
    typeof value === 'number' ? numberIn({ min: PACE_MIN, max: PACE_MAX }) : wordOf(['auto']),
  );
  const beat = object({ beat: wholeIn(0, RUN_EVENTS_MAX), say: textOf(SENTENCE_POINTS_MAX) });
  return object({
    v: z.literal(2),
    name: maybe(textOf()),
    about: maybe(proseOf(ABOUT_POINTS_MAX)),
    algorithm: textOf(),
    nodes: nodes(object),
    seed: maybe(textOf()),
    params: maybe(byKey(textOf(), anyJson)),
    workload: maybe(workload),
    network: maybe(
      object({
        ...rules,
        links: maybe(byKey(linkName, object(rules))),
        crashedInbox: maybe(wordOf(['lost', 'kept'])),
      }),
    ),
    disk: maybe(
      object({ writeMs: maybe(rangeIn(TIME)), nodes: maybe(byKey(nodeId, rangeIn(TIME))) }),
    ),
    clocks: maybe(byKey(nodeId, clock)),
    initial: maybe(
      object({
        timers: maybe(wordOf(['fresh', 'random'])),
        leader: maybe(nodeId),
        logs: maybe(byKey(nodeId, log)),
      }),
    ),
    commands: maybe(commands(object)),
    untilMs: maybe(numberIn(TIME_NOT_ZERO)),
    shiftMs: maybe(rangeIn(TIME)),
    point: maybe(object(pointFields)),
    watch: maybe(listOf(beat, 0, WATCH_MAX, '"watch" entries')),
    notes: maybe(proseOf(NOTES_POINTS_MAX)),
    view: maybe(
      object({
        at: maybe(wholeIn(0, RUN_EVENTS_MAX)),
        pace: maybe(pace),
        messages: maybe(wordOf(['focus', 'all'])),
        select: maybe(nodeId),
        windowMs: maybe(pairOf(numberIn(TIME), 'times in ms')),
        seats: maybe(byKey(nodeId, pairOf(ratio, 'numbers from 0 to 1'))),
      }),
    ),
  });
}

const keys = new Set<string>();

/** Rejects unknown keys. */
export const strictScenario: Field<Scenario> = scenario(noting(keys));
/** All keys that can appear anywhere in a scenario, excluding node IDs and parameter names. */
export const SCENARIO_KEYS: readonly string[] = [...keys];
/** Drops unknown keys. */
export const looseScenario: Field<Scenario> = scenario(loosely);

/** Schema for the `made` key of a link or a file. */
export const versionsShape: Field<Versions> = strictly({
  engine: wholeIn(1, ORDINAL_MAX),
  algorithm: wholeIn(1, ORDINAL_MAX),
  workload: maybe(wholeIn(1, ORDINAL_MAX)),
});

export type RunFrame = Omit<LinkedRun, 'scenario'> & { readonly scenario: unknown };

const runFrame = {
  scenario: z.unknown(),
  at: maybe(
    strictly({
      event: wholeIn(0, RUN_EVENTS_MAX),
      hash: field((value, say) =>
        typeof value === 'string' && /^[0-9a-f]{32}$/.test(value)
          ? value
          : say(`${quote(value)} is not a valid trace hash.`, 'Copy the link again.'),
      ),
    }),
  ),
  made: versionsShape,
};

/** Strict schema for the contents of a share link. The scenarios in it are validated separately. */
export const linkFrame: Field<
  RunFrame & { readonly answer?: AnswerTo; readonly beside?: readonly RunFrame[] }
> = strictly({
  ...runFrame,
  answer: maybe(strictly({ task: textOf(), lesson: textOf(), by: maybe(textOf()) })),
  beside: maybe(listOf(strictly(runFrame), 1, CLUSTERS_MAX - 1, 'additional clusters')),
});
