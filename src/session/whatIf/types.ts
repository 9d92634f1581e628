/** Types for What if?, which tells a run's story again with other settings. */
import type { Algorithm } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import type { Playhead } from '../types';

export interface OriginalRun {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  /** Later commands are not part of the story, unless they set up the run or an exercise. */
  readonly playhead?: Playhead;
}

export interface WhatIfChanges {
  /** The ID of a menu entry. */
  readonly algorithm?: string;
  readonly nodes?: number;
  readonly timeoutMs?: number;
  readonly delayMs?: number;
  readonly fencing?: boolean;
  readonly bug?: string | null;
  readonly seed?: string;
  readonly crashesMajority?: boolean;
}

/** A cluster without the story's commands. An exercise may have one that starts it. */
export interface ChangedSetup
  extends Omit<OriginalRun, 'playhead'>, Pick<WhatIfChanges, 'crashesMajority'> {
  readonly scalesTimeouts: boolean;
  /** True if neither the cluster nor its timing has changed, so that the commands stay as they are. */
  readonly keepsCommands: boolean;
}

export interface LeftOutFault {
  readonly text: string;
  readonly why: 'unsupported' | 'noNode' | 'noMessage' | 'noPhase' | 'noEffect';
}
