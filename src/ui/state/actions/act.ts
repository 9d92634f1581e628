/**
 * Types and helpers for actions. An action is a menu item together with the choices that it offers.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Deed } from '../../../scenario/types';
import type { RunView } from '../../../session/types';
import type { Subject } from '../stores/actStore';
import type { DialogId } from '../stores/pageStore';
import type { ViewState } from '../stores/viewStore';
import type { PageActId } from './pageActs';

/** An i18n key with its interpolation values. */
export interface Words {
  readonly key: string;
  readonly values?: { readonly [name: string]: string | number };
}

/**
 * One option of an action. It runs a command, opens another menu or a dialog, or changes the view.
 */
export type Choice = {
  /** Unique within its action. */
  readonly id: string;
  /** The label, or null if this is the action's only choice. */
  readonly words: Words | null;
} & (
  | { readonly deed: Deed }
  | { readonly opens: Subject }
  | { readonly rulesOf: Subject }
  | { readonly sheet: DialogId }
  | { readonly views: ViewDeed }
);

/** A change that affects only the view, not the run. A null `node` means all nodes. */
export type ViewDeed =
  | { readonly do: 'move'; readonly node: NodeId }
  | { readonly do: 'putBack'; readonly node: NodeId | null };

/** Amounts typed in the command palette (`20 %`, `35 ms`), offered in addition to the defaults. */
export interface Asked {
  readonly percent: number | null;
  readonly ms: number | null;
}

export const NOTHING_ASKED: Asked = { percent: null, ms: null };

/** The positions of nodes that the user has moved. */
export type Placed = ViewState['positions'];

type Of<K extends Subject['of']> = Extract<Subject, { of: K }>;

/** An action on one kind of target: a node, a link, a message or the network. */
export interface Act<K extends Subject['of']> {
  readonly id: string;
  readonly of: K;
  readonly labelKey: string;
  /** The page actions whose shortcuts, pressed in sequence, perform this action. */
  readonly byKeys?: readonly PageActId[];
  /** Returns the choices that currently apply. An action without choices is hidden. */
  choices(run: RunView, subject: Of<K>, asked: Asked, placed: Placed): readonly Choice[];
}

/** An action on any kind of target. */
export type AnyAct = { [K in Subject['of']]: Act<K> }[Subject['of']];

/** Returns the choice list of an action that has only one command. */
export function single(deed: Deed): readonly Choice[] {
  return [{ id: '', words: null, deed }];
}

/**
 * Puts the typed amount before the defaults, without duplicates. Ignores an amount that is out of
 * range.
 */
export function figures(
  usual: readonly number[],
  asked: number | null,
  [least, most]: readonly [number, number],
): readonly number[] {
  const fits = asked !== null && asked >= least && asked <= most;
  return fits ? [asked, ...usual.filter((value) => value !== asked)] : usual;
}
