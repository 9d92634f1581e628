/**
 * Mutants of Garcia-Molina's original Bully algorithm. Each has one bug that is easy to introduce
 * when implementing the paper's procedures.
 */
import type { NodeId, PartState } from '../../../engine/protocol';
import type { Mutant } from '../../../fuzz/mutation/types';
import { as, disguised, everywhere, onMessage, onTimer } from '../../../fuzz/mutation/wrap';
import type { Change } from '../../../fuzz/mutation/wrap';
import { createMutantFactory } from '../../../fuzz/mutation/define';

/** The fields of a node's state that the mutants read or modify. */
interface OriginalState extends PartState {
  s: string;
  c: NodeId | null;
  h: NodeId | null;
  stage: string | null;
  calling: readonly NodeId[];
}

const CALLS = ['AreYouThere', 'AreYouNormal', 'Halt', 'NewCoordinator', 'Ready'];
const TYPES = CALLS.flatMap((type) => [type, `${type}Reply`]);

const mutant = createMutantFactory('bully', { prefix: 'original-', variants: ['garcia-molina'] });

/** A mutation that never sends messages of the given type. */
const never = (type: string): Change =>
  everywhere(TYPES, (ctx) =>
    disguised(ctx, {
      send: (to, message) => {
        if (message.type !== type) ctx.send(to, message);
      },
    }),
  );

/**
 * A mutation that changes the duration of a timer. If `change` returns null, the timer is not set.
 */
const timing = (name: string, change: (us: number) => number | null): Change =>
  everywhere(TYPES, (ctx) =>
    disguised(ctx, {
      setTimer: (timer, us, key) => {
        const changed = timer === name ? change(us) : us;
        if (changed !== null) ctx.setTimer(timer, changed, key);
      },
    }),
  );

const answerIgnored = onMessage('AreYouThereReply', (handle) => (state, message, ctx) => {
  if (as<OriginalState>(state).stage !== 'higher') handle(state, message, ctx);
});

const acceptsAnybody = onMessage('NewCoordinator', (handle) => (state, message, ctx) => {
  const s = as<OriginalState>(state);
  s.h = ctx.from;
  s.s = 'ELECTION';
  handle(s, message, ctx);
});

const leaderGoesOn = onMessage('Halt', (handle) => (state, message, ctx) => {
  const { c, s } = as<OriginalState>(state);
  if (c !== ctx.self || s !== 'NORMAL') handle(state, message, ctx);
  else ctx.reply({ ...message, type: 'HaltReply' });
});

const blindCheck = onMessage('AreYouNormalReply', (handle) => (state, message, ctx) => {
  handle(state, { ...message, normal: true }, ctx);
});

/** The candidate takes over after the first HaltReply, without halting the remaining nodes. */
const leadsTooSoon = onMessage('HaltReply', (handle) => (state, message, ctx) => {
  const s = as<OriginalState>(state);
  s.calling = s.calling.slice(0, 1);
  handle(s, message, ctx);
});

const neverSuspects = onTimer('silence', () => () => undefined);

export const originalMutants: readonly Mutant[] = [
  mutant(
    'halts-nobody',
    'A candidate becomes the coordinator without sending Halt.',
    ['B7', 'B9'],
    never('Halt'),
  ),
  mutant(
    'answer-ignored',
    'A node continues its election after a higher node has replied.',
    ['B7', 'B9'],
    answerIgnored,
  ),
  mutant(
    'accepts-anybody',
    'A node accepts NewCoordinator from any node, not just the one that halted it.',
    ['B7', 'B9'],
    acceptsAnybody,
  ),
  mutant(
    'leader-goes-on',
    'A coordinator acknowledges Halt but does not stop.',
    ['B7', 'B9'],
    leaderGoesOn,
  ),
  mutant(
    'leads-too-soon',
    'A candidate becomes the coordinator after halting only one node.',
    ['B7'],
    leadsTooSoon,
  ),
  mutant(
    'hardly-waits',
    'A node gives up on a call after an eighth of the timeout.',
    ['B3', 'B7'],
    timing('callWait', (us) => Math.floor(us / 8)),
  ),
  mutant(
    'stands-still',
    'A halted node waits forever for a coordinator.',
    ['B2', 'B8', 'B9', 'liveness'],
    timing('coordWait', () => null),
  ),
  mutant(
    'no-task',
    'A coordinator never distributes the task.',
    ['B8', 'liveness'],
    never('Ready'),
  ),
  mutant(
    'blind-check',
    'A coordinator ignores a report that a node is not in the NORMAL state.',
    ['B2', 'B8', 'B9', 'liveness'],
    blindCheck,
  ),
  mutant(
    'never-suspects',
    'Followers never send AreYouThere to a silent coordinator.',
    ['B1', 'B2', 'B8', 'B9', 'liveness'],
    neverSuspects,
  ),
];
