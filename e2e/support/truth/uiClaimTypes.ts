/**
 * A claim is a statement about the run, read from one area of the page. All areas share these claim
 * types, so they can be checked against the same expected state.
 */

import type { LeadershipUiClaim } from './checkLeadershipClaims';
import { formatLeadershipUiClaim } from './checkLeadershipClaims';

/** The areas of the page that show the run's state. */
export type UiArea =
  | 'stage'
  | 'names of the nodes'
  | 'strip'
  | 'strip in words'
  | 'steps'
  | 'panel'
  | 'overview'
  | 'caption'
  | 'card'
  | 'legend'
  | 'title row'
  | 'text twin'
  | 'clock';

/** One statement that can be read from a UI area. */
export type UiClaim = { readonly by: UiArea } & (
  | LeadershipUiClaim
  | {
      readonly on: 'nodes';
      readonly ids: readonly string[];
      /** The number of nodes that each fold stands for. */
      readonly folds?: readonly number[];
    }
  | { readonly on: 'up'; readonly node: string; readonly is: boolean }
  | { readonly on: 'paused'; readonly node: string; readonly is: boolean }
  /** The role's label, or an empty string if the node has no role yet. */
  | { readonly on: 'role'; readonly node: string; readonly is: string }
  | { readonly on: 'glyph'; readonly node: string; readonly is: string }
  /** The node's term or equivalent counter as displayed, such as `term 2`. */
  | { readonly on: 'badge'; readonly node: string; readonly is: string }
  | { readonly on: 'seated'; readonly node: string; readonly is: boolean }
  | { readonly on: 'believes'; readonly node: string; readonly is: string | null }
  /** The nodes on each paper. */
  | { readonly on: 'papers'; readonly drawn: readonly string[]; readonly are: readonly string[] }
  /** The status that the head of the node's lane shows. */
  | { readonly on: 'lane'; readonly node: string; readonly is: string }
  /** The arrow of a message leads from one of `from` to one of `to`. Only `named` lanes can be told. */
  | {
      readonly on: 'arrow';
      readonly sent: number;
      readonly named: readonly string[];
      readonly from: readonly string[];
      readonly to: readonly string[];
      /** False if the arrow does not tell. */
      readonly isInFlight: boolean;
    }
  /** The number of events handled so far. */
  | { readonly on: 'events'; readonly count: number }
  | { readonly on: 'instant'; readonly ms: number; readonly within: number }
  /**
   * The labels of all messages in flight. If `some` is true, routine and bookkeeping messages
   * may be missing. Otherwise exactly `hearts` of them are drawn without a label.
   */
  | {
      readonly on: 'messages';
      readonly words: readonly string[];
      readonly some: boolean;
      readonly hearts?: number;
      /** The nodes that are not folded. The messages of the others may be merged. */
      readonly drawn?: readonly string[];
    }
  /** The number of messages with this label in flight from one node to another. */
  | {
      readonly on: 'sending';
      readonly from: string;
      readonly to: string;
      readonly word: string;
      readonly count: number;
    }
  /** A message with this label is drawn between one of these pairs of nodes. */
  | { readonly on: 'flight'; readonly word: string; readonly ways: readonly string[] }
  | { readonly on: 'count'; readonly of: number }
  /** The number shown inside the node's circle, or an empty string if there is none. */
  | { readonly on: 'number'; readonly node: string; readonly is: string }
  /** The vote count, such as `2 of 3`. Empty if the node is not requesting votes. */
  | { readonly on: 'votes'; readonly node: string; readonly is: string }
  /** A state variable and its displayed value. */
  | { readonly on: 'variable'; readonly node: string; readonly name: string; readonly is: string }
  | { readonly on: 'timers'; readonly node: string; readonly count: number }
  | { readonly on: 'inbox'; readonly node: string; readonly count: number }
  /** Text on the page that the test could not parse. */
  | { readonly on: 'unreadable'; readonly text: string }
);

const formatList = (ids: readonly (string | number)[]): string =>
  ids.length === 0 ? 'none' : ids.join(', ');

export function formatUiClaim(claim: UiClaim): string {
  switch (claim.on) {
    case 'nodes':
      return `the nodes are ${formatList(claim.ids)}`;
    case 'up':
      return `${claim.node} is ${claim.is ? 'up' : 'down'}`;
    case 'paused':
      return `${claim.node} is ${claim.is ? '' : 'not '}paused`;
    case 'role':
      return `${claim.node} is ${claim.is === '' ? 'without a role' : claim.is}`;
    case 'glyph':
      return `${claim.node} wears the mark ${claim.is}`;
    case 'badge':
      return `${claim.node} is in ${claim.is}`;
    case 'seated':
      return `${claim.node} ${claim.is ? 'is' : 'is not'} shown as a leader`;
    case 'believes':
      return `${claim.node} believes in ${claim.is ?? 'nobody'}`;
    case 'papers':
      return `the papers hold ${claim.are.join(' and ') || 'nothing'}`;
    case 'lane':
      return `the lane of ${claim.node} is drawn as ${claim.is}`;
    case 'arrow':
      return `message ${claim.sent} goes from ${formatList(claim.from)} to ${formatList(claim.to)}`;
    case 'instant':
      return `it is ${claim.ms} ms`;
    case 'events':
      return `${claim.count} events have happened`;
    case 'messages':
      return `under way: ${formatList(claim.words)}`;
    case 'flight':
      return `“${claim.word}” is drawn near ${formatList(claim.ways)}`;
    case 'sending':
      return `${claim.count} “${claim.word}” fly from ${claim.from} to ${claim.to}`;
    case 'count':
      return `${claim.of} messages are under way`;
    case 'number':
      return `${claim.node} bears the number ${claim.is || 'of nothing'}`;
    case 'votes':
      return `${claim.node} has ${claim.is || 'asked for no'} votes`;
    case 'variable':
      return `${claim.name} of ${claim.node} is ${claim.is}`;
    case 'timers':
      return `${claim.node} has ${claim.count} timers`;
    case 'inbox':
      return `${claim.count} messages wait at ${claim.node}`;
    case 'unreadable':
      return `“${claim.text}”, which this test cannot read`;
    default:
      return formatLeadershipUiClaim(claim);
  }
}
