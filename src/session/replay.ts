/**
 * A second kernel that can seek to any computed event without recording anything. The session uses
 * one for the playhead and another for step details.
 */
import { Kernel } from '../engine/kernel';
import type { Snapshot } from '../engine/kernel';
import type { Step } from '../engine/protocol';
import type { CommandSpec } from '../engine/spec';
import type { Recorder } from './recorder';

/**
 * A no-op observer. It makes handlers work on copies, so a state that has been displayed is never
 * mutated.
 */
const COPYING = { trace: null, facts: null, onStep: () => undefined } as const;
/**
 * While rewinding, checkpoints are saved at least this many events apart, so that the next step
 * back is fast.
 */
const FINE_SPACING_LEAST = 64;
const FINE_PER_INTERVAL = 32;

interface Fine {
  readonly events: number;
  readonly snapshot: Snapshot;
}

export class Replay {
  readonly kernel: Kernel;
  /** Snapshots between one keyframe and the next, in ascending order. */
  private fine: Fine[] = [];
  /** Event number of the keyframe that `checkpoints` follow. */
  private fineFrom = -1;

  constructor(private readonly recorder: Recorder) {
    this.kernel = new Kernel(recorder.spec);
    this.kernel.observe(COPYING);
  }

  /** Switches to a new command list, discards all checkpoints and returns to the start. */
  setCommands(commands: readonly CommandSpec[]): void {
    this.fine = [];
    this.fineFrom = -1;
    this.kernel.setCommands(commands);
    this.kernel.restore(this.recorder.keyframes.before(0).snapshot);
  }

  /** Seeks to the state after `events` events, which the recorder must already have computed. */
  moveTo(events: number, onStep: ((step: Step) => void) | null = null): void {
    const { kernel } = this;
    const frame = this.nearest(events);
    const isBack = kernel.events > events;
    // Do not skip ahead to a snapshot if the caller wants to see every step.
    const mayJump = onStep === null && kernel.events < frame.events;
    if (isBack || mayJump) kernel.restore(frame.snapshot);
    if (kernel.events === events) return;
    if (onStep !== null) kernel.observe({ ...COPYING, onStep, reasons: true });
    while (kernel.events < events) {
      if (!kernel.step()) {
        throw new Error(`Replay ended after ${kernel.events} of ${events} events`);
      }
      if (isBack) this.keepFine();
    }
    if (onStep !== null) kernel.observe(COPYING);
  }

  /** Returns the last keyframe or checkpoint at or before `events`. */
  private nearest(events: number): Fine {
    const frame = this.recorder.keyframes.before(events);
    if (frame.events !== this.fineFrom) return frame;
    return this.fine.findLast((one) => one.events <= events) ?? frame;
  }

  private keepFine(): void {
    const { events } = this.kernel;
    const frame = this.recorder.keyframes.before(events);
    if (frame.events !== this.fineFrom) {
      this.fine = [];
      this.fineFrom = frame.events;
    }
    const last = this.fine.at(-1)?.events ?? frame.events;
    const spacing = Math.max(
      FINE_SPACING_LEAST,
      Math.floor(this.recorder.keyframes.spacing / FINE_PER_INTERVAL),
    );
    if (events - last < spacing) return;
    this.fine.push({ events, snapshot: this.kernel.snapshot() });
  }
}
