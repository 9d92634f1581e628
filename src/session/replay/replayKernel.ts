/**
 * A second simulation kernel that replays a run to any event already simulated, without recording
 * anything.
 */
import { Kernel } from '../../engine/kernel';
import type { KernelSnapshot } from '../../engine/kernel';
import type { Step } from '../../engine/protocol';
import type { CommandSpec } from '../../engine/types/runSpec';
import type { RunRecorder } from './runRecorder';

/**
 * An observer that does nothing. Attaching it makes handlers work on copies, so a displayed state
 * is never mutated.
 */
const COPYING_OBSERVER = { trace: null, facts: null, onStep: () => undefined } as const;
/**
 * While stepping back, checkpoints are saved at least this many events apart, so that the next step
 * back is fast.
 */
const MIN_CHECKPOINT_SPACING = 64;
const CHECKPOINTS_PER_KEYFRAME = 32;

interface Checkpoint {
  readonly events: number;
  readonly snapshot: KernelSnapshot;
}

export class ReplayKernel {
  readonly kernel: Kernel;
  /** Snapshots between one keyframe and the next, in ascending order. */
  private checkpoints: Checkpoint[] = [];
  /** Event number of the keyframe that `checkpoints` follow. */
  private checkpointBase = -1;

  constructor(private readonly recorder: RunRecorder) {
    this.kernel = new Kernel(recorder.spec);
  }

  /** Switches to a new command list, discards all checkpoints and returns to the start. */
  setCommands(commands: readonly CommandSpec[]): void {
    this.checkpoints = [];
    this.checkpointBase = -1;
    this.kernel.setCommands(commands);
    this.kernel.restore(this.recorder.keyframes.before(0).snapshot);
  }

  /** Seeks to the state after `events` events, which the recorder must already have computed. */
  moveTo(events: number, onStep: ((step: Step) => void) | null = null): void {
    const { kernel } = this;
    const frame = this.nearest(events);
    const isRewinding = kernel.events > events;
    // Do not skip ahead to a snapshot if the caller wants to see every step.
    const mayJump = onStep === null && kernel.events < frame.events;
    const restores = isRewinding || mayJump;
    // A step back is usually followed by another. A far jump is not, so it needs no checkpoints.
    const isSteppingBack = isRewinding && kernel.events - events <= this.recorder.keyframes.spacing;
    if (restores) kernel.restore(frame.snapshot);
    if (kernel.events === events) return;
    if (onStep !== null) kernel.observe({ ...COPYING_OBSERVER, onStep, reasons: true });
    // Restored states are new copies that nobody has seen, so handlers may mutate them.
    else kernel.observe(restores ? null : COPYING_OBSERVER);
    while (kernel.events < events) {
      if (!kernel.step()) {
        throw new Error(`Replay ended after ${kernel.events} of ${events} events`);
      }
      if (isSteppingBack) this.saveCheckpoint();
    }
  }

  /** Returns the last keyframe or checkpoint at or before `events`. */
  private nearest(events: number): Checkpoint {
    const frame = this.recorder.keyframes.before(events);
    if (frame.events !== this.checkpointBase) return frame;
    return this.checkpoints.findLast((one) => one.events <= events) ?? frame;
  }

  private saveCheckpoint(): void {
    const { events } = this.kernel;
    const frame = this.recorder.keyframes.before(events);
    if (frame.events !== this.checkpointBase) {
      this.checkpoints = [];
      this.checkpointBase = frame.events;
    }
    const last = this.checkpoints.at(-1)?.events ?? frame.events;
    const spacing = Math.max(
      MIN_CHECKPOINT_SPACING,
      Math.floor(this.recorder.keyframes.spacing / CHECKPOINTS_PER_KEYFRAME),
    );
    if (events - last < spacing) return;
    this.checkpoints.push({ events, snapshot: this.kernel.snapshot() });
  }
}
