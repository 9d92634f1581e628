/** An algorithm's answers to "Why is this node in its role?", which it lists in `why.ts`. */
import type { NodeView } from './runRecordTypes';
import type { TranslatablePhrase } from './textTypes';

/** A sentence about the node, with the placeholders of the step's caption. A function may withhold it, given the node as it is now. */
type WhyText =
  | string
  | ((values: NonNullable<TranslatablePhrase['values']>, node: NodeView) => string | false);

/** By rule ID, or by `RULE.variant` for one of its captions. The first that a step matches applies. */
type WhyTable = { readonly [rule: string]: WhyText };

export interface WhyTexts {
  /** Another node's step that refused this one. It comes first, but is not part of what this node knows. */
  readonly refused?: WhyTable;
  /** A step of the election that kept the node from winning. */
  readonly lost?: WhyTable;
  /** The step in which the node took its role or its leader. */
  readonly changed: WhyTable;
}
