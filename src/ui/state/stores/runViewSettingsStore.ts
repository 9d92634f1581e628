/**
 * The view settings of one run, which never affect the simulation. Values that change on every
 * frame are read from the session instead.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import type { Session } from '../../../session/types';
import type { Branch } from './branchStore';

export type PanelId = 'overview' | 'steps' | 'node' | 'checks' | 'violation';

/** The run that a comparison has replaced, and that Exit reopens. */
export interface ReplacedRun {
  readonly scenario: Scenario;
  readonly position: Session['playhead'];
  /** Its entry in My scenarios. */
  readonly savedId?: string | undefined;
  readonly panel?: PanelId | null;
  /** The property that it violates, if it is a counterexample. */
  readonly explained?: string | undefined;
  readonly branch?: Branch | null;
  /** The answers to its exercise. */
  readonly attempt?: object | null;
}

export interface ViewState {
  /** `focus` hides routine traffic, and `all` shows every message. */
  readonly messages: 'focus' | 'all';
  /** The node whose knowledge the user has chosen to see. Read it with `getSeenBy`. */
  readonly seenBy?: NodeId | undefined;
  /** The positions of manually moved nodes, as fractions of the cluster view's size. */
  readonly positions: { readonly [node: NodeId]: readonly [number, number] };
  /** Null when not zoomed in. Never part of the run, the share link or the undo history. */
  readonly zoom: { readonly scale: number; readonly x: number; readonly y: number } | null;
  readonly panel: PanelId | null;
  /**
   * The panel that is open unless the user chooses another. It reopens when a temporary panel
   * closes.
   */
  readonly defaultPanel: PanelId | null;
  /** True from a click on the scenario's title until the Overview has revealed its description. */
  readonly isDescriptionRequested: boolean;
  /** The ID of the property whose violation the `violation` panel explains. */
  readonly explained: string;
  /** The nodes named in the caption. The cluster view always labels them. */
  readonly named: readonly NodeId[];
  readonly replacedRun: ReplacedRun | null;
  /** True while the cluster view shows the Log card, so that the Overview need not repeat it. */
  readonly showsLogCard: boolean;
}

export type ViewStore = StoreApi<ViewState>;

export function createViewStore(): ViewStore {
  return createStore<ViewState>(() => ({
    messages: 'focus',
    positions: {},
    zoom: null,
    panel: null,
    defaultPanel: null,
    isDescriptionRequested: false,
    explained: '',
    named: [],
    replacedRun: null,
    showsLogCard: false,
  }));
}

/**
 * Sets a node's manual position. `at` is a pair of fractions of the cluster view's size, from 0 to
 * 1.
 */
export function setNodePosition(
  view: ViewStore,
  node: NodeId,
  at: readonly [number, number],
): void {
  view.setState(({ positions }) => ({ positions: { ...positions, [node]: at } }));
}

/**
 * Updates the nodes that the caption names, without notifying subscribers if they are unchanged.
 */
export function setCaptionNodes(view: ViewStore, named: readonly NodeId[]): void {
  if (view.getState().named.join(' ') !== named.join(' ')) view.setState({ named });
}
