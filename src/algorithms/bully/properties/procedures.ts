/**
 * Property B9: the procedures that every node of the Garcia-Molina variant must follow under any
 * fault. Each step is checked against its states and messages, not against the rules that the
 * handler reports.
 */
import type { Call, NormalAnswer, OriginalParams, OriginalState } from '../protocol/types';
import type { Fact, NodeId, Step, Micros } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { History } from '../../../properties/history';
import type { Breach, Property, RunFacts } from '../../../properties/types';
import { handled, onlyIn, receivers, steppedOriginal } from './view';

type Seen = NonNullable<ReturnType<typeof steppedOriginal>>;
type Rank = RunFacts['rank'];

/** True if the step handles the reply to the node's pending call. */
function isAnswer(step: Step, before: OriginalState, type: string): boolean {
  if (!handled(step, type) || before.stage === null) return false;
  const { call } = step.message as unknown as Call;
  return call === before.call && step.from === before.calling[0];
}

/** Records the higher and lower nodes that a candidate has called since its election started. */
function noteCalls(step: Step, node: NodeId, called: History<NodeId, readonly NodeId[]>): void {
  for (const effect of step.effects) {
    if (effect.do === 'attempt') called.set(node, []);
    if (effect.do !== 'send') continue;
    if (effect.message.type !== 'AreYouThere' && effect.message.type !== 'Halt') continue;
    called.set(node, [...(called.get(node) ?? []), effect.to]);
  }
}

/**
 * Before becoming the coordinator, a node must have halted itself and called every other node in
 * this election.
 */
function appoints(
  step: Step,
  { node, before, after }: Seen,
  called: History<NodeId, readonly NodeId[]>,
): Breach | null {
  const isNew = after.c === node && before.c !== node && step.event.kind !== 'start';
  const isAnew = after.c === node && receivers(step, 'NewCoordinator').length > 0;
  if (!isNew && !(isAnew && before.stage === 'halting')) return null;
  if (after.h !== node)
    return breach(
      step,
      `${node} became the coordinator without halting itself (h = ${after.h ?? 'none'})`,
      [node],
    );
  const met = called.get(node) ?? [];
  const missed = step.world.candidates.find((id) => id !== node && !met.includes(id));
  if (missed === undefined) return null;
  return breach(step, `${node} became the coordinator without calling ${missed}`, [node, missed]);
}

/** A candidate must abandon its election when a higher node replies. */
function goesOn(step: Step, { node, before, after }: Seen): Breach | null {
  const isTold = before.stage === 'higher' && isAnswer(step, before, 'AreYouThereReply');
  if (!isTold || (after.stage === null && after.s === before.s)) return null;
  return breach(
    step,
    `${node} continued its election even though ${step.from ?? ''} replied to AreYouThere`,
    [node],
  );
}

/**
 * A node must stop on Halt, accept only the node that last halted it as coordinator, and accept a
 * task only from its coordinator.
 */
function obeys(step: Step, { node, before, after }: Seen): Breach | null {
  const { from } = step;
  if (step.event.kind === 'start') return null;
  const isNew = after.c !== before.c && after.c !== null && after.c !== node;
  const mayAccept = handled(step, 'NewCoordinator') && before.h === from && before.s === 'ELECTION';
  if (isNew && !(mayAccept && after.c === from)) {
    return breach(
      step,
      `${node} accepted ${after.c ?? ''} as coordinator without having been halted by that node`,
      [node],
    );
  }
  const works = after.s === 'NORMAL' && before.s !== 'NORMAL' && after.c !== node;
  const mayWork = handled(step, 'Ready') && before.c === from && before.s === 'REORGANIZATION';
  if (works && !mayWork)
    return breach(step, `${node} entered the NORMAL state without a task from its coordinator`, [
      node,
    ]);
  if (!handled(step, 'Halt')) return null;
  const yields = after.s === 'ELECTION' && after.h === from && after.c === null;
  return yields
    ? null
    : breach(step, `${node} received Halt from ${from ?? ''} but did not stop`, [node]);
}

/** The type of a reply is the type of its call followed by `Reply`. */
const CALLS = ['AreYouThere', 'AreYouNormal', 'Halt', 'NewCoordinator', 'Ready'];

/** A node must reply to every call immediately and report its state truthfully. */
function answers(step: Step, { node, before }: Seen): Breach | null {
  const type = CALLS.find((one) => handled(step, one));
  const { from } = step;
  if (type === undefined || from === null) return null;
  if (!receivers(step, `${type}Reply`).includes(from)) {
    return breach(step, `${node} did not reply to ${from}`, [node, from]);
  }
  if (type !== 'AreYouNormal') return null;
  const lies = step.effects.some((effect) => {
    if (effect.do !== 'send' || effect.message.type !== 'AreYouNormalReply') return false;
    const { normal } = effect.message as unknown as NormalAnswer;
    return normal !== (before.s === 'NORMAL');
  });
  return lies
    ? breach(step, `${node} misreported its state in reply to AreYouNormal`, [node])
    : null;
}

/**
 * Halt may be sent only to lower nodes, and NewCoordinator and Ready only to nodes that have
 * halted.
 */
function addresses(step: Step, { node, after }: Seen, rank: Rank): Breach | null {
  const up = receivers(step, 'Halt').find((to) => rank(to) > rank(node));
  if (up !== undefined)
    return breach(step, `${node} sent Halt to ${up}, which has a higher ID`, [node, up]);
  const told = [...receivers(step, 'NewCoordinator'), ...receivers(step, 'Ready')];
  const stranger = told.find((to) => !after.up.includes(to));
  if (stranger === undefined) return null;
  return breach(step, `${node} acted as coordinator of ${stranger} without halting it first`, [
    node,
    stranger,
  ]);
}

/** A coordinator that learns that a node is not NORMAL must start an election. */
function cares(step: Step, { node, before }: Seen): Breach | null {
  if (!isAnswer(step, before, 'AreYouNormalReply')) return null;
  const { normal } = step.message as unknown as NormalAnswer;
  if (normal || step.effects.some((effect) => effect.do === 'attempt')) return null;
  return breach(
    step,
    `${node} learned that ${step.from ?? ''} is not in the NORMAL state but did not start an election`,
    [node],
  );
}

/** Returns the timer that must be running in this state, so that the node never waits forever. */
function waitOf({ stage, s, c }: OriginalState, node: NodeId): string {
  if (stage !== null) return stage === 'asking' ? 'pingWait' : 'callWait';
  if (s === 'ELECTION' || (c === node && s === 'REORGANIZATION')) return 'coordWait';
  return c === node ? 'check' : 'silence';
}

function waitsForEver(step: Step, { node, after }: Seen): Breach | null {
  const wanted = waitOf(after, node);
  if (wanted === 'check' && step.world.candidates.length === 1) return null;
  if (step.world.node(node).timers.some(({ name }) => name === wanted)) return null;
  return breach(step, `${node} will wait forever because its ${wanted} timer is not running`, [
    node,
  ]);
}

/** The local time at which a node made a call, and how long it must wait for the reply. */
interface Opened {
  readonly localUs: Micros;
  readonly waitUs: Micros;
}

/**
 * A node must wait for the full call timeout before giving up, unless the timer is fired manually.
 */
function waitsOut(
  step: Step,
  { node, before }: Seen,
  opened: History<NodeId, Opened>,
): Breach | null {
  const { event } = step;
  const open = opened.get(node);
  const isEnd = event.kind === 'timer' && event.timer?.name === 'callWait';
  const isOpen = before.stage !== null && before.stage !== 'asking';
  if (!isEnd || !isOpen || step.byHand || open === undefined) return null;
  const waitedUs = step.world.node(node).clock.localUs - open.localUs;
  if (waitedUs >= open.waitUs) return null;
  const why = `${node} gave up on a call after only ${waitedUs / 1000} ms instead of ${open.waitUs / 1000} ms`;
  return breach(step, why, [node]);
}

function noteOpened(step: Step, { node, after }: Seen, opened: History<NodeId, Opened>): void {
  const calls = step.effects.some(
    (effect) => effect.do === 'send' && CALLS.includes(effect.message.type),
  );
  if (after.stage === null || step.event.kind === 'start') opened.delete(node);
  else if (calls) {
    const { okWaitUs } = step.params as OriginalParams;
    opened.set(node, { localUs: step.world.node(node).clock.localUs, waitUs: okWaitUs });
  }
}

export const procedures: Property = onlyIn('original', {
  id: 'B9',
  kind: 'MUST',
  claim:
    'No node becomes the coordinator until it has checked every higher node and halted every lower node.',
  assumes: '',
  source: 'Garcia-Molina 1982, procedures of the Bully algorithm',
  start: ({ rank }) => {
    const called = history<NodeId, readonly NodeId[]>();
    const opened = history<NodeId, Opened>();
    const forget = (fact: Fact): void => {
      if (fact.fact === 'crashed' || fact.fact === 'clock') opened.delete(fact.node);
    };
    return remembering([called, opened], {
      see: (step, facts) => {
        facts.forEach(forget);
        const seen = steppedOriginal(step);
        if (seen === null) return null;
        noteCalls(step, seen.node, called);
        const found =
          appoints(step, seen, called) ??
          goesOn(step, seen) ??
          obeys(step, seen) ??
          answers(step, seen) ??
          addresses(step, seen, rank) ??
          cares(step, seen) ??
          waitsOut(step, seen, opened) ??
          waitsForEver(step, seen);
        noteOpened(step, seen, opened);
        return found;
      },
    });
  },
});
