/**
 * Turns moves without a clock into an ordinary scenario. A rehearsal, in which messages arrive only on command, gives
 * each move its time. The scenario then delays, drops and duplicates messages so that they arrive at those times.
 */
import { getNetworkDelayBounds } from '../../engine/network/networkDelay';
import type {
  Command,
  CommandAction,
  InFlightMessage,
  Micros,
  NodeId,
  Step,
} from '../../engine/protocol';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { MAX_TIME_MS } from '../../scenario/limits';
import type { Scenario } from '../../scenario/types';
import { sortByTime } from '../generateTrial';
import type { ExplorationContext } from './explorationContext';
import type { ModelMessage, Move, NodeModel } from './nodeModel';
import type { ProgramState } from './stateKeys';
import { SteeredRun } from './steeredRun';

const MS: Micros = 1000;
/** A command acts on a message this long after it was sent, which is never the instant of a move. */
const CAPTURE_US = 100;
/** A move fails if it has not happened after this many of the program's timeouts. */
const PATIENCE_TIMEOUTS = 3;
/** A program may draw another number of ticks to wait than it did in the model. */
const SPARE_FIRINGS = 2;
const INTERRUPTED_WRITE_MS = 5;

export interface MovesToReplay {
  readonly context: ExplorationContext;
  readonly start: Scenario;
  readonly model: NodeModel;
  readonly moves: readonly Move[];
  /** True if the run must deliver the remaining messages, and continue until a leader is required. */
  readonly isLiveness: boolean;
}

class Rehearsal {
  private readonly steered: SteeredRun;
  private readonly arrivals = new Map<string, { readonly flight: InFlightMessage; us: Micros }>();
  private readonly duplicated = new Set<string>();
  private readonly delayUs: Micros;
  private readonly pauses: boolean;
  private lastStep: Step | null = null;
  private messagesToSelf = 0;

  /**
   * A timer that is fired early does not move the clock. So if `waitsForTimers` is set, each timer expires by itself,
   * and the other nodes pause in the meantime.
   */
  constructor(
    private readonly given: MovesToReplay,
    private readonly waitsForTimers: boolean,
  ) {
    const { start, context } = given;
    const { algorithm, faults } = context.space;
    const { min } = getNetworkDelayBounds(buildRunSpec(start, algorithm).link.delay);
    this.delayUs = Math.max(1, Math.ceil(min / MS)) * MS;
    this.pauses = waitsForTimers && faults.includes('pause');
    const stalled = { ...start, network: { delayMs: MAX_TIME_MS } };
    this.steered = new SteeredRun(stalled, algorithm, [], (step) => {
      this.lastStep = step;
      if (step.event.kind === 'deliver' && step.from === step.node) this.messagesToSelf--;
      for (const effect of step.effects)
        if (effect.do === 'send' && effect.to === step.node) this.messagesToSelf++;
    });
  }

  /** Stops at a move that does not happen as in the model. The run may have gone wrong by then all the same. */
  play(): Scenario {
    const { steered, given } = this;
    const { view } = steered.run.kernel;
    for (const node of view.ids) this.finishEvent(node, () => view.events >= view.ids.length);
    if (this.pauses) steered.add(this.nextUs, [this.createPause(view.ids)]);
    given.moves.every((move, index) => this.playMove(move, given.moves.slice(index + 1)));
    return this.buildScenario();
  }

  /** The next whole millisecond. */
  private get nextUs(): Micros {
    const { us, run } = this.steered;
    return (Math.floor(Math.max(us, run.kernel.us) / MS) + 1) * MS;
  }

  private createPause(node: NodeId | readonly NodeId[]): CommandAction {
    return { do: 'pause', node, resumeFirst: 'messages' };
  }

  private advanceUntil(isDone: () => boolean): boolean {
    const { detectionMs } = this.given.context.space;
    let hasHappened = false;
    const untilUs =
      this.steered.us + Math.ceil(PATIENCE_TIMEOUTS * detectionMs * MS) + 2 * this.delayUs;
    this.steered.advance(untilUs, () => (hasHappened = isDone()));
    return hasHappened;
  }

  private awaitEvent(node: NodeId, matches: (step: Step) => boolean): boolean {
    return this.advanceUntil(() => this.lastStep?.node === node && matches(this.lastStep));
  }

  /** Lets the node complete its disk write, and handle its messages to itself. */
  private finishEvent(node: NodeId, isReady = (): boolean => true): void {
    const view = this.steered.run.kernel.view.node(node);
    const isIdle = (): boolean =>
      isReady() && view.writingUntilUs === null && this.messagesToSelf <= 0;
    if (!isIdle()) this.advanceUntil(isIdle);
  }

  private playMove(move: Move, later: readonly Move[]): boolean {
    const { steered } = this;
    const { trigger, interruption } = move;
    const node = move.before.name;
    const setDisk = (writeMs: NonNullable<Scenario['disk']>['writeMs'] = 0): void =>
      steered.add(this.nextUs, [{ do: 'set', disk: { node, writeMs } }]);
    if (interruption !== undefined) setDisk(INTERRUPTED_WRITE_MS);
    let hasHappened =
      trigger.kind === 'deliver'
        ? this.deliver(trigger.message, later)
        : trigger.kind === 'timer'
          ? this.fire(move, trigger.timer, trigger.firings)
          : this.restart(node);
    if (hasHappened && interruption !== undefined) {
      setDisk(steered.start.disk?.nodes?.[node] ?? steered.start.disk?.writeMs);
      hasHappened = this.restart(node);
    }
    if (!hasHappened) return false;
    this.finishEvent(node);
    // At the same instant, before the node gets to the timers that expired during its last pause.
    const after = steered.run.kernel.instantCount;
    if (this.pauses && later.length > 0)
      steered.add(steered.us, [{ ...this.createPause(node), after }]);
    return true;
  }

  private restart(node: NodeId): boolean {
    this.steered.add(this.nextUs, [
      { do: 'crash', node },
      { do: 'restart', node },
    ]);
    return this.awaitEvent(node, ({ event }) => event.kind === 'restart');
  }

  private fire({ before, after }: Move, timer: string, firings: number): boolean {
    const { steered } = this;
    const node = before.name;
    const view = steered.run.kernel.view.node(node);
    const getKey = (): string =>
      this.given.model.getKey({
        state: view.state as ProgramState,
        timers: new Map(view.timers.map(({ name }) => [name, 0])),
      });
    const key = getKey();
    const isFiring = ({ event }: Step): boolean => event.timer?.name === timer;
    const hasEffect = ({ effects }: Step): boolean =>
      after === before ? effects.some((effect) => effect.do === 'send') : getKey() !== key;
    if (this.waitsForTimers) {
      if (this.pauses) steered.add(this.nextUs, [{ do: 'resume', node }]);
      return this.awaitEvent(node, (step) => isFiring(step) && hasEffect(step));
    }
    for (let left = SPARE_FIRINGS * firings; left > 0; left--) {
      steered.add(this.nextUs, [{ do: 'timeout', node, timer }]);
      if (!this.awaitEvent(node, isFiring)) return false;
      if (hasEffect(this.lastStep as Step)) return true;
    }
    return false;
  }

  private deliver(wanted: ModelMessage, later: readonly Move[]): boolean {
    const { steered, given } = this;
    const { keys } = given.model;
    const { from, to } = wanted;
    const similar = steered.run.kernel
      .flights()
      .filter((one) => one.from === from && one.to === to && !one.waiting)
      .filter(({ message }) => message.type === wanted.message.type);
    const equal = similar.filter(
      ({ message }) => keys.getMessageKey(message) === keys.getMessageKey(wanted.message),
    );
    // A field can differ from the model, for example if it is random.
    const flight = equal[0] ?? similar[0];
    if (flight === undefined) return false;
    const { name, sentUs } = flight;
    const { type } = flight.message;
    const isNeededAgain =
      given.context.space.faults.includes('duplicate') &&
      equal.length < 2 &&
      later.some(({ trigger }) => trigger.kind === 'deliver' && trigger.message === wanted);
    let us = Math.max(this.nextUs, sentUs + this.delayUs);
    if (isNeededAgain) {
      const copiedUs = Math.max(this.nextUs, sentUs + 2 * CAPTURE_US);
      steered.add(copiedUs, [{ do: 'duplicate', message: name, type }]);
      this.duplicated.add(name);
      us = copiedUs + this.delayUs;
    } else this.arrivals.set(name, { flight, us });
    steered.add(us, [{ do: 'deliver', message: isNeededAgain ? `${name}b` : name }]);
    if (this.pauses) steered.add(us + MS, [{ do: 'resume', node: to }]);
    return this.awaitEvent(to, (step) => step.event.kind === 'deliver' && step.from === from);
  }

  private buildScenario(): Scenario {
    const { steered, delayUs } = this;
    const { context, start, isLiveness } = this.given;
    const endUs = this.nextUs;
    const createCommand = (flight: InFlightMessage, us: Micros | null): readonly Command[] => {
      const { name: message, sentUs } = flight;
      const target = { atMs: (sentUs + CAPTURE_US) / MS, message, type: flight.message.type };
      const byMs = ((us ?? endUs) - sentUs - delayUs) / MS;
      if (byMs <= 0) return [];
      return [us === null ? { ...target, do: 'drop' } : { ...target, do: 'delay', byMs }];
    };
    const canDrop = !isLiveness && context.space.faults.includes('loss');
    const undelivered = steered.run.kernel.flights().filter(({ name }) => !this.arrivals.has(name));
    const commands = sortByTime([
      ...steered.commands.filter((command) => command.do !== 'deliver'),
      ...[...this.arrivals.values()].flatMap(({ flight, us }) => createCommand(flight, us)),
      ...undelivered.flatMap((flight, index) =>
        createCommand(flight, canDrop && !this.duplicated.has(flight.name) ? null : endUs + index),
      ),
      ...(this.pauses && isLiveness
        ? [{ atMs: endUs / MS, do: 'resume', node: steered.run.kernel.view.ids } as const]
        : []),
    ]);
    const waitMs = (context.timeLimitUs ?? 0) / MS + PATIENCE_TIMEOUTS * context.space.detectionMs;
    const { fifo } = start.network ?? {};
    return {
      ...start,
      network: { delayMs: delayUs / MS, ...(fifo !== undefined && { fifo }) },
      commands,
      untilMs: Math.ceil(endUs / MS + (isLiveness ? waitMs : 0)),
    };
  }
}

/** Lists scenarios that may make these moves, the more promising one first. */
export function* listScenariosForMoves(given: MovesToReplay): Generator<Scenario> {
  const hasTicks = given.moves.some(({ trigger }) => 'firings' in trigger && trigger.firings > 1);
  for (const waitsForTimers of [hasTicks, !hasTicks])
    yield new Rehearsal(given, waitsForTimers).play();
}
