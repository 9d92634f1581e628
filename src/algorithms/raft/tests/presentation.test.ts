/**
 * Tests Raft's presentation: each step has one caption, every key has a text, every placeholder has
 * a value, and decorations match the state.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Command, Step, TranslatablePhrase } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { algorithm } from '../index';
import { createLogFromTerms } from './singleServerHarness';
import { MEMBERSHIP_TEST_SCENARIOS } from './membershipFixtures';
import { runRaftScenario } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';
import { findLeaderWithQuorum } from '../protocol/effectiveLeader';
import type { RaftState } from '../protocol/types';
import { fillTemplate } from '../../../lib/textFormats';
import { getSharedValues } from '../../../narration/phraseFormat';

const { presentation } = algorithm;
const texts = presentation.texts.en;

/** A scenario with a mix of requests and faults. */
const MIXED_SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '5',
  params: { noop: true },
  network: { delayMs: [5, 30], loss: 0.05, duplicate: 0.05 },
  disk: { writeMs: [0, 8] },
  commands: [
    { atMs: 700, do: 'request', node: 'leader', op: { put: ['x', '1'] } },
    { atMs: 750, do: 'request', node: 'follower', op: { get: 'x' } },
    { atMs: 900, do: 'timeout', node: 'leader' },
    { atMs: 1000, do: 'partition', groups: [['leader', 'any'], ['rest']] },
    { atMs: 1800, do: 'request', node: 'n1', op: { put: ['x', '2'] } },
    { atMs: 1800, do: 'request', node: 'n2', op: { put: ['x', '3'] } },
    { atMs: 1800, do: 'request', node: 'n3', op: { put: ['x', '3'] } },
    { atMs: 1800, do: 'request', node: 'n4', op: { put: ['x', '3'] } },
    { atMs: 1800, do: 'request', node: 'n5', op: { put: ['x', '3'] } },
    { atMs: 2500, do: 'heal' },
    { atMs: 4000, do: 'crash', node: 'leader' },
    { atMs: 4700, do: 'restart', node: 'crashed' },
    { atMs: 5000, do: 'timeout', node: ['n1', 'n2'] },
  ],
};

/** Scenarios that trigger rarely used captions. */
const RARE_SCENARIOS: readonly Scenario[] = [
  // A server requests votes in a stale term and gets replies from two different higher terms.
  createScenario({ network: { delayMs: 10, links: { 'n3>n1': { delayMs: 15 } } } }, [
    { atMs: 10, do: 'partition', groups: [['n1'], ['n2'], ['n3']] },
    { atMs: 20, do: 'timeout', node: 'n2' },
    { atMs: 25, do: 'timeout', node: 'n2' },
    { atMs: 20, do: 'timeout', node: 'n3' },
    { atMs: 25, do: 'timeout', node: 'n3' },
    { atMs: 30, do: 'timeout', node: 'n3' },
    { atMs: 100, do: 'timeout', node: 'n1' },
    { atMs: 101, do: 'heal' },
  ]),
  // A partitioned candidate hears from the leader of a higher term.
  createScenario({}, [
    { atMs: 10, do: 'partition', groups: [['n1'], ['n2', 'n3']] },
    { atMs: 20, do: 'timeout', node: ['n1', 'n2'] },
    { atMs: 60, do: 'timeout', node: 'n3' },
    { atMs: 85, do: 'heal' },
  ]),
  // A deposed and reelected leader receives a reply from its first term.
  createScenario(
    { initial: { leader: 'n1' }, network: { delayMs: 10, links: { 'n3>n1': { delayMs: 200 } } } },
    [
      { atMs: 20, do: 'timeout', node: 'n2' },
      { atMs: 60, do: 'timeout', node: 'n1' },
    ],
  ),
  // A leader, and then a candidate, learn of a higher term from a server with a shorter log.
  createScenario({ initial: { leader: 'n1', logs: { n1: [1], n3: [1] } } }, [
    { atMs: 20, do: 'timeout', node: 'n2' },
  ]),
  createScenario({ initial: { logs: { n1: [1] } } }, [
    { atMs: 20, do: 'partition', groups: [['n1'], ['n2', 'n3']] },
    { atMs: 20, do: 'timeout', node: ['n1', 'n2'] },
    { atMs: 40, do: 'timeout', node: 'n2' },
    { atMs: 41, do: 'heal' },
  ]),
  // A server restarts after seeing a term in which it did not vote.
  createScenario({}, [
    { atMs: 10, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
    { atMs: 20, do: 'timeout', node: 'n1' },
    { atMs: 70, do: 'heal' },
    { atMs: 130, do: 'crash', node: 'n3' },
    { atMs: 150, do: 'restart', node: 'n3' },
  ]),
  // Timers start partly elapsed, servers are paused past their timeouts, and a disk is wiped.
  createScenario({ initial: { timers: 'random' } }, [
    { atMs: 0, do: 'partition', groups: [['n1'], ['n2'], ['n3']] },
    { atMs: 1, do: 'pause', node: 'n2', forMs: 400 },
    { atMs: 450, do: 'pause', node: ['n2', 'n3'], forMs: 900 },
    { atMs: 1300, do: 'wipe', node: 'n3' },
    { atMs: 1310, do: 'restart', node: 'n3' },
  ]),
];

const createRead = (atMs: number, node: string): Command => ({
  atMs,
  do: 'request',
  node,
  op: { get: 'x' },
});
const createTransfer = (atMs: number, to: string): Command => ({
  atMs,
  do: 'act',
  node: 'n1',
  action: 'transfer',
  args: { to },
});
const FAST_LINKS = { 'n2>n3': { delayMs: 2 }, 'n3>n2': { delayMs: 2 } };
const VARIABLE_DELAY_LINK = { 'n1>n2': { delayMs: [2, 100] } } as const;
const initialLeaderN1 = { initial: { leader: 'n1' } } as const;

/** Scenarios that trigger rarely used captions of the optional features. */
const OPTIONAL_FEATURE_SCENARIOS: readonly Scenario[] = [
  // Reads a key that was never written, in local, lease and ReadIndex modes. Also issues two reads
  // at once.
  createScenario({ ...initialLeaderN1, params: { reads: 'local' } }, [createRead(50, 'n2')]),
  createScenario({ ...initialLeaderN1, params: { reads: 'lease', leaderLease: true } }, [
    createRead(50, 'n1'),
    { atMs: 80, do: 'timeout', node: 'n1', timer: 'lease' },
  ]),
  createScenario({ ...initialLeaderN1, params: { reads: 'readIndex' } }, [createRead(50, 'n1')]),
  createScenario(
    { initial: { leader: 'n1', logs: { n1: [1, 1] } }, params: { reads: 'readIndex' } },
    [createRead(5, 'n1'), createRead(6, 'n1')],
  ),
  // Covers unusual leadership transfers: to the leader itself, twice to the same target, and with a
  // duplicated TimeoutNow that reaches a candidate or leader.
  createScenario({ ...initialLeaderN1, network: { delayMs: 10, links: FAST_LINKS } }, [
    createTransfer(50, 'n1'),
    createTransfer(105, 'n2'),
    createTransfer(106, 'n2'),
  ]),
  ...['1', '2', '3', '4'].map((seed) =>
    createScenario(
      {
        ...initialLeaderN1,
        seed,
        network: { delayMs: 2, duplicate: 1, links: VARIABLE_DELAY_LINK },
      },
      [createTransfer(105, 'n2')],
    ),
  ),
  createScenario({ ...initialLeaderN1, seed: '1', network: { delayMs: [5, 60], duplicate: 1 } }, [
    createTransfer(105, 'n2'),
  ]),
  // Covers pre-vote requests to the leader, to a follower that hears from the leader, and to a
  // voter that is already in the proposed term.
  createScenario({ ...initialLeaderN1, params: { preVote: true } }, [
    { atMs: 60, do: 'timeout', node: 'n2' },
    { atMs: 200, do: 'partition', groups: [['n1'], ['n2', 'n3']] },
    { atMs: 205, do: 'timeout', node: 'n1' },
    { atMs: 900, do: 'heal' },
  ]),
  createScenario({ params: { preVote: true, preVoteReading: 'etcd' } }, [
    { atMs: 10, do: 'partition', groups: [['n1'], ['n2', 'n3']] },
    { atMs: 20, do: 'timeout', node: ['n1', 'n2'] },
    { atMs: 85, do: 'heal' },
  ]),
  createScenario({ params: { preVote: true } }, [
    { atMs: 10, do: 'partition', groups: [['n1'], ['n2', 'n3']] },
    { atMs: 20, do: 'timeout', node: 'n2' },
    { atMs: 65, do: 'heal' },
    { atMs: 66, do: 'timeout', node: 'n1' },
  ]),
  // Covers two lagging pre-candidates. The first is two terms behind. The second is one term behind
  // and asks a follower that knows the leader but has not voted.
  createScenario({ params: { preVote: true, preVoteReading: 'etcd' } }, [
    { atMs: 10, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
    { atMs: 20, do: 'timeout', node: 'n1' },
    { atMs: 125, do: 'timeout', node: 'n2' },
    { atMs: 166, do: 'heal' },
    { atMs: 166, do: 'timeout', node: 'n3' },
  ]),
  createScenario({ nodes: 5, params: { preVote: true, preVoteReading: 'etcd' } }, [
    { atMs: 10, do: 'partition', groups: [['n1', 'n2', 'n3'], ['n4'], ['n5']] },
    { atMs: 11, do: 'timeout', node: 'n1' },
    { atMs: 60, do: 'join', from: 'n4', to: ['n1', 'n5'] },
    { atMs: 125, do: 'timeout', node: 'n5' },
  ]),
  ...['1', '2', '3'].map((seed) => ({ ...MIXED_SCENARIO, seed, params: { preVote: true } })),
];

function createScenario(overrides: Partial<Scenario>, commands: readonly Command[]): Scenario {
  return { v: 2, algorithm: 'raft', nodes: 3, network: { delayMs: 10 }, ...overrides, commands };
}

function getCaptions(step: Step): readonly TranslatablePhrase[] {
  return step.effects.flatMap((effect) => {
    const phrase = effect.do === 'rule' ? presentation.sentences[effect.id]?.(step) : null;
    return phrase === null || phrase === undefined ? [] : [phrase];
  });
}

function renderCaption(phrase: TranslatablePhrase): string {
  const form = phrase.values?.['count'] === 1 ? 'one' : 'other';
  const text = texts[phrase.key] ?? texts[`${phrase.key}_${form}`];
  if (text === undefined) throw new Error(`No text for ${phrase.key}`);
  const caption = fillTemplate(text, { ...getSharedValues({}), ...phrase.values });
  if (caption.includes('{{')) throw new Error(`${phrase.key} lacks a value: ${caption}`);
  return caption;
}

/** A shared run of `MIXED_SCENARIO`, with every step recorded. */
const mixedRun = runRaftScenario(MIXED_SCENARIO).to(8000);

describe('captions', () => {
  it('gives each step that applied a rule exactly one caption, with all placeholders filled', () => {
    let count = 0;
    for (const step of mixedRun.steps) {
      if (!step.effects.some((effect) => effect.do === 'rule')) continue;
      const phrases = getCaptions(step);
      expect(phrases, `event ${step.event.number}`).toHaveLength(1);
      expect(renderCaption(phrases[0] as TranslatablePhrase)).not.toMatch(/undefined|NaN|null/);
      count += 1;
    }
    expect(count).toBeGreaterThan(500);
    expect(mixedRun.found.filter((one) => one.id !== 'R13')).toEqual([]);
  });

  it('reports how long a follower waited, using only the step', () => {
    const first = mixedRun.steps.find((step) =>
      step.effects.some((effect) => effect.do === 'rule' && effect.id === 'E1'),
    ) as Step;
    const waited = (first.event.us / 1000).toFixed(1);

    expect(renderCaption(getCaptions(first)[0] as TranslatablePhrase)).toBe(
      `${first.node} has waited ${waited} ms, a random timeout, for a leader, so it votes for itself and starts an election for term 1.`,
    );
  });

  it('does not describe a manually fired timer as a full timeout', () => {
    const keys = mixedRun.steps
      .filter((step) => step.event.us === 5_000_000 && step.event.kind === 'timer')
      .map((step) => getCaptions(step)[0]?.key);

    expect(keys.length).toBe(2);
    for (const key of keys) expect(['say.E1.early', 'say.E3']).toContain(key);
  });

  it('uses every caption in at least one run', () => {
    const put = (atMs: number, node: string) =>
      ({ atMs, do: 'request', node, op: { put: ['x', '1'] } }) as const;
    const long = Array.from({ length: 100 }, () => 1);
    const scenarios: readonly Scenario[] = [
      ...getAlgorithmPresets(algorithm).map((preset) => preset.scenario as unknown as Scenario),
      ...['1', '2', '3', '4', '5', '6', '7', '8'].map((seed) => ({ ...MIXED_SCENARIO, seed })),
      {
        v: 2,
        algorithm: 'raft',
        nodes: 1,
        disk: { writeMs: 2 },
        params: { checkQuorum: true },
        commands: [put(1, 'n1'), put(500, 'n1')],
      },
      { v: 2, algorithm: 'raft', nodes: 2, initial: { leader: 'n1', logs: { n1: long } } },
      { v: 2, algorithm: 'raft', nodes: 3, initial: { leader: 'n1', logs: { n1: long } } },
      { v: 2, algorithm: 'raft', nodes: 2, params: { electionTimeoutMs: 2500 } },
      ...RARE_SCENARIOS,
      ...OPTIONAL_FEATURE_SCENARIOS,
      ...MEMBERSHIP_TEST_SCENARIOS,
    ];
    const used = new Set<string>();
    for (const scenario of scenarios) {
      for (const step of runRaftScenario(scenario).to(6000).steps) {
        for (const phrase of getCaptions(step)) used.add(phrase.key);
      }
    }
    const unusedKeys = Object.keys(texts).filter(
      (key) => key.startsWith('say.') && !used.has(key.replace(/_(one|other)$/, '')),
    );
    expect(unusedKeys).toEqual([]);
  });
});

describe('texts', () => {
  it('include every message, role, timer, parameter, variable and reason', () => {
    const keys = [
      ...Object.values(presentation.roles).map((role) => role.word),
      ...Object.values(presentation.waits).map((wait) => wait.word),
      ...algorithm.params.map((param) => param.help),
      ...mixedRun.facts.flatMap((fact) => (fact.fact === 'role' ? [`why.${fact.why}`] : [])),
      ...mixedRun.steps.flatMap((step) =>
        step.message === null
          ? []
          : [presentation.messages[step.message.type]?.(step.message).word ?? ''],
      ),
      presentation.badge(mixedRun.state('n1'))?.word ?? '',
      ...presentation
        .variables(mixedRun.state(mixedRun.in('leader')[0] as string))
        .map((one) => one.help ?? ''),
    ];
    for (const key of new Set(keys)) expect(texts[key], key).toBeTypeOf('string');
  });

  it('contain no exclamation marks', () => {
    for (const text of Object.values(texts)) expect(text).not.toContain('!');
  });
});

describe('decorations', () => {
  const world = mixedRun.kernel.view;

  it("shows a candidate's quorum ring with a notch at the majority", () => {
    const state: RaftState = {
      ...mixedRun.state('n1'),
      role: 'candidate',
      stable: { currentTerm: 9, votedFor: 'n1', log: createLogFromTerms(), snapshot: null },
      votes: { n1: true, n4: false },
    };

    expect(presentation.decorations(state, world, 'n1')).toEqual([
      {
        kind: 'voters',
        areVotes: true,
        notch: 3,
        voters: [
          { node: 'n1', vote: 'yes' },
          { node: 'n2', vote: 'pending' },
          { node: 'n3', vote: 'pending' },
          { node: 'n4', vote: 'no' },
          { node: 'n5', vote: 'pending' },
        ],
      },
    ]);
  });

  it('shows the last eight log entries and the commit index', () => {
    const state: RaftState = {
      ...mixedRun.state('n1'),
      role: 'follower',
      stable: {
        currentTerm: 3,
        votedFor: null,
        log: createLogFromTerms(1, 1, 1, 2, 2, 2, 2, 3, 3, 3),
        snapshot: null,
      },
      commitIndex: 7,
    };

    expect(presentation.decorations(state, world, 'n1')).toEqual([
      { kind: 'log', first: 3, cells: [1, 2, 2, 2, 2, 3, 3, 3], committed: 7 },
    ]);
    const empty = { ...state, stable: { ...state.stable, log: createLogFromTerms() } };
    expect(presentation.decorations(empty, world, 'n1')).toEqual([]);
  });

  it('lists log entries in readable form', () => {
    const log = presentation.variables(mixedRun.state('n1')).find((one) => one.name === 'log');

    expect(log).toMatchObject({ durable: true });
    expect((log!.value as string[]).join('; ')).toMatch(/\d+: x = 1 \(term \d+\)/);
  });
});

describe('authoritative leader', () => {
  const cut: Scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '1',
    initial: { leader: 'n1' },
    commands: [{ atMs: 400, do: 'partition', groups: [['n1', 'n2'], ['rest']] }],
  };

  it('is the leader with a majority, then null during the failover, then the new leader', () => {
    const run = runRaftScenario(cut);
    expect(findLeaderWithQuorum(run.to(399).kernel.view)).toEqual({ leader: 'n1', token: 1 });
    expect(findLeaderWithQuorum(run.to(400).kernel.view)).toBeNull();

    run.to(2000);
    const next = run.in('leader').find((node) => node !== 'n1') as string;
    const term = run.state(next).stable.currentTerm;
    expect(run.in('leader')).toContain('n1');
    expect(findLeaderWithQuorum(run.kernel.view)).toEqual({ leader: next, token: term });
  });

  it('is null once a majority is in a higher term, even before the leader learns of it', () => {
    const run = runRaftScenario({
      ...cut,
      network: { delayMs: 10 },
      commands: [{ atMs: 400, do: 'timeout', node: 'n2' }],
    });

    expect(findLeaderWithQuorum(run.to(409).kernel.view)).toEqual({ leader: 'n1', token: 1 });
    expect(findLeaderWithQuorum(run.to(410).kernel.view)).toBeNull();
    run.to(421);
    expect(findLeaderWithQuorum(run.kernel.view)).toEqual({ leader: 'n2', token: 2 });
  });
});
