/**
 * The frontier of a run: how far it has been computed, with everything that is recorded on the way -
 * trace, facts, findings, keyframes. It only goes forward, except when the future is cut off.
 */
import { Kernel } from '../engine/kernel';
import type { Fact, Micros, Step } from '../engine/protocol';
import type { CommandSpec, RunSpec } from '../engine/spec';
import { delayBounds } from '../engine/delay';
import { Trace } from '../engine/trace';
import { Monitor } from '../properties/monitor';
import type { Finding, Property, RunFacts } from '../properties/types';
import { Keyframes } from './keyframes';
import { markElectionMessages } from './protocolMessages';
import type { ReachedDeviation, RunEnd } from './types';

/** Shortest, mean and longest one-way delay the links of a run can draw. */
export function delaysOf({ link, links }: RunSpec): { min: Micros; mean: Micros; max: Micros } {
  const bounds = [link, ...links.values()].map((rules) => delayBounds(rules.delay));
  return {
    min: Math.min(...bounds.map((bound) => bound.min)),
    mean: delayBounds(link.delay).mean,
    max: Math.max(...bounds.map((bound) => bound.max)),
  };
}

/** What the checkers may know of a run. */
export function runFactsOf(spec: RunSpec): RunFacts {
  const { link, links } = spec;
  const ranks = new Map(spec.actors.map((actor) => [actor.id, actor.priority]));
  return {
    algorithm: spec.algorithm.id,
    candidates: spec.actors.filter((actor) => actor.candidate).map((actor) => actor.id),
    params: spec.params,
    delayUs: delaysOf(spec),
    writeUsMax: spec.disk.hiUs,
    rank: (id) => ranks.get(id) ?? 0,
    keepsOrder: (from, to) => (links.size === 0 ? link : (links.get(`${from}>${to}`) ?? link)).fifo,
  };
}

/** All checkers of a run, ready to see its steps; `trace` is the one that the run is written to. */
export function monitorOf(spec: RunSpec, properties: readonly Property[], trace: Trace): Monitor {
  const clockPpm = [...spec.clocks.values()].map((clock) => clock.ppm);
  return new Monitor(runFactsOf(spec), clockPpm, properties, trace);
}

/** The error that ended a run: the event it happened in is not part of the run. */
interface Failure {
  readonly us: Micros;
  readonly detail: string;
}

export class Recorder {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly facts: Fact[] = [];
  deviations: readonly ReachedDeviation[] = [];
  readonly keyframes = new Keyframes();
  /** Virtual time up to which nothing more can happen before the next event. */
  reachedUs: Micros = 0;
  private failed: Failure | null = null;
  private readonly monitor: Monitor;

  constructor(
    readonly spec: RunSpec,
    properties: readonly Property[],
  ) {
    this.kernel = new Kernel(spec);
    this.trace = new Trace(spec.actors.map((actor) => actor.id));
    this.monitor = monitorOf(spec, properties, this.trace);
    this.kernel.observe({
      trace: this.trace,
      facts: this.facts,
      onStep: (step) => {
        markElectionMessages(spec.algorithm, step, this.trace);
        this.monitor.see(step, this.facts);
        this.recordDeviations(step);
      },
    });
    this.takeKeyframe();
  }

  get events(): number {
    return this.kernel.events;
  }

  /** Why the run goes no further; null while it does. */
  get ended(): RunEnd | null {
    if (this.failed !== null) return { reason: 'error', ...this.failed };
    const ended = this.kernel.ended;
    return ended === null ? null : { ...ended, detail: '' };
  }

  /** What every property says of the run as far as it has been computed. */
  findings(): readonly Finding[] {
    const { kernel, reachedUs } = this;
    return this.monitor.findings(kernel.view, reachedUs, kernel.oldestFlightUs());
  }

  /** Handles one event; false if there is none up to `limitUs`. An error in a handler ends the run, by name. */
  step(limitUs: Micros = Infinity): boolean {
    if (this.failed !== null) return false;
    const { events } = this.kernel;
    try {
      if (!this.kernel.step(limitUs)) return false;
    } catch (error) {
      const detail = error instanceof Error ? error.message : String(error);
      const failed = { us: this.kernel.us, detail };
      // The event was left half done: the run ends just before it.
      this.rewindTo(events);
      this.failed = failed;
      this.reachedUs = failed.us;
      return false;
    }
    this.reachedUs = Math.max(this.reachedUs, this.kernel.us);
    // At once, before anybody looks ahead.
    if (this.keyframes.wants(this.kernel.events)) this.takeKeyframe();
    return true;
  }

  /** Computes all events up to and including `us`, at most `eventsMax`; true if it got there. */
  reach(us: Micros, eventsMax: number): boolean {
    let left = eventsMax;
    while (left > 0 && this.step(us)) left--;
    const next = this.failed === null ? this.kernel.nextUs() : null;
    if (next !== null && next <= us) return false;
    this.reachedUs = Math.max(this.reachedUs, this.clamp(us));
    return true;
  }

  /** Computes up to `events` events in all; true if there were so many. */
  reachEvent(events: number): boolean {
    while (this.kernel.events < events) if (!this.step()) return false;
    return true;
  }

  /** No later than the end of the run. Where nothing is left to happen one can still wait. */
  clamp(us: Micros): Micros {
    const ended = this.ended;
    const waits = ended?.reason === 'quiet' || ended?.reason === 'held';
    return ended === null || waits ? us : Math.min(us, ended.us);
  }

  /** Cuts off everything after `events` events, and takes these commands from there on. */
  fork(events: number, us: Micros, commands: readonly CommandSpec[]): void {
    // The commands that fired up to here are the same in the old list and in the new one. Always from
    // a keyframe, even at the frontier: whoever looked ahead did so under the old commands.
    this.failed = null;
    this.kernel.setCommands(commands);
    this.rewindTo(events);
    this.reachedUs = Math.max(us, this.kernel.us);
  }

  /** Goes back to the state after `events` events, through the nearest keyframe. */
  private rewindTo(events: number): void {
    const frame = this.keyframes.before(events);
    this.kernel.restore(frame.snapshot);
    this.trace.truncate(frame.events);
    const kept = this.facts.findIndex((fact) => fact.event >= frame.events);
    if (kept >= 0) this.facts.length = kept;
    this.deviations = this.deviations.filter(({ event }) => event < frame.events);
    this.monitor.rewind(frame.mark);
    this.keyframes.truncate(frame.events);
    while (this.kernel.events < events) {
      if (!this.kernel.step()) {
        throw new Error(`The run lost events after ${this.kernel.events} of ${events}`);
      }
      if (this.keyframes.wants(this.kernel.events)) this.takeKeyframe();
    }
  }

  private recordDeviations(step: Step): void {
    const { deviations, texts } = this.spec.algorithm.face;
    if (deviations === undefined) return;
    for (const { key, appliesTo, isRoutine = false } of deviations) {
      if (this.deviations.some((one) => one.key === key) || !appliesTo(step, this.facts)) continue;
      const { number: event, us } = step.event;
      this.deviations = [
        ...this.deviations,
        { key, text: texts.en[key] ?? key, isRoutine, event, us },
      ];
    }
  }

  private takeKeyframe(): void {
    const { events } = this.kernel;
    this.keyframes.add({ events, snapshot: this.kernel.snapshot(), mark: this.monitor.mark() });
  }
}
