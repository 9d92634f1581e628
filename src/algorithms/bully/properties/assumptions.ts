/**
 * Checks whether Bully's assumptions held during a run: delays fit within the timeouts, no messages
 * are lost and no node pauses. The check uses what actually happened in the run.
 */
import { appendTimeUnit } from '../../../lib/textFormats';
import type { Micros, NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { describeLongestPause } from '../../../properties/describeFaults';
import { listParamSets } from '../../../properties/paramHistory';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { CheckerRunInfo, FaultStats } from '../../../properties/types';
import type { State as GarciaMolinaState } from '../protocol/garcia-molina/types';
import type { Params, State } from '../protocol/types';
import { isElectionMessage, isGarciaMolina } from './stateAccessors';
import type { AnyParams } from './stateAccessors';

export const ASSUMPTIONS =
  'Every reply arrives before its timeout, no messages are lost, the network is not partitioned, clocks run at the same rate, and no node pauses for long.';

/** A property with these assumptions includes this in its memory, and calls `trackAssumptions` for every step. */
export function createAssumptionMemory(run: CheckerRunInfo) {
  const params = run.params as AnyParams;
  return {
    run,
    /** Every parameter set that the run has used. The user can change the timeouts during a run. */
    paramSets: createRewindableValue<readonly AnyParams[]>([params]),
    /** The largest value that each timeout has had, for computing time bounds. */
    longest: createRewindableValue(params),
    paramHistoryLength: createRewindableValue(0),
    /** The number of election messages in flight. */
    inFlight: createRewindableValue(0),
    /** The time at which each node's reply timeout is due. */
    deadlines: createRewindableMap<NodeId, Micros>(),
    /** Describes the last timeout that the user fired early, so that it does not prove a crash. */
    earlyTimeout: createRewindableValue(''),
    isHolding: createRewindableValue(false),
    hasPinged: createRewindableValue(false),
  };
}

export type AssumptionMemory = ReturnType<typeof createAssumptionMemory>;

export function trackAssumptions(step: Step, memory: AssumptionMemory): void {
  memory.isHolding.now = step.world.holding.length > 0;
  trackParams(step, memory);
  trackMessages(step, memory);
  if (isGarciaMolina(step.params)) trackCallTimeouts(step, memory);
  else trackOkTimeouts(step, memory);
}

function getLongest(sets: readonly AnyParams[], name: keyof AnyParams & `${string}Us`): Micros {
  return sets.reduce((longest, params) => Math.max(longest, params[name]), 0);
}

function trackParams({ world }: Step, memory: AssumptionMemory): void {
  const { paramSets, longest, paramHistoryLength } = memory;
  if (paramHistoryLength.now === world.paramHistory.length) return;
  paramHistoryLength.now = world.paramHistory.length;
  const sets = listParamSets<AnyParams>(world);
  // A node that waits for COORDINATOR must allow for the reply timeout of any higher node.
  paramSets.now = [
    ...sets,
    ...listParamSets<AnyParams>(world, (own, all) => ({
      ...own,
      okWaitUs: getLongest(all, 'okWaitUs'),
    })),
  ];
  longest.now = {
    ...longest.now,
    okWaitUs: getLongest(sets, 'okWaitUs'),
    coordinatorWaitUs: getLongest(sets, 'coordinatorWaitUs'),
    pingEveryUs: getLongest(sets, 'pingEveryUs'),
    pingWaitUs: getLongest(sets, 'pingWaitUs'),
  };
}

function trackMessages(step: Step, { inFlight, hasPinged }: AssumptionMemory): void {
  const { kind, message } = step.event;
  const isEnd = (kind === 'deliver' || kind === 'drop') && message !== null;
  if (isEnd && isElectionMessage(step.message?.type)) inFlight.now -= 1;
  for (const effect of step.effects) {
    if (effect.do !== 'send') continue;
    if (effect.message.type === 'PING') hasPinged.now = true;
    if (effect.sent >= 0 && isElectionMessage(effect.message.type)) inFlight.now += 1;
  }
}

function isTimeout({ event }: Step, timer: string): boolean {
  return event.kind === 'timer' && event.timer?.name === timer;
}

/** Records when the timer is due, if the step has set it. */
function trackDeadline(step: Step, node: NodeId, timer: string, memory: AssumptionMemory): void {
  if (!step.effects.some((effect) => effect.do === 'setTimer' && effect.name === timer)) return;
  const armed = step.world.node(node).timers.find(({ name }) => name === timer);
  if (armed !== undefined) memory.deadlines.set(node, armed.dueUs);
}

/** Garcia-Molina variant: a call that is forced to time out early does not prove that the callee is down. */
function trackCallTimeouts(step: Step, memory: AssumptionMemory): void {
  const { node, event, before } = step;
  if (node === null || before === null) return;
  const { stage } = before as GarciaMolinaState;
  const isOpen = stage !== null && stage !== 'asking';
  if (isTimeout(step, 'callWait') && isOpen && event.us < (memory.deadlines.get(node) ?? 0))
    memory.earlyTimeout.now = `${formatNode(node)} gave up on a call early`;
  trackDeadline(step, node, 'callWait', memory);
}

function trackOkTimeouts(step: Step, memory: AssumptionMemory): void {
  const transition = readNodeTransition<State>(step);
  if (transition === null) return;
  const { node, before } = transition;
  const { deadlines, earlyTimeout } = memory;
  const isEarly = isTimeout(step, 'okWait') && step.event.us < (deadlines.get(node) ?? 0);
  if (isEarly && before.status === 'electing')
    earlyTimeout.now = `${formatNode(node)} timed out early while waiting for an OK`;
  // Wrongly suspecting the leader is harmless unless the `shortcut` option is on. Without that
  // option, the leader receives ELECTION too and replies.
  if (isTimeout(step, 'pingWait') && (step.params as Params).shortcut) {
    const { leader, awaitingPong } = before;
    const isWrong = leader !== null && leader !== node && step.world.node(leader).up;
    if (isWrong && (!awaitingPong || step.byHand))
      earlyTimeout.now = `${formatNode(node)} suspected a coordinator that was still alive`;
  }
  trackDeadline(step, node, 'okWait', memory);
}

/** Explains why a reply could arrive after its timeout with these parameters. Returns '' if none can. */
function describeTimingViolation(
  params: AnyParams,
  faultStats: FaultStats,
  hasPinged: boolean,
): string {
  const { okWaitUs, coordinatorWaitUs } = params;
  // An exercise may have no pings. The Garcia-Molina variant sends no PING either, and there a
  // false suspicion only costs an extra election.
  const pingWaitUs = hasPinged ? params.pingWaitUs : okWaitUs;
  const { slowestPpm, fastestPpm, pauseUsMax, delayUsMax: delayUs } = faultStats;
  if (fastestPpm * 100 > slowestPpm * 101) return 'clocks drifted';
  const fits = (waitUs: Micros, neededUs: Micros): boolean =>
    waitUs * slowestPpm >= neededUs * fastestPpm;
  const format = (us: Micros): string => appendTimeUnit(us / 1000, faultStats.timeUnit ?? 'ms');
  if (!fits(okWaitUs, 2 * delayUs)) {
    return `a message took ${format(delayUs)}, so a round trip can exceed the reply timeout of ${format(okWaitUs)}`;
  }
  if (!fits(pingWaitUs, 2 * delayUs)) {
    return `a message took ${format(delayUs)}, so a round trip can exceed the ping timeout of ${format(pingWaitUs)}`;
  }
  if (!isGarciaMolina(params) && !fits(coordinatorWaitUs, okWaitUs + 2 * delayUs)) {
    return 'an election can take longer than the COORDINATOR timeout';
  }
  // A paused node replies late, however fast the network is.
  if (pauseUsMax > 0 && !fits(Math.min(okWaitUs, pingWaitUs), 2 * delayUs + pauseUsMax)) {
    return describeLongestPause(faultStats);
  }
  return '';
}

/** Like `findUnmetAssumption`, but allows network partitions. */
export function findUnmetAssumptionExceptPartitions(
  { paramSets, isHolding, earlyTimeout, hasPinged }: AssumptionMemory,
  faultStats: FaultStats,
): string {
  if (faultStats.lost > 0) return 'a message was lost';
  if (faultStats.duplicated > 0) return 'a message was duplicated';
  if (faultStats.blocked > 0) return 'messages were blocked';
  if (faultStats.byHand > 0) return 'messages or timers were scheduled or dropped manually';
  const timingViolation = paramSets.now
    .map((params) => describeTimingViolation(params, faultStats, hasPinged.now))
    .find((why) => why !== '');
  if (timingViolation !== undefined) return timingViolation;
  return isHolding.now ? 'messages or timers are being held manually' : earlyTimeout.now;
}

/** Describes the first assumption that the run violated. Returns '' if there is none. */
export function findUnmetAssumption(memory: AssumptionMemory, faultStats: FaultStats): string {
  const wasCut = faultStats.partitions > 0 || faultStats.cut > 0;
  if (!wasCut) return findUnmetAssumptionExceptPartitions(memory, faultStats);
  return faultStats.wasDivided ? 'the network was partitioned' : 'a network link was down';
}
