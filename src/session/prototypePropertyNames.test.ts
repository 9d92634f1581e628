/**
 * Tests that user-chosen names such as `toString` never resolve to members of `Object.prototype`.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { GOLDEN_SCENARIOS } from '../tests/golden/scenarios';
import { getKeyEvents } from '../narration/key-events/keyEventList';
import { describeClusterState } from '../narration/cluster-status/clusterStateCaptions';
import { describeEvent } from '../narration/captions/stepCaptions';
import { formatPhrase } from '../narration/phraseFormat';
import {
  supportsInitialState,
  supportsClientRequests,
} from '../scenario/editing/algorithmCompatibility';
import { findScenarioLibraryEntry } from '../scenario/library/scenarioLibrary';
import { withProgramsAllowed } from '../programs/testing/withProgramsAllowed';
import { loadScenarioDocument } from '../scenario/loadScenario';
import { buildStageScene } from '../drawing/buildScene';
import { createTestViewOptions } from '../drawing/testing/fixtures';
import { getSummaryExitCode, buildRunSummary } from './runSummary';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
  runScenarioDocument,
} from './testing/runScenarioDocument';
import type { Session } from './types';

const variants = await loadAllAlgorithmVariants();
const NAMES = ['toString', 'valueOf', 'hasOwnProperty', 'isPrototypeOf', 'toLocaleString'];
const KEYS = [...NAMES, 'constructor', '__proto__'];

/**
 * Reads the first events of a run as the UI does: captions, node variables and the cluster view.
 */
function inspect(session: Session): void {
  for (let count = 0; count < 80 && session.stepForward(); count++) {
    describeEvent(session, count);
    if (count % 40 !== 0) continue;
    describeClusterState(session, session.playhead.us);
    buildStageScene(session, createTestViewOptions());
    const [first = ''] = session.world.candidates;
    session.algorithm.presentation.variables(session.world.node(first).state);
  }
  getKeyEvents(session);
}

/** Makes `names` inherited members of every object while `work` runs, and returns the places that read them. */
function findInheritedReads(names: readonly string[], work: () => void): readonly string[] {
  const callSites = new Set<string>();
  for (const name of names) {
    Object.defineProperty(Object.prototype, name, {
      configurable: true,
      get: () => void callSites.add(new Error().stack?.split('\n')[2]?.trim() ?? name),
      set(this: object, value: unknown) {
        Object.defineProperty(this, name, {
          value,
          writable: true,
          enumerable: true,
          configurable: true,
        });
      },
    });
  }
  try {
    work();
  } finally {
    for (const name of names) Reflect.deleteProperty(Object.prototype, name);
  }
  return [...callSites];
}

describe('a node name', () => {
  it.each(variants)(
    'may equal the name of an inherited member: $name',
    async ({ base, algorithm }) => {
      const document = {
        ...base,
        nodes: NAMES.map((id) => ({ id })),
        initial: supportsInitialState(algorithm) ? { leader: 'toLocaleString' } : {},
        commands: [{ atMs: 300, do: 'crash', node: 'toLocaleString' }],
        untilMs: 1500,
      };
      const session = await openScenarioDocument(document);
      inspect(session);
      session.seekUs(1_500_000);
      expect(getSummaryExitCode(buildRunSummary(session))).toBe(0);
    },
  );

  it('is never looked up among inherited members in a golden run', async () => {
    const sessions = await withProgramsAllowed(() =>
      Promise.all(GOLDEN_SCENARIOS.map(({ scenario }) => openScenarioDocument(scenario))),
    );
    const names = new Set(sessions.flatMap(({ world }) => world.candidates));
    const reads = findInheritedReads([...names], () => {
      for (const session of sessions) {
        inspect(session);
        session.computeTo(Infinity, 400);
        session.findings();
      }
    });
    expect(reads).toEqual([]);
  });
});

describe('a key in a request', () => {
  it.each(variants.filter(({ algorithm }) => supportsClientRequests(algorithm)))(
    'may be any text: $name',
    async ({ base }) => {
      const params = base.algorithm === 'raft' ? { snapshotAfter: 2 } : base.params;
      const commands = KEYS.flatMap((key, at) =>
        [{ get: key }, { put: [key, 'set'] }, { get: key }].map((op, step) => ({
          atMs: 50 + 150 * at + 50 * step,
          do: 'request',
          node: 'n1',
          op,
        })),
      );
      const setup = { params, nodes: 3, initial: { leader: 'n1' }, untilMs: 1500 };
      const summary = buildRunSummary(await runScenarioDocument({ ...base, ...setup, commands }));
      expect(summary.commands.filter(({ effect }) => effect !== 'done')).toEqual([]);
      expect(getSummaryExitCode(summary)).toBe(0);
    },
  );

  it('is shown as written, even if it starts with @', async () => {
    const commands = [{ atMs: 0, do: 'request', node: 'n1', op: { get: '@role.leader' } }];
    const session = await runScenarioDocument({
      algorithm: 'raft',
      nodes: 1,
      commands,
      untilMs: 1,
    });
    expect(
      formatPhrase(describeEvent(session, 0), (_, values) => String(values['detail'])),
    ).toContain('@role.leader');
  });
});

it.each(KEYS)(
  'rejects %s as an algorithm, variant, parameter, action or library ID',
  async (name) => {
    const RAFT = { v: 2, algorithm: 'raft', nodes: 3 };
    for (const document of [
      { ...RAFT, algorithm: name },
      { ...RAFT, algorithm: 'paxos', params: { variant: name } },
      { ...RAFT, params: { [name]: 1 } },
      { ...RAFT, workload: { kind: name } },
      { ...RAFT, commands: [{ atMs: 1, do: name }] },
      { ...RAFT, commands: [{ atMs: 1, do: 'act', node: 'n1', action: name }] },
      { ...RAFT, commands: [{ atMs: 1, do: 'timeout', node: 'n1', timer: name }] },
      { ...RAFT, commands: [{ atMs: 1, do: 'set', params: { [name]: 1 } }] },
    ]) {
      expect(await loadScenarioDocument(document, 'link')).toMatchObject({ ok: false });
    }
    expect(await findScenarioLibraryEntry(`raft/${name}`)).toBeNull();
    expect(await findScenarioLibraryEntry(`${name}/typical`)).toBeNull();
  },
);
