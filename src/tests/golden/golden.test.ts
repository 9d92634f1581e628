/**
 * A scenario must always produce the same trace. Every golden run must match its stored hashes, be
 * repeatable, and be independent of observers and clock offsets. `-u` rewrites the
 * hashes: use it only for an intended behavior change, together with a version bump.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Fact } from '../../engine/protocol';
import { Kernel } from '../../engine/kernel';
import { ENGINE_VERSION } from '../../engine/types/runSpec';
import type { RunSpec } from '../../engine/types/runSpec';
import { Trace } from '../../engine/packedTrace';
import type { RunObserver } from '../../engine/simulationState';
import { RandomStream } from '../../lib/seededRandomStream';
import { loadProperties } from '../../properties/registry';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { encodeShareLink } from '../../scenario/links/shareLink';
import { withProgramsAllowed } from '../../programs/testing/withProgramsAllowed';
import { loadScenarioLink } from '../../scenario/loadScenario';
import { getCurrentVersions as versionsNow } from '../../scenario/versions/simulatorVersions';
import { createSession } from '../../session/createSession';
import {
  toComparableRecording,
  formatRunDivergence,
  findFirstDivergence,
  recordRunHashes,
} from '../../session/replay/findRunDivergence';
import type { RecordedRun } from '../../session/replay/findRunDivergence';
import type { Session } from '../../session/types';
import { IDS_REQUIRING_GOLDEN_RUNS } from '../algorithmAndWorkloadIds';
import { loadGoldenRunSpec } from './goldenRuns';
import type { HashCheckpoints } from './hashCheckpoints';
import {
  describeCheckpointMismatch,
  getHashCheckpointEventCounts,
  computeHashCheckpoints,
} from './hashCheckpoints';
import { GOLDEN_SCENARIOS } from './scenarios';
import { isUpdating } from '../../lib/testing/isUpdating';

const FILE = new URL('./golden-hashes.json', import.meta.url);

/**
 * The contents of `golden-hashes.json`: the versions that produced the hashes, and the hashes by
 * scenario name.
 */
interface GoldenFile {
  readonly made: { readonly [what: string]: number };
  readonly runs: { readonly [name: string]: HashCheckpoints };
}

let made: GoldenFile['made'] = {};
let stored: GoldenFile['runs'] = {};
const specs = new Map<string, RunSpec>();

function getSpec(name: string): RunSpec {
  const spec = specs.get(name);
  if (spec === undefined) throw new Error(`Golden scenario ${name} was not loaded`);
  return spec;
}

/** Returns the current versions of the engine, algorithms and workloads. */
function getCurrentVersions(): GoldenFile['made'] {
  const algorithms = [...specs.values()].map(({ algorithm }) => algorithm);
  return {
    engine: ENGINE_VERSION,
    ...Object.fromEntries(
      algorithms.map(({ id, version, programLanguage }) => [
        programLanguage === 'python' ? `${id} in Python` : id,
        version,
      ]),
    ),
    ...Object.fromEntries(
      algorithms.flatMap(({ workload }) => (workload ? [[workload.id, workload.version]] : [])),
    ),
  };
}

beforeAll(async () => {
  for (const golden of GOLDEN_SCENARIOS) specs.set(golden.name, await loadGoldenRunSpec(golden));
  ({ made, runs: stored } = JSON.parse(readFileSync(FILE, 'utf8')) as GoldenFile);
});

/**
 * Returns the observer setups to test: one each for the trace, the state change records and the
 * steps, and one with all three.
 */
function createObservers(spec: RunSpec): readonly (readonly [string, RunObserver])[] {
  const trace = () => new Trace(spec.actors.map(({ id }) => id));
  const facts = (): Fact[] => [];
  let steps = 0;
  const onStep = () => void steps++;
  return [
    ['with a trace', { trace: trace(), facts: null, onStep: null }],
    ['with facts', { trace: null, facts: facts(), onStep: null }],
    ['with a step callback', { trace: null, facts: null, onStep }],
    ['with all observers', { trace: trace(), facts: facts(), onStep }],
  ];
}

/** Performs the seeks and reads that the UI does during playback and inspection. */
function exerciseSession(session: Session, random: RandomStream): void {
  const { event } = session.playhead;
  session.seekEvent(random.between(0, event));
  session.flights();
  session.pending();
  session.findings();
  void [session.leadershipPeriods, session.elections, session.selfBeliefs, session.commands];
  const step = session.step(random.between(0, event - 1));
  for (const node of session.world.ids) step.world.node(node);
  session.seekEvent(event);
}

/** Repeats a golden scenario and describes the first event that differs from `run`. */
function describeDivergence(name: string, run: RecordedRun): string {
  const other = toComparableRecording(recordRunHashes(getSpec(name)));
  const divergence = findFirstDivergence(toComparableRecording(run), other);
  return `${name}: ${divergence === null ? 'differs intermittently' : formatRunDivergence(divergence)}`;
}

/** Replaces the stored hashes with those of the current code. */
function writeGoldenFile(): void {
  made = getCurrentVersions();
  stored = Object.fromEntries(
    GOLDEN_SCENARIOS.map(({ name }) => [name, computeHashCheckpoints(getSpec(name))]),
  );
  writeFileSync(FILE, `${JSON.stringify({ made, runs: stored }, null, 2)}\n`);
}

describe('the golden scenarios', () => {
  it('have unique names and stored hashes, and cover every algorithm and workload', () => {
    if (isUpdating()) writeGoldenFile();
    const names = GOLDEN_SCENARIOS.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    expect(Object.keys(stored)).toEqual(names);
    for (const id of IDS_REQUIRING_GOLDEN_RUNS) {
      expect(
        names.some((name) => name.startsWith(`${id}: `) || name.startsWith(`${id} on `)),
        id,
      ).toBe(true);
    }
    for (const id of ['raft', 'bully']) {
      const many = GOLDEN_SCENARIOS.filter(({ scenario }) => scenario.algorithm === id);
      expect(many.length, id).toBeGreaterThanOrEqual(30);
    }
  });

  it('were recorded by the current versions', () => {
    expect(made).toEqual(getCurrentVersions());
  });

  it('exercise every command that Raft and Bully support', () => {
    for (const id of ['raft', 'bully']) {
      const done = new Set<string>();
      for (const { name, scenario } of GOLDEN_SCENARIOS) {
        if (scenario.algorithm !== id) continue;
        const facts: Fact[] = [];
        const kernel = new Kernel(getSpec(name));
        kernel.observe({ trace: null, facts, onStep: null });
        while (kernel.step());
        for (const fact of facts) {
          if (fact.fact === 'command' && fact.effect === 'done') {
            done.add(scenario.commands?.[fact.index]?.do ?? '');
          }
        }
      }
      const words =
        'block choose clock crash cut deliver delay drop duplicate heal hold join partition pause restart resume set timeout unblock unhold wipe';
      const asked = id === 'raft' ? ['act', 'request'] : [];
      expect([...done].sort((a, b) => (a < b ? -1 : 1))).toEqual(
        [...words.split(' '), ...asked].sort((a, b) => (a < b ? -1 : 1)),
      );
    }
  });

  it.each(GOLDEN_SCENARIOS)('$name', ({ name }) => {
    const spec = getSpec(name);
    const golden = stored[name] ?? { events: 0, hashes: [] };
    const first = computeHashCheckpoints(spec, golden.events);
    // The hash is cumulative, so equal final hashes imply equal hashes after every event.
    const again = recordRunHashes(spec);
    const isSame = again.hashes.at(-1) === first.hashes[3] && again.lines.length === first.events;
    expect(isSame ? 'repeatable' : describeDivergence(name, again)).toBe('repeatable');
    const difference = describeCheckpointMismatch(golden, first);
    expect(difference === null ? 'matches the stored hashes' : `${name} ${difference}`).toBe(
      'matches the stored hashes',
    );
  });
});

describe('a golden run depends only on its scenario', { tags: ['full'] }, () => {
  it('is the same with any observer', () => {
    for (const { name } of GOLDEN_SCENARIOS) {
      const spec = getSpec(name);
      const golden = stored[name];
      for (const [how, observer] of createObservers(spec)) {
        expect(computeHashCheckpoints(spec, golden?.events, observer), `${name}, ${how}`).toEqual(
          golden,
        );
      }
    }
  });

  it('is the same when a session seeks back and forth and inspects it', async () => {
    const random = new RandomStream('reader');
    for (const { name } of GOLDEN_SCENARIOS) {
      await loadProperties(getSpec(name).algorithm);
    }
    for (const { name, scenario } of GOLDEN_SCENARIOS) {
      const { events = 0, hashes = [] } = stored[name] ?? {};
      const session = createSession(scenario, getSpec(name).algorithm);
      const endUs = Math.round((scenario.untilMs ?? 0) * 1000);
      while (!session.advanceTo(endUs, 151)) exerciseSession(session, random);
      exerciseSession(session, random);
      expect(session.trace.length, name).toBe(events);
      const found = getHashCheckpointEventCounts(events).map((end) => session.hashAt(end));
      expect(found, name).toEqual(hashes);
    }
  });

  it('is the same when loaded from a share link', async () => {
    for (const { name, scenario } of GOLDEN_SCENARIOS) {
      const { algorithm } = getSpec(name);
      const link = encodeShareLink({ scenario, made: versionsNow(algorithm) });
      if (!link.ok) throw new Error(`${name} is too large for a share link`);
      const loaded = await withProgramsAllowed(() => loadScenarioLink(link.value));
      if (!loaded.ok) throw new Error(`Failed to load the share link of ${name}`);
      const spec = buildRunSpec(loaded.value.scenario, loaded.value.algorithm);
      expect(computeHashCheckpoints(spec, stored[name]?.events), name).toEqual(stored[name]);
    }
  });

  it('is the same with any initial clock offsets', () => {
    const random = new RandomStream('offsets');
    for (const { name } of GOLDEN_SCENARIOS) {
      const spec = getSpec(name);
      for (let round = 0; round < 3; round++) {
        const clocks = new Map(spec.clocks);
        for (const { id } of spec.actors) {
          const ppm = clocks.get(id)?.ppm ?? 0;
          clocks.set(id, { ppm, offsetUs: random.between(-2_000_000_000, 2_000_000_000) });
        }
        const moved = computeHashCheckpoints({ ...spec, clocks }, stored[name]?.events);
        const what = `${name}, round ${round}`;
        // Kubernetes is an exception, because its lease messages contain clock timestamps. They do
        // not affect behavior, but they change the trace hash.
        const isStamped = spec.algorithm.id === 'kubernetes';
        if (isStamped) expect(moved.events, what).toBe(stored[name]?.events);
        else expect(moved, what).toEqual(stored[name]);
      }
    }
  });
});
