/**
 * Keyframes are snapshots from which any past event can be reached with a short replay. At most 512
 * are kept, fewer if many messages are in flight. When the store is full, or will be before the run
 * ends, every other keyframe is dropped and the spacing doubles.
 */
import type { KernelSnapshot } from '../../engine/kernel';
import type { Micros } from '../../engine/protocol';
import type { PropertyMonitorSnapshot } from '../../properties/propertyMonitor';

export const MAX_KEYFRAMES = 512;
export const INITIAL_KEYFRAME_SPACING = 256;
/** The approximate limit on in-flight messages stored across all snapshots. */
const MAX_RETAINED_MESSAGES = 200_000;
/** A forecast from fewer keyframes would mostly reflect the first election. */
const MIN_FORECAST_KEYFRAMES = 32;
/** A forecast can be wrong, so it only widens the spacing as far as seeks stay fast. */
const MAX_FORECAST_SPACING = 2048;

/**
 * A snapshot of the simulation after `events` events, with the saved state of the property
 * checkers.
 */
export interface Keyframe {
  readonly events: number;
  readonly snapshot: KernelSnapshot;
  readonly mark: PropertyMonitorSnapshot;
}

export class KeyframeStore {
  /** Events between two keyframes. */
  spacing = INITIAL_KEYFRAME_SPACING;
  private frames: Keyframe[] = [];
  /** Messages in flight, summed over all keyframes. */
  private retained = 0;

  /** `endUs` is the time at which the run will end, if that is known. */
  constructor(private readonly endUs: Micros | null = null) {}

  get size(): number {
    return this.frames.length;
  }

  /** True if a keyframe should be taken after `events` events. */
  wants(events: number): boolean {
    const last = this.frames[this.frames.length - 1];
    return last === undefined || events - last.events >= this.spacing;
  }

  add(frame: Keyframe): void {
    this.frames.push(frame);
    this.retained += frame.snapshot.world.inFlight;
    const isFull = this.size >= MAX_KEYFRAMES || this.retained >= MAX_RETAINED_MESSAGES;
    if (!isFull && !this.willFill(frame.snapshot.world.us)) return;
    this.keep((_, index) => index % 2 === 0);
    this.spacing *= 2;
  }

  /** Returns the last keyframe at or before `events`. The keyframe at event 0 always exists. */
  before(events: number): Keyframe {
    let low = 0;
    let high = this.frames.length;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((this.frames[middle] as Keyframe).events <= events) low = middle;
      else high = middle;
    }
    const frame = this.frames[low];
    if (frame === undefined) throw new Error('The run has no initial keyframe');
    return frame;
  }

  /** Discards the keyframes after `events`. */
  truncate(events: number): void {
    this.keep((frame) => frame.events <= events);
  }

  /** Extrapolates to the end of the run, to avoid taking snapshots that would be dropped later. */
  private willFill(nowUs: Micros): boolean {
    return (
      this.endUs !== null &&
      this.size >= MIN_FORECAST_KEYFRAMES &&
      this.spacing < MAX_FORECAST_SPACING &&
      this.size * this.endUs >= MAX_KEYFRAMES * nowUs
    );
  }

  private keep(isKept: (frame: Keyframe, index: number) => boolean): void {
    this.frames = this.frames.filter(isKept);
    this.retained = this.frames.reduce((sum, { snapshot }) => sum + snapshot.world.inFlight, 0);
  }
}
