/** The interface through which components open, share and save runs. */
import type { Algorithm } from '../../../engine/protocol';
import type { ShareLinkContent, Result, Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import type { ComparedRun } from '../stores/comparedRunType';

/**
 * How opening a run affects browser history: `push` adds an entry, `keep` reuses the current one,
 * and `again` restores a run after a reload.
 */
export type BrowserHistoryMode = 'push' | 'keep' | 'again';

export interface RunOpenSaveApi {
  /** Opens and plays the default scenario. */
  openStart(): Promise<void>;
  /** Opens a built-in or form-generated scenario without validating it again. */
  openScenario(scenario: Scenario, from: 'start' | 'firstReign'): Promise<void>;
  /**
   * Opens a scenario paused at `position`, without notifications. Returns false if it could not be
   * loaded.
   */
  openAtPosition(
    scenario: Scenario,
    position: Playhead,
    historyMode: BrowserHistoryMode,
    beside?: readonly ComparedRun[],
  ): Promise<boolean>;
  /** Loads the code that the scenario needs. On failure, shows a notification and returns null. */
  load(scenario: Scenario): Promise<Algorithm | null>;
  /** Opens a share link (`#s=...`), or shows the error page. */
  openLink(fragment: string, historyMode: BrowserHistoryMode): Promise<void>;
  /** Opens a file that contains a scenario, or any text that contains a share link. */
  openFile(text: string): Promise<void>;
  /** Returns to the previous run after a link or file failed to open. */
  keepWork(): Promise<void>;
  hasWork(): boolean;
  /** Returns the run in share link format, including the playhead position by default. */
  content(withPosition?: boolean): ShareLinkContent;
  link(withPosition?: boolean): Promise<Result<string>>;
  /**
   * Returns the URL fragment for the run: a share link, or a reference to local storage if the run
   * is too large. Set `isNew` when creating a browser history entry.
   */
  getUrlFragment(withPosition: boolean, isNew: boolean): Promise<string>;
  /**
   * A synchronous version of `getUrlFragment` for use during page unload. It always includes the
   * playback position, and returns null if the link encoder has not loaded.
   */
  getUrlFragmentSync(): string | null;
  /** Downloads the run as a JSON file. */
  saveFile(): void;
}
