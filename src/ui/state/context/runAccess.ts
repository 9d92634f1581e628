/** The interface through which components open, share and save runs. */
import type { Algorithm } from '../../../engine/protocol';
import type { LinkContent, Result, Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import type { BesideRun } from '../stores/comparedRun';

/** How an opened run enters the history: an entry of its own, or the one that stands there; `again`: by a reload. */
export type Entry = 'push' | 'keep' | 'again';

export interface Ways {
  /** The start scenario, playing. */
  openStart(): Promise<void>;
  /** A scenario of ours or of the form: not checked again. */
  openScenario(scenario: Scenario, from: 'start' | 'firstReign'): Promise<void>;
  /** The same, paused at a place, without a word about it; false if it could not be loaded. */
  openPlace(
    scenario: Scenario,
    place: Playhead,
    entry: Entry,
    beside?: readonly BesideRun[],
  ): Promise<boolean>;
  /** What a run of this scenario needs; null, and it says so, if that cannot be loaded. */
  load(scenario: Scenario): Promise<Algorithm | null>;
  /** A link: `#s=...`. Says so if it cannot be opened. */
  openLink(fragment: string, entry: Entry): Promise<void>;
  /** The text of a file: a scenario, or a link in whatever text. */
  openFile(text: string): Promise<void>;
  /** Back to what was open before something could not be opened. */
  keepWork(): Promise<void>;
  hasWork(): boolean;
  /** The run as a link holds it; with the place unless `withPlace` is false. */
  content(withPlace?: boolean): LinkContent;
  link(withPlace?: boolean): Promise<Result<string>>;
  /** What the address says of the run: its link, or where this device keeps it. `isNew`: an entry of its own. */
  address(withPlace: boolean, isNew: boolean): Promise<string>;
  /** The same with the place, for the moment in which the page goes: null before links can be written. */
  addressAtOnce(): string | null;
  /** Hands the run to the browser as a file. */
  saveFile(): void;
}
