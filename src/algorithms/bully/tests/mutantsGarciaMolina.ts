/**
 * Deliberately buggy versions (mutants) of Garcia-Molina's original Bully algorithm. Each has one
 * mistake that is easy to make when implementing the paper.
 */
import type { NodeId, LayerState } from '../../../engine/protocol';
import type { Mutant } from '../../../fuzz/mutation/types';
import {
  castLayerState,
  overrideHandlerContext,
  wrapHandlerContexts,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';

/** The fields of a node's state that the mutants read or modify. */
interface MutatedState extends LayerState {
  s: string;
  c: NodeId | null;
  h: NodeId | null;
  stage: string | null;
  calling: readonly NodeId[];
}

const CALL_TYPES = ['AreYouThere', 'AreYouNormal', 'Halt', 'NewCoordinator', 'Ready'];
const MESSAGE_TYPES = CALL_TYPES.flatMap((type) => [type, `${type}Reply`]);

const createMutant = createMutantFactory('bully', {
  prefix: 'original-',
  variants: ['garcia-molina'],
});

/** Injects a bug that stops a node from sending messages of the given type. */
const suppressMessages = (type: string): LayerMutation =>
  wrapHandlerContexts(MESSAGE_TYPES, (ctx) =>
    overrideHandlerContext(ctx, {
      send: (to, message) => {
        if (message.type !== type) ctx.send(to, message);
      },
    }),
  );

/**
 * Injects a bug that changes a timer's duration. If `change` returns null, the timer is not set.
 */
const overrideTimer = (name: string, change: (us: number) => number | null): LayerMutation =>
  wrapHandlerContexts(MESSAGE_TYPES, (ctx) =>
    overrideHandlerContext(ctx, {
      setTimer: (timer, us, key) => {
        const changed = timer === name ? change(us) : us;
        if (changed !== null) ctx.setTimer(timer, changed, key);
      },
    }),
  );

const ignoresHigherReply = wrapMessageHandler(
  'AreYouThereReply',
  (handle) => (state, message, ctx) => {
    if (castLayerState<MutatedState>(state).stage !== 'higher') handle(state, message, ctx);
  },
);

const acceptsAnyCoordinator = wrapMessageHandler(
  'NewCoordinator',
  (handle) => (state, message, ctx) => {
    const s = castLayerState<MutatedState>(state);
    s.h = ctx.from;
    s.s = 'ELECTION';
    handle(s, message, ctx);
  },
);

const leaderIgnoresHalt = wrapMessageHandler('Halt', (handle) => (state, message, ctx) => {
  const { c, s } = castLayerState<MutatedState>(state);
  if (c !== ctx.self || s !== 'NORMAL') handle(state, message, ctx);
  else ctx.reply({ ...message, type: 'HaltReply' });
});

const ignoresNotNormal = wrapMessageHandler(
  'AreYouNormalReply',
  (handle) => (state, message, ctx) => {
    handle(state, { ...message, normal: true }, ctx);
  },
);

/**
 * Injected bug: the candidate becomes the coordinator after the first HaltReply, without halting
 * the remaining nodes.
 */
const leadsTooSoon = wrapMessageHandler('HaltReply', (handle) => (state, message, ctx) => {
  const s = castLayerState<MutatedState>(state);
  s.calling = s.calling.slice(0, 1);
  handle(s, message, ctx);
});

const neverSuspects = wrapTimerHandler('silence', () => () => undefined);

export const garciaMolinaMutants: readonly Mutant[] = [
  createMutant(
    'halt-not-sent',
    'A candidate becomes the coordinator without sending Halt.',
    ['B7', 'B9'],
    suppressMessages('Halt'),
  ),
  createMutant(
    'reply-ignored',
    'A node continues its election after a higher node has replied.',
    ['B7', 'B9'],
    ignoresHigherReply,
  ),
  createMutant(
    'accepts-any-coordinator',
    'A node accepts NewCoordinator from any node, not just the one that halted it.',
    ['B7', 'B9'],
    acceptsAnyCoordinator,
  ),
  createMutant(
    'coordinator-ignores-halt',
    'A coordinator acknowledges Halt but does not stop.',
    ['B7', 'B9'],
    leaderIgnoresHalt,
  ),
  createMutant(
    'halts-only-one-node',
    'A candidate becomes the coordinator after halting only one node.',
    ['B7'],
    leadsTooSoon,
  ),
  createMutant(
    'timeout-too-short',
    'A node gives up on a call after an eighth of the timeout.',
    ['B3', 'B7'],
    overrideTimer('callWait', (us) => Math.floor(us / 8)),
  ),
  createMutant(
    'halted-forever',
    'A halted node waits forever for a coordinator.',
    ['B2', 'B8', 'B9', 'liveness'],
    overrideTimer('coordWait', () => null),
  ),
  createMutant(
    'task-not-distributed',
    'A coordinator never distributes the task.',
    ['B8', 'liveness'],
    suppressMessages('Ready'),
  ),
  createMutant(
    'check-result-ignored',
    'A coordinator ignores a report that a node is not in the NORMAL state.',
    ['B2', 'B8', 'B9', 'liveness'],
    ignoresNotNormal,
  ),
  createMutant(
    'never-suspects',
    'Followers never send AreYouThere to a silent coordinator.',
    ['B1', 'B2', 'B8', 'B9', 'liveness'],
    neverSuspects,
  ),
];
