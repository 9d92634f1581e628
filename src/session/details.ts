/**
 * Recomputes the details of individual events by replay, since the trace stores only times and
 * kinds. Steps are cached in batches, because callers usually ask for neighboring steps next.
 */
import type {
  NodeId,
  NodeView,
  PartState,
  Seat,
  Step,
  Micros,
  WorldView,
} from '../engine/protocol';
import type { CommandSpec } from '../engine/spec';
import type { Recorder } from './recorder';
import { Replay } from './replay';

/** Number of preceding steps that are cached along with a requested step. */
const WINDOW = 128;
const KEPT_MAX = 2048;

/** Copies a live node view, so that later kernel steps do not change it. */
function copyOf(node: NodeView): NodeView {
  return {
    id: node.id,
    index: node.index,
    kind: node.kind,
    candidate: node.candidate,
    priority: node.priority,
    up: node.up,
    paused: node.paused,
    writingUntilUs: node.writingUntilUs,
    diskStuck: node.diskStuck,
    incarnation: node.incarnation,
    role: node.role,
    belief: node.belief,
    clock: node.clock,
    state: node.state,
    inbox: node.inbox,
    timers: node.timers,
    durable: node.durable,
  };
}

/** The world just after a given event. It stores nothing, and replays to that event when read. */
class WorldAfter implements WorldView {
  constructor(
    private readonly replay: Replay,
    readonly events: number,
    readonly us: Micros,
  ) {}

  private stand(): WorldView {
    this.replay.moveTo(this.events);
    return this.replay.kernel.view;
  }

  get ids(): readonly NodeId[] {
    return this.replay.kernel.view.ids;
  }
  get candidates(): readonly NodeId[] {
    return this.replay.kernel.view.candidates;
  }
  get params(): object {
    return this.stand().params;
  }
  get holding(): WorldView['holding'] {
    return this.stand().holding;
  }
  get groups(): readonly (readonly NodeId[])[] {
    return this.stand().groups;
  }
  get seats(): readonly Seat[] {
    return this.stand().seats;
  }
  readonly node = (id: NodeId): NodeView => copyOf(this.stand().node(id));
  readonly part = (id: NodeId, part: string): PartState => this.stand().part(id, part);
  readonly linked = (from: NodeId, to: NodeId): boolean => this.stand().linked(from, to);
}

export class Details {
  private readonly replay: Replay;
  /** Steps as the kernel reported them. Their `world` is a live view and may be out of date. */
  private readonly told = new Map<number, Step>();
  private readonly whole = new Map<number, Step>();

  constructor(private readonly recorder: Recorder) {
    this.replay = new Replay(recorder);
  }

  setCommands(commands: readonly CommandSpec[]): void {
    this.told.clear();
    this.whole.clear();
    this.replay.setCommands(commands);
  }

  /** Returns the full step for an event. Throws RangeError if the run has no such event. */
  step(event: number): Step {
    const known = this.whole.get(event);
    if (known !== undefined) return known;
    const record = this.recorder.trace.event(event);
    const told = this.told.get(event) ?? this.tell(event);
    const world = new WorldAfter(this.replay, event + 1, record.us);
    const step: Step = { ...told, event: record, world };
    this.whole.set(event, step);
    return step;
  }

  private tell(event: number): Step {
    if (this.told.size + WINDOW > KEPT_MAX) {
      this.told.clear();
      this.whole.clear();
    }
    const from = Math.max(0, event - WINDOW);
    const { events } = this.replay.kernel;
    if (events < from || events > event) this.replay.moveTo(from);
    this.replay.moveTo(event + 1, (step) => this.told.set(step.event.number, step));
    const step = this.told.get(event);
    if (step === undefined) throw new Error(`No step was recorded for event ${event}`);
    return step;
  }

  /** Hash after `events` events. Throws RangeError beyond what has been computed. */
  hashAt(events: number): string {
    if (!(events >= 0 && events <= this.recorder.events)) {
      throw new RangeError(
        `The run has been computed for ${this.recorder.events} events, not for ${events}`,
      );
    }
    this.replay.moveTo(events);
    return this.replay.kernel.hash();
  }
}
