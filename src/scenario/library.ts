/**
 * The scenarios that come with the page: each algorithm's presets, found through the registry. Which
 * there are is only known once an algorithm is loaded, so the lists come as promises.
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

/** One scenario of the library. */
export interface LibraryEntry {
  /** Unique among all: `raft/split-vote`. */
  readonly id: string;
  readonly algorithm: string;
  readonly title: string;
  /** What to look at in it. */
  readonly watch: string;
  /** What it comes down to, in words; empty where that is not said. */
  readonly point: string;
  /** What it answers, and how much one must know for it. */
  readonly question: Question;
  readonly level: Level;
  /** The scenario, checked like any other, with its algorithm. */
  load(): Result<{ readonly scenario: Scenario; readonly algorithm: Algorithm }>;
}

function opened(
  { id, scenario: example }: Preset,
  owner: string,
  algorithm: Algorithm,
): Result<{ readonly scenario: Scenario; readonly algorithm: Algorithm }> {
  const document = { ...(example as object), ...pointOf(owner, id) };
  // As strict as a link: our own scenarios have no excuse for unknown keys.
  const scenario = validate(document, algorithm, 'link');
  if (!scenario.ok) return scenario;
  return { ok: true, value: { scenario: scenario.value, algorithm } };
}

function entryOf(owner: string, preset: Preset, algorithm: Algorithm): LibraryEntry {
  // Ours are valid (a test loads each), and checking them all would take a moment that one feels.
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

/** The scenarios of one algorithm, in the order in which its folder lists them. */
export function libraryOf(algorithm: Algorithm): readonly LibraryEntry[] {
  return examplesOf(algorithm).map((preset) => entryOf(algorithm.id, preset, algorithm));
}

/** What one workload brings: its scenarios, and an algorithm with it on top, whose texts name them. */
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

/** The scenarios of every workload, in the order of their registry. */
export function workloadShelves(): Promise<readonly WorkloadShelf[]> {
  return Promise.all(workloads.map(shelfOf));
}

/** Every scenario there is, algorithm by algorithm in the registry's order, then workload by workload. */
export async function library(): Promise<readonly LibraryEntry[]> {
  const loads = await Promise.all(registry.map((line) => line.load()));
  const shelves = await workloadShelves();
  return [
    ...loads.flatMap(({ algorithm }) => libraryOf(algorithm)),
    ...shelves.flatMap(({ entries }) => entries),
  ];
}

/** The scenarios of one algorithm or workload, without loading the others; none if there is no such thing. */
async function entriesOf(owner: string): Promise<readonly LibraryEntry[]> {
  const algorithm = await loadAlgorithm(owner);
  if (algorithm !== null) return libraryOf(algorithm);
  const shelf = workloads.find(({ kind }) => kind === owner);
  return shelf === undefined ? [] : (await shelfOf(shelf)).entries;
}

/** One scenario by its id, without loading the whole library; null if there is none. */
export async function findEntry(id: string): Promise<LibraryEntry | null> {
  const entries = await entriesOf(id.slice(0, Math.max(0, id.indexOf('/'))));
  return entries.find((entry) => entry.id === id) ?? null;
}

/** What decides the run. Both must have come from the schema, which has one order of keys. */
function runText(scenario: Scenario): string {
  const { name: _name, about: _about, watch: _watch, notes: _notes, ...rest } = scenario;
  const { view: _view, point: _point, ...run } = rest;
  return JSON.stringify(run);
}

/** The scenario of the library that runs as this one does; null if none does. */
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
