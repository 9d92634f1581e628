/** The interface through which components open, share and save runs. */
import type { Algorithm } from '../../../engine/protocol';
import type { ShareLinkContent, Result, Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import type { ComparedRun } from '../stores/comparedRunType';
import type { OpenCause } from '../modes/modeTransitions';
import type { PanelId } from '../stores/runViewSettingsStore';

/**
 * How opening a run affects browser history: `push` adds an entry, `keep` reuses the current one,
 * and `again` restores a run after a reload.
 */
export type BrowserHistoryMode = 'push' | 'keep' | 'again';

export interface OpenScenarioOptions {
  /** Defaults to `open`. */
  readonly cause?: OpenCause;
  /** Defaults to `push`. */
  readonly historyMode?: BrowserHistoryMode;
  /** The inspector's tab to show with the run. */
  readonly panel?: PanelId;
  /** Called after loading. If it returns false, nothing opens. */
  readonly isWanted?: () => boolean;
}

export interface RunOpenSaveApi {
  /** Opens and plays the default scenario. */
  openStart(historyMode?: BrowserHistoryMode): Promise<void>;
  /** Opens a built-in or form-generated scenario without validating it again. */
  openScenario(
    scenario: Scenario,
    from: 'start' | 'firstLeader',
    options?: OpenScenarioOptions,
  ): Promise<void>;
  /**
   * Opens a scenario paused at `position`, without notifications. Returns false if it could not be
   * loaded.
   */
  openAtPosition(
    scenario: Scenario,
    position: Playhead,
    historyMode: BrowserHistoryMode,
    beside?: readonly ComparedRun[],
    cause?: OpenCause,
  ): Promise<boolean>;
  /** Loads the code that the scenario needs. On failure, shows a notification and returns null. */
  load(scenario: Scenario): Promise<Algorithm | null>;
  /** Opens a share link (`#s=...`), or shows the error page. */
  openLink(fragment: string, historyMode: BrowserHistoryMode): Promise<void>;
  /** Opens a file that contains a scenario, or any text that contains a share link. */
  openFile(text: string): Promise<void>;
  /** Discards the run that is loading, if there is one. */
  cancelOpen(): void;
  /** Returns to the previous run after a link or file failed to open. */
  keepWork(): Promise<void>;
  hasWork(): boolean;
  /** Returns the run in share link format, including the playhead position by default. */
  content(withPosition?: boolean): ShareLinkContent;
  /** Returns the share link to the playhead. Only the author's link has the speaker notes. */
  link(reader: 'author' | 'students'): Promise<Result<string>>;
  /** Loads the code that encodes links. Resolves to false if that fails. */
  prepareLinks(): Promise<boolean>;
  /**
   * Returns the URL fragment for the run: a share link, or a reference to local storage if the run
   * is too large. Returns null before `prepareLinks`. Set `isNew` when creating a browser history entry.
   */
  getUrlFragmentSync(withPosition?: boolean, isNew?: boolean): string | null;
  /** Downloads the run as a JSON file. */
  saveFile(): void;
}
