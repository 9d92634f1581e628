/**
 * Lists every page-level action. Shortcuts, buttons, the command palette and the Shortcuts dialog all use this list.
 * `CLUSTER_ACTIONS` has the actions on a single node, link or message.
 * Give a new action a button or an item in `features/menus/` too: a browser test fails if only the
 * palette offers it. An action that starts a feature calls `app.modes`, which `app/` implements.
 */
import type { Shortcut } from '../../lib/keyboardShortcuts';
import { formatShortcut } from '../../lib/keyboardShortcuts';
import type { App } from '../context/appContext';
import { CLUSTER_PAGE_ACTIONS } from './clusterPageActions';
import type { PageAction, PageActionTable } from './pageActionTypes';
import { PLAYBACK_PAGE_ACTIONS } from './playbackPageActions';
import { TOOL_PAGE_ACTIONS } from './toolPageActions';

/** The order here is the order in the Shortcuts dialog and the command palette. */
export const PAGE_ACTIONS = {
  ...PLAYBACK_PAGE_ACTIONS,
  ...CLUSTER_PAGE_ACTIONS,
  ...TOOL_PAGE_ACTIONS,
};

export type PageActionId = keyof typeof PAGE_ACTIONS;

/** `PAGE_ACTIONS` as an array, with each action's ID. */
export const pageActionList: readonly (PageAction & { readonly id: string })[] = Object.entries(
  PAGE_ACTIONS as PageActionTable,
).map(([id, action]) => ({ ...action, id }));

export function getPageAction(id: PageActionId): PageAction {
  return PAGE_ACTIONS[id];
}

export function isActionOffered(app: App, id: string): boolean {
  const { needsNoRun, isOffered } = (PAGE_ACTIONS as PageActionTable)[id] ?? {};
  return (
    needsNoRun ?? (app.guide.getState().offersAction?.(id) !== false && isOffered?.(app) !== false)
  );
}

export function getActionShortcut(id: PageActionId): Shortcut {
  return formatShortcut(PAGE_ACTIONS[id]);
}

/** Returns an empty string for an action without a shortcut. */
export function formatActionKey({ pageAction }: { readonly pageAction?: PageActionId }): string {
  return pageAction === undefined ? '' : getActionShortcut(pageAction).shown;
}

/** The i18n texts for all page actions: the full description and the button label. */
export const pageActionTexts: { readonly [key: string]: string } = Object.fromEntries(
  pageActionList.flatMap(({ id, words, button = words }) => [
    [`key.${id}`, words],
    [`button.${id}`, button],
  ]),
);
