/**
 * The built-in scenario library: the presets of every registered algorithm and workload. Listing
 * them requires loading the algorithms, so the functions are asynchronous.
 */
import type { Algorithm, Preset } from '../engine/protocol';
import type { Level, Question } from './questions';
import { levelOf, questionOf } from './questions';
import type { Result, Scenario } from './types';
import { loadAlgorithm, registry } from '../algorithms/registry';
import { loadWorkload, workloads } from '../workloads/registry';
import type { WorkloadEntry } from '../workloads/registry';
import { loadWithWorkload } from './withWorkload';
import { examplesOf, wordsWithExamples } from './examples';
import { pointOf } from './points';
import { algorithmOf, validate } from './schema';

/** A built-in scenario as listed in the library. */
export interface LibraryEntry {
  /** Unique across the library, for example `raft/split-vote`. */
  readonly id: string;
  readonly algorithm: string;
  readonly title: string;
  /** A description of what to watch for during the run. */
  readonly watch: string;
  /** The caption of the scenario's highlight. Empty if it has none. */
  readonly point: string;
  /** The topic and difficulty under which the scenario is listed. */
  readonly question: Question;
  readonly level: Level;
  /** Validates the scenario and returns it with its algorithm. */
  load(): Result<{ readonly scenario: Scenario; readonly algorithm: Algorithm }>;
}

function opened(
  { id, scenario: example }: Preset,
  owner: string,
  algorithm: Algorithm,
): Result<{ readonly scenario: Scenario; readonly algorithm: Algorithm }> {
  const document = { ...(example as object), ...pointOf(owner, id) };
  // Use the strict `link` mode: built-in scenarios must not contain unknown keys.
  const scenario = validate(document, algorithm, 'link');
  if (!scenario.ok) return scenario;
  return { ok: true, value: { scenario: scenario.value, algorithm } };
}

function entryOf(owner: string, preset: Preset, algorithm: Algorithm): LibraryEntry {
  // Skip validation: a test loads every preset, and validating them all here would cause a
  // noticeable delay.
  const scenario = preset.scenario as unknown as Scenario;
  const words = wordsWithExamples(algorithm);
  return {
    id: `${owner}/${preset.id}`,
    algorithm: algorithm.id,
    title: words[preset.title] ?? preset.title,
    watch: words[preset.watch] ?? preset.watch,
    point: pointOf(owner, preset.id).point?.say ?? '',
    question: questionOf(scenario),
    level: levelOf(scenario),
    load: () => opened(preset, owner, algorithm),
  };
}

/** Returns an algorithm's built-in scenarios in declaration order. */
export function libraryOf(algorithm: Algorithm): readonly LibraryEntry[] {
  return examplesOf(algorithm).map((preset) => entryOf(algorithm.id, preset, algorithm));
}

/**
 * A workload's built-in scenarios. `algorithm` has the workload attached and supplies the scenario
 * texts.
 */
export interface WorkloadShelf {
  readonly kind: string;
  readonly name: string;
  readonly idea: string;
  readonly algorithm: Algorithm;
  readonly entries: readonly LibraryEntry[];
}

async function shelfOf({ kind, name }: WorkloadEntry): Promise<WorkloadShelf> {
  const { idea, presets } = await loadWorkload(kind);
  const entries: LibraryEntry[] = [];
  let first: Algorithm | null = null;
  for (const preset of presets) {
    const id = algorithmOf(preset.scenario);
    const algorithm = id.ok ? await loadWithWorkload(id.value, kind) : null;
    if (algorithm === null)
      throw new Error(`The scenario ${kind}/${preset.id} does not specify a known algorithm`);
    first ??= algorithm;
    entries.push(entryOf(kind, preset, algorithm));
  }
  if (first === null) throw new Error(`The workload ${kind} has no scenarios`);
  return { kind, name, idea, algorithm: first, entries };
}

/** Loads the built-in scenarios of every workload, in registry order. */
export function workloadShelves(): Promise<readonly WorkloadShelf[]> {
  return Promise.all(workloads.map(shelfOf));
}

/**
 * Loads all built-in scenarios in registry order: first those of the algorithms, then those of the
 * workloads.
 */
export async function library(): Promise<readonly LibraryEntry[]> {
  const loads = await Promise.all(registry.map((line) => line.load()));
  const shelves = await workloadShelves();
  return [
    ...loads.flatMap(({ algorithm }) => libraryOf(algorithm)),
    ...shelves.flatMap(({ entries }) => entries),
  ];
}

/**
 * Loads the scenarios of a single algorithm or workload. Returns an empty list for an unknown
 * `owner`.
 */
async function entriesOf(owner: string): Promise<readonly LibraryEntry[]> {
  const algorithm = await loadAlgorithm(owner);
  if (algorithm !== null) return libraryOf(algorithm);
  const shelf = workloads.find(({ kind }) => kind === owner);
  return shelf === undefined ? [] : (await shelfOf(shelf)).entries;
}

/**
 * Finds a built-in scenario by ID without loading the entire library. Returns null if there is
 * none.
 */
export async function findEntry(id: string): Promise<LibraryEntry | null> {
  const entries = await entriesOf(id.slice(0, Math.max(0, id.indexOf('/'))));
  return entries.find((entry) => entry.id === id) ?? null;
}

/**
 * Serializes the fields that determine a run. The scenario must be validated, so that its keys are
 * in canonical order.
 */
function runText(scenario: Scenario): string {
  const { name: _name, about: _about, watch: _watch, notes: _notes, ...rest } = scenario;
  const { view: _view, point: _point, ...run } = rest;
  return JSON.stringify(run);
}

/**
 * Finds the built-in scenario that produces the same run as `scenario`. Returns null if there is
 * none.
 */
export async function entryLike(scenario: Scenario): Promise<LibraryEntry | null> {
  const { algorithm, workload, seed } = scenario;
  const owners = workload === undefined ? [algorithm] : [algorithm, workload.kind];
  for (const owner of owners) {
    for (const entry of await entriesOf(owner)) {
      const read = entry.load();
      if (!read.ok || read.value.scenario.seed !== seed) continue;
      const own = validate(scenario, read.value.algorithm, 'link');
      if (own.ok && runText(own.value) === runText(read.value.scenario)) return entry;
    }
  }
  return null;
}
