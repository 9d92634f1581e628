/**
 * Test helper that runs a scenario on the kernel and exposes the recording as a `RunView` with a
 * movable playhead. `world` always shows the last simulated event, not the playhead.
 */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import { markNotableEvent } from '../../measure/markNotableEvent';
import { StatusRecorder } from '../../measure/statusHistory';
import { Kernel } from '../../engine/kernel';
import type {
  Algorithm,
  AnyMessage,
  Fact,
  InFlightMessage,
  PendingEvent,
  Step,
  Micros,
} from '../../engine/protocol';
import { Trace } from '../../engine/packedTrace';
import type { PropertyResult } from '../../properties/types';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import type {
  CommandRecord,
  Election,
  LeadershipPeriod,
  RunView,
  LeadershipClaim,
} from '../../session/types';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/**
 * A simulation run recorded for tests. Use `runUntil` to simulate further. `onStepRecorded` is
 * called immediately after every step.
 */
export class RecordedRun implements RunView {
  readonly algorithm: Algorithm;
  readonly params: object;
  readonly trace: Trace;
  readonly facts: Fact[] = [];
  readonly statusChanges: RunView['statusChanges'];
  readonly journalChanges = [];
  readonly leadershipPeriods: Mutable<LeadershipPeriod>[] = [];
  readonly elections: Mutable<Election>[] = [];
  readonly selfBeliefs: readonly LeadershipClaim[] = [];
  readonly steps: Step[] = [];
  readonly messages = new Map<number, AnyMessage>();
  readonly kernel: Kernel;
  readonly delayUs: { min: Micros; mean: Micros; max: Micros };
  revision = 0;
  broken: PropertyResult[] = [];
  /** Number of individual message lookups, each of which would need a replay in a real session. */
  replays = 0;
  private playheadUs: Micros | null = null;
  private factsSeen = 0;

  constructor(
    readonly scenario: Scenario,
    baseAlgorithm: Algorithm,
    onStepRecorded: ((step: Step, run: RunView) => void) | null = null,
  ) {
    const spec = buildRunSpec(scenario, baseAlgorithm);
    this.algorithm = selectAlgorithmVariant(baseAlgorithm, scenario.params);
    this.params = spec.params;
    this.kernel = new Kernel(spec);
    this.trace = new Trace(spec.actors.map(({ id }) => id));
    const { delay } = spec.link;
    if (delay.dist === 'fixed') this.delayUs = { min: delay.us, mean: delay.us, max: delay.us };
    else if (delay.dist === 'uniform') {
      const { loUs: min, hiUs: max } = delay;
      this.delayUs = { min, mean: (min + max) / 2, max };
    } else this.delayUs = { min: delay.minUs, mean: delay.p50Us, max: delay.p99Us * 2 };
    this.elections.push(createElection(0, 0, null));
    const statuses = new StatusRecorder(spec.algorithm);
    this.statusChanges = statuses.changes;
    this.kernel.observe({
      onLeadershipCheck: statuses.record,
      trace: this.trace,
      facts: this.facts,
      reasons: true,
      onStep: (step) => {
        for (const effect of step.effects) {
          if (effect.do === 'send') this.messages.set(effect.sent, effect.message);
        }
        markNotableEvent(spec.algorithm, step, this.facts, this.trace);
        this.steps.push(step);
        this.record();
        onStepRecorded?.(step, this);
      },
    });
  }

  /** Runs until time `us`, or until no events remain. */
  runUntil(us: Micros): this {
    for (
      let next = this.kernel.nextUs();
      next !== null && next <= us;
      next = this.kernel.nextUs()
    ) {
      this.kernel.step();
    }
    return this;
  }

  /** Moves the playhead to `us`, or to the latest simulated time if `us` is null. */
  setPlayhead(us: Micros | null): this {
    this.playheadUs = us;
    return this;
  }

  advanceTo(us: Micros): boolean {
    this.runUntil(us);
    this.playheadUs = us;
    return true;
  }

  get playhead(): { event: number; us: Micros } {
    if (this.playheadUs === null) return this.frontier;
    return { event: this.trace.countAt(this.playheadUs), us: this.playheadUs };
  }
  get frontier(): { event: number; us: Micros } {
    return { event: this.trace.length, us: this.kernel.us };
  }
  get world(): RunView['world'] {
    return this.kernel.view;
  }
  get commands(): readonly CommandRecord[] {
    const fired = this.facts.filter((fact) => fact.fact === 'command');
    return (this.scenario.commands ?? []).map((command, index) => {
      const fact = fired.find((one) => one.index === index);
      const us = this.kernel.commandTimes()[index] ?? 0;
      return { index, command, us, origin: 'script', outcome: fact ?? null };
    });
  }
  get ended(): RunView['ended'] {
    const end = this.kernel.ended;
    return end === null ? null : { ...end, detail: '' };
  }
  findings(): readonly PropertyResult[] {
    return this.broken;
  }
  flights(): readonly InFlightMessage[] {
    if (this.playheadUs === null || this.playheadUs >= this.kernel.us) return this.kernel.flights();
    throw new Error('This recording has in-flight messages only at the frontier');
  }
  pending(): readonly PendingEvent[] {
    if (this.playheadUs === null || this.playheadUs >= this.kernel.us) return this.kernel.pending();
    throw new Error('This recording has pending events only at the frontier');
  }
  step(event: number): Step {
    const step = this.steps[event];
    if (step === undefined) throw new RangeError(`No event ${event}`);
    return step;
  }
  message(sent: number): AnyMessage {
    this.replays++;
    const message = this.messages.get(sent);
    if (message === undefined) throw new RangeError(`No message ${sent}`);
    return message;
  }

  /**
   * Derives leadership periods and elections from new facts, in only as much detail as narration
   * tests need.
   */
  private record(): void {
    for (; this.factsSeen < this.facts.length; this.factsSeen++) {
      const fact = this.facts[this.factsSeen] as Fact;
      const { event, us } = fact;
      const election = this.elections.at(-1);
      if (fact.fact === 'unseated') {
        const period = this.leadershipPeriods.find(
          (one) => one.leader === fact.node && one.toUs === null,
        );
        if (period) Object.assign(period, { toEvent: event, toUs: us });
        if (election?.endUs !== null) this.elections.push(createElection(event, us, null));
      }
      if (fact.fact === 'seated') {
        const open = { toEvent: null, toUs: null };
        const { node: leader, attempt } = fact;
        this.leadershipPeriods.push({ leader, attempt, fromEvent: event, fromUs: us, ...open });
        if (election?.endUs === null) {
          Object.assign(election, { endEvent: event, endUs: us, winner: leader });
        }
      }
    }
  }
}

function createElection(startEvent: number, startUs: Micros, opener: string | null): Election {
  const open = { electedUs: null, endEvent: null, endUs: null, winner: null };
  return { startEvent, startUs, opener, ...open, rounds: 0 };
}

/** Creates a five-node scenario for the algorithm, with defaults for everything not overridden. */
export function createTestScenario(
  algorithm: Algorithm,
  overrides: Partial<Scenario> = {},
): Scenario {
  return { v: 2, algorithm: algorithm.id, nodes: 5, seed: '1', untilMs: 5000, ...overrides };
}
