/** The basic values of a run. */

/** A whole number of microseconds of virtual time, or of a node's local clock. */
export type Micros = number;

/**
 * A node ID, such as `n1` for a candidate. Replicas, clients and workload actors use other
 * prefixes.
 */
export type NodeId = string;

/** The monotonically increasing number of an election attempt: a term, ballot, epoch or round. */
export type Attempt = number;

/** A plain JSON value, as allowed in messages, scenarios and states. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json };

/** The named values that a rule condition examined. */
export type RuleConditionValues = { readonly [name: string]: Json };

/** Parameters as written in a scenario. Times are in milliseconds. */
export type ScenarioParams = { readonly [name: string]: Json };
