/**
 * Checks whether Bully's assumptions held during a run: delays fit within the timeouts, no messages
 * are lost and no node pauses. The check uses what actually happened in the run.
 */
import type { BullyParams, OriginalState } from '../protocol/types';
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import { cell, history } from '../../../properties/history';
import type { Rewindable } from '../../../properties/history';
import type { Assumed, Ledger } from '../../../properties/types';
import { isOfElection, isOriginal, stepped } from './view';
import type { Params } from './view';

export const ASSUMES =
  'Every reply arrives before its timeout, no messages are lost, the network is not partitioned, clocks run at the same rate, and no node pauses for long.';

/**
 * Tracks what the fault statistics do not: messages in flight, timers that were fired early or held
 * manually, and timeout settings.
 */
export interface Surroundings {
  /** The tracker's state, which must be rewound together with the checker that owns it. */
  readonly memory: readonly Rewindable[];
  see(step: Step): void;
  /** The number of election messages in flight. */
  afloat(): number;
  /** The timeout settings so far. The user can change them during a run. */
  readonly waits: Waits;
  /**
   * Describes the manual action that made a timeout unreliable as proof of a crash. Empty if there
   * was none.
   */
  hastened(): string;
}

/** Every parameter set that the run has used, starting with the initial one. */
interface Waits {
  all(): readonly Params[];
  /** The largest value that each timeout has had. Time bounds are computed from these values. */
  longest(): Params;
}

function waitsOf(first: Params): Waits & { see(step: Step): void; memory: Rewindable[] } {
  const versions = cell<readonly Params[]>([first]);
  const longest = cell(first);
  return {
    memory: [versions, longest],
    see: (step) => {
      const params = step.params as Params;
      if (versions.now.at(-1) === params) return;
      versions.now = [...versions.now, params];
      const { now } = longest;
      longest.now = {
        ...params,
        okWaitUs: Math.max(now.okWaitUs, params.okWaitUs),
        coordinatorWaitUs: Math.max(now.coordinatorWaitUs, params.coordinatorWaitUs),
        pingEveryUs: Math.max(now.pingEveryUs, params.pingEveryUs),
        pingWaitUs: Math.max(now.pingWaitUs, params.pingWaitUs),
      };
    },
    all: () => versions.now,
    longest: () => longest.now,
  };
}

export function surroundings(params: Params): Surroundings {
  const waits = waitsOf(params);
  const count = history<'afloat', number>();
  /** The time at which each node's reply timeout is due. */
  const dues = history<NodeId, Micros>();
  const early = history<'why', string>();
  const holds = cell(false);

  const noteMessages = (step: Step): void => {
    const { kind, message } = step.event;
    const isEnd = (kind === 'deliver' || kind === 'drop') && message !== null;
    let change = isEnd && isOfElection(step.message?.type) ? -1 : 0;
    for (const effect of step.effects) {
      if (effect.do === 'send' && effect.sent >= 0 && isOfElection(effect.message.type))
        change += 1;
    }
    count.set('afloat', (count.get('afloat') ?? 0) + change);
  };
  /**
   * Garcia-Molina variant: a call that is forced to time out early does not prove that the callee
   * is down.
   */
  const noteCalls = (step: Step): void => {
    const { node, event, before } = step;
    if (node === null || before === null) return;
    const { stage } = before as OriginalState;
    const isOpen = stage !== null && stage !== 'asking';
    if (event.kind === 'timer' && event.timer?.name === 'callWait' && isOpen) {
      if (event.us < (dues.get(node) ?? 0))
        early.set('why', `${node} was forced to time out a call early`);
    }
    for (const effect of step.effects) {
      if (effect.do !== 'setTimer' || effect.name !== 'callWait') continue;
      const armed = step.world.node(node).timers.find((timer) => timer.name === 'callWait');
      if (armed !== undefined) dues.set(node, armed.dueUs);
    }
  };
  const noteWindows = (step: Step): void => {
    const { node, event } = step;
    const seen = stepped(step);
    if (node === null || seen === null) return;
    if (event.kind === 'timer' && event.timer?.name === 'okWait') {
      const isEarly = event.us < (dues.get(node) ?? 0);
      if (isEarly && seen.before.status === 'electing') {
        early.set('why', `${node} was forced to stop waiting for an OK early`);
      }
    }
    if (event.kind === 'timer' && event.timer?.name === 'pingWait') {
      const { leader, awaitingPong } = seen.before;
      const { shortcut } = step.params as BullyParams;
      // Without the shortcut, a false suspicion only costs messages, because the leader is also
      // sent ELECTION.
      const isWrong = leader !== null && leader !== node && step.world.node(leader).up;
      if (shortcut && isWrong && (!awaitingPong || step.byHand)) {
        early.set('why', `${node} was forced to suspect a coordinator that was still alive`);
      }
    }
    for (const effect of step.effects) {
      if (effect.do !== 'setTimer' || effect.name !== 'okWait') continue;
      const armed = step.world.node(node).timers.find((timer) => timer.name === 'okWait');
      if (armed !== undefined) dues.set(node, armed.dueUs);
    }
  };

  return {
    memory: [count, dues, early, holds, ...waits.memory],
    see: (step) => {
      holds.now = step.world.holding.length > 0;
      waits.see(step);
      noteMessages(step);
      if (isOriginal(step.params)) noteCalls(step);
      else noteWindows(step);
    },
    afloat: () => count.get('afloat') ?? 0,
    waits,
    hastened: () =>
      holds.now ? 'messages or timers are being held manually' : (early.get('why') ?? ''),
  };
}

/**
 * Explains why a reply could arrive after its timeout with these parameters. Empty if that cannot
 * happen.
 */
function tooSlow(params: Params, ledger: Ledger): string {
  const { okWaitUs, coordinatorWaitUs } = params;
  // In the Garcia-Molina variant, a false suspicion only costs an extra election, so the ping
  // timeout is not checked.
  const pingWaitUs = isOriginal(params) ? okWaitUs : params.pingWaitUs;
  const { slowestPpm, fastestPpm, pauseUsMax, delayUsMax: delayUs } = ledger;
  if (fastestPpm * 100 > slowestPpm * 101) return 'clocks ran at different rates';
  const fits = (waitUs: Micros, neededUs: Micros): boolean =>
    waitUs * slowestPpm >= neededUs * fastestPpm;
  const ms = delayUs / 1000;
  if (!fits(okWaitUs, 2 * delayUs)) {
    return `a message took ${ms} ms, so a round trip can exceed the ${okWaitUs / 1000} ms reply timeout`;
  }
  if (!fits(pingWaitUs, 2 * delayUs)) {
    return `a message took ${ms} ms, so a round trip can exceed the ${pingWaitUs / 1000} ms ping timeout`;
  }
  if (!isOriginal(params) && !fits(coordinatorWaitUs, okWaitUs + 2 * delayUs)) {
    return 'an election can take longer than the COORDINATOR timeout';
  }
  // A paused node replies late, however fast the network is.
  if (pauseUsMax > 0 && !fits(Math.min(okWaitUs, pingWaitUs), 2 * delayUs + pauseUsMax)) {
    return `a node was paused for ${pauseUsMax / 1000} ms`;
  }
  return '';
}

/** Describes the first unmet assumption other than "no partition". Empty if all of them held. */
export function failingInside(ledger: Ledger, around: Surroundings): string {
  if (ledger.lost > 0) return 'a message was lost';
  if (ledger.duplicated > 0) return 'a message was duplicated';
  if (ledger.blocked > 0) return 'messages were blocked';
  if (ledger.byHand > 0) return 'messages or timers were scheduled manually';
  const slow = around.waits
    .all()
    .map((params) => tooSlow(params, ledger))
    .find((why) => why !== '');
  return slow ?? around.hastened();
}

/** Reports whether all of Bully's assumptions have held so far. */
export function assumedOf(ledger: Ledger, around: Surroundings): Assumed {
  const isCut = ledger.partitions > 0 || ledger.cut > 0;
  const why = isCut ? 'the network was partitioned' : failingInside(ledger, around);
  return { held: why === '', why };
}
