/**
 * Tests the defaults of `defineAlgorithm()`, how they are overridden, and the types that it infers.
 */
import { describe, expect, expectTypeOf, it } from 'vitest';
import { applyAlgorithmVariant } from '../engine/algorithmVariants';
import { Kernel } from '../engine/kernel';
import type { Algorithm, Json, NodeId, Step } from '../engine/protocol';
import { describeEvent } from '../narration/captions/stepCaptions';
import { createTestTranslator } from '../narration/testing/testTranslator';
import { formatPhrase } from '../narration/phraseFormat';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { buildRunSummary } from '../session/runSummary';
import type { Session } from '../session/types';
import { defineAlgorithm } from './defineAlgorithm';
import { defineLayer } from './defineLayer';
import { defineTopology } from './defineTopology';
import { algorithm as heartbeat } from './testing/heartbeatAlgorithm';
import { listViolations, runScenario } from './testing/runScenario';
import { algorithm as voting } from './testing/votingAlgorithm';

const listSteps = (session: Session): readonly Step[] =>
  Array.from({ length: session.trace.length }, (_, event) => session.step(event));

const listCaptions = (session: Session): readonly string[] =>
  listSteps(session).map(({ event }) =>
    formatPhrase(
      describeEvent(session, event.number),
      createTestTranslator(session.algorithm.presentation.texts.en),
    ),
  );

function hashUnobserved(algorithm: Algorithm, { scenario }: Session): string {
  const kernel = new Kernel(buildRunSpec(scenario, algorithm));
  while (kernel.step());
  return kernel.hash();
}

describe('a definition with only the required options', () => {
  const defineSender = (fields: { readonly [field: string]: Json }) =>
    defineAlgorithm({
      id: 'sender',
      onStart: (_state, ctx) => ctx.broadcast({ type: 'Hello', ...fields }),
      onMessage: { Hello: () => undefined },
    });

  it('is checked for liveness, even after its last event', () => {
    expect(listViolations(runScenario(defineSender({})))).toEqual({
      eventualLeader: 'stalled',
      agreement: 'stalled',
    });
  });

  it('hashes undeclared message fields by value, in any key order', () => {
    const hash = (fields: { readonly [field: string]: Json }) =>
      buildRunSummary(runScenario(defineSender(fields))).traceHash;
    const original = hash({ a: 1, b: { c: ['x'], d: null } });
    expect(hash({ b: { d: null, c: ['x'] }, a: 1 })).toBe(original);
    expect(hash({ a: 2, b: { c: ['x'], d: null } })).not.toBe(original);
    expect(hash({ a: 1, b: { c: ['y'], d: null } })).not.toBe(original);
  });
});

describe('state', () => {
  it('may be mutated in place without changing the past, the disk or a shared message', () => {
    const algorithm = defineAlgorithm({
      id: 'mutating',
      initialState: () => ({ stable: { heard: [] as NodeId[] } }),
      messages: { Hello: { path: { list: 'id' } } },
      onStart(_state, ctx) {
        ctx.persist();
        ctx.broadcast({ type: 'Hello', path: [ctx.self] });
      },
      onMessage: {
        Hello: (state, { path }) => void state.stable.heard.push(...(path as NodeId[]).splice(0)),
      },
    });
    const session = runScenario(algorithm);
    const sizes = listSteps(session)
      .filter(({ node }) => node === 'n1')
      .map(({ after }) => (after?.stable as { heard: NodeId[] } | undefined)?.heard.length);
    expect(sizes).toEqual([0, 1, 2]);
    expect(session.world.node('n1').durable).toEqual({ heard: [] });
  });

  it('gives the same run whether or not it is observed', () => {
    const commands = [{ atMs: 900, do: 'crash', node: 'leader' }] as const;
    const session = runScenario(voting, {
      nodes: 5,
      disk: { writeMs: [1, 5] },
      commands,
      untilMs: 2000,
    });
    expect(buildRunSummary(session).traceHash).toBe(hashUnobserved(voting, session));
  });

  it('must be JSON', () => {
    const initialState = () => ({ votes: new Set() });
    const algorithm = defineAlgorithm({
      id: 'set',
      initialState,
      onStart: () => undefined,
      onMessage: {},
    });
    expect(JSON.stringify(runScenario(algorithm).ended)).toContain('not Map or Set');
  });

  it('must have a term if oneLeaderPerTerm is checked', () => {
    const checks = { properties: ['oneLeaderPerTerm'] } as const;
    const algorithm = defineAlgorithm({
      id: 'termless',
      checks,
      onStart: () => undefined,
      onMessage: {},
    });
    expect(() => runScenario(algorithm)).toThrow('has no term');
  });
});

describe('the presentation', () => {
  const session = runScenario(voting, { untilMs: 1000 });
  const leader = session.world.leaderships[0]?.node ?? '';

  it('has generic captions, and those of the rule table', () => {
    const captions = listCaptions(session).join('\n');
    expect(captions).toContain(
      `When its election timeout expires, ${leader} starts an election for term 1`,
    );
    expect(captions).toContain(`votes for ${leader}.`);
    expect(captions).toContain(`follows ${leader} in term 1`);
  });

  it('explains the conditions of a rule', () => {
    const guards = listSteps(session).flatMap((step) => voting.guards?.['V1']?.(step) ?? []);
    expect(guards[0]).toMatchObject({ text: 'the node has not voted in this term', holds: true });
  });

  it('lists the variables, with the persistent ones first', () => {
    const variables = voting.presentation.variables(session.world.node(leader).state);
    expect(variables.map(({ name, durable }) => `${name} ${durable}`)).toEqual([
      'term true',
      'votedFor true',
      'leader false',
      'role false',
      'votes false',
    ]);
  });

  it('merges overrides into the default message styles', () => {
    const getStyle = (type: string) => voting.presentation.messages[type]?.({ type });
    expect(getStyle('Vote')).toMatchObject({ initial: 'V', shape: 'grant' });
    expect(getStyle('RequestVote')).toMatchObject({ initial: 'R', shape: 'request' });
    expect(getStyle('Heartbeat')).toMatchObject({ shape: 'routine' });
  });
});

it('counts rounds, and only the heartbeats that announce a leader', () => {
  const { elections } = buildRunSummary(runScenario(heartbeat, { network: { delayMs: 10 } }));
  expect(elections).toMatchObject([{ winner: 'n3', protocolMessages: { Heartbeat: 6 } }]);
  expect(buildRunSummary(runScenario(voting)).elections).toMatchObject([{ rounds: 1 }]);
});

it('infers the types of parameters, state, messages and timers', () => {
  const algorithm = defineAlgorithm({
    id: 'typed',
    params: {
      waitMs: [1, 2.5],
      retries: 3,
      eager: false,
      order: { default: 'up', choices: ['up', 'down'] },
    },
    initialState: () => ({ count: 0 }),
    messages: { Ping: { round: 'int' } },
    onStart(state, ctx) {
      expectTypeOf(state.count).toEqualTypeOf<number>();
      expectTypeOf(ctx.params.waitUs).toEqualTypeOf<readonly [number, number]>();
      // @ts-expect-error -- there is no such timer
      ctx.setTimer('other', 1);
      // @ts-expect-error -- a declared field is missing
      ctx.broadcast({ type: 'Ping' });
      // @ts-expect-error -- there is no such message type
      ctx.broadcast({ type: 'Other' });
    },
    onMessage: {
      Ping: (_state, message) => void expectTypeOf(message.round).toEqualTypeOf<number>(),
    },
    onTimer: { wait: (_state, ctx) => ctx.setTimer('wait', 1) },
  });
  expect(algorithm.params.map(({ unit, shape }) => `${unit} ${shape}`)).toEqual([
    'ms range',
    'count number',
    'flag flag',
    'choice choice',
  ]);
  expect(algorithm.resolveParams({ retries: 5 })).toEqual({
    waitUs: [1000, 2500],
    retries: 5,
    eager: false,
    order: 'up',
  });
});

describe('variants and kinds of node', () => {
  const layer = defineLayer({ messages: {}, initialState: () => ({}), onMessage: {} });
  const algorithm = defineAlgorithm({
    id: 'varied',
    nodeKinds: { replica: { layers: { layer } } },
    params: { waitMs: 5 },
    variants: { plain: {}, alias: {}, slow: { params: { waitMs: 50 }, recovers: false } },
  });

  it('replace only their own options, and one that replaces nothing is the algorithm itself', () => {
    expect(applyAlgorithmVariant(algorithm, 'alias')).toBe(algorithm);
    const slow = applyAlgorithmVariant(algorithm, 'slow');
    expect([slow.resolveParams({}), slow.recovers]).toEqual([{ waitUs: 50_000 }, false]);
    expect([algorithm.resolveParams({}), algorithm.recovers]).toEqual([
      { waitUs: 5000 },
      undefined,
    ]);
  });

  it('need an authority if leadership is granted', () => {
    const nodeKinds = { replica: { layers: { layer } } };
    expect(() => defineAlgorithm({ id: 'lock', nodeKinds, leadershipRule: 'granted' })).toThrow(
      'needs `authority`',
    );
  });

  it('need the IDs of every kind of node but the first', () => {
    const nodeKinds = { replica: { layers: { layer } }, server: { layers: { layer } } };
    expect(() => defineAlgorithm({ id: 'two', nodeKinds })).toThrow(
      'The kind server of two needs `nodes`',
    );
  });

  it('need a full mesh for several kinds of node', () => {
    const server = { layers: { layer }, nodes: () => ['s1'] };
    const nodeKinds = { replica: { layers: { layer } }, server };
    const topology = defineTopology({ requires: 'any' });
    expect(() => defineAlgorithm({ id: 'two', nodeKinds, topology })).toThrow('needs a full mesh');
  });

  it('pass typed parameters to their checks', () => {
    const { checks, resolveParams } = defineAlgorithm({
      id: 'one',
      params: { leaseMs: 800 },
      nodeKinds: { replica: { layers: { layer } } },
      checks: { maxDelayUs: ({ leaseUs }) => leaseUs / 8 },
    });
    expect(checks?.maxDelayUs(resolveParams({}))).toBe(100_000);
  });
});

it('assumes the default periods while every duration parameter is off', () => {
  const { presentation, resolveParams } = defineAlgorithm({
    id: 'optional-retry',
    params: { retryMs: { default: null } },
    onMessage: {},
  });
  expect(presentation.periods(resolveParams({}))).toEqual({
    routineUs: 100_000,
    detectionUs: 500_000,
  });
});
