/** A page-level action: its label, shortcut, icon, disabled state and handler. */
import type { LucideIcon } from 'lucide-react';
import type { KeyBindings } from '../../lib/keyboardShortcuts';
import type { App } from '../context/appContext';

/** The sections of the Shortcuts dialog. */
export type ShortcutGroup = 'time' | 'nodes' | 'network' | 'page';

export interface PageAction extends KeyBindings {
  readonly group: ShortcutGroup;
  /**
   * The description in the Shortcuts dialog and the command palette. Also the button label, unless
   * `button` is set.
   */
  readonly words: string;
  readonly button?: string;
  readonly icon?: LucideIcon;
  /**
   * Returns the i18n key of the reason why the action is disabled, or null if it is enabled. Omit
   * for actions that are always enabled.
   */
  readonly blocked?: (app: App) => string | null;
  /** False where no button, menu or shortcut may offer the action. */
  readonly isOffered?: (app: App) => boolean;
  /** Runs the action. `binding` is the key that was pressed, if any. */
  readonly go: (app: App, binding: string) => void;
  /**
   * Hides the action from the command palette, because the action needs a selection, is a remote's key,
   * or the palette already lists it for each node or link.
   */
  readonly unlisted?: true;
  /** True if the action does not concern the open run, so that it also works while the run is hidden. */
  readonly needsNoRun?: true;
}

export type PageActionTable = { readonly [id: string]: PageAction };
