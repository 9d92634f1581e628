/** The sources, conditions and caption values that Chubby’s rules share. */
import type { RuleConditionValues } from '../../../../engine/protocol';
import { toMs } from '../../../../lib/milliseconds';
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCaptionContext, RuleCondition } from '../../../../sdk/ruleTable';
import type { Params, ReplicaState } from '../../protocol/types';

export const CELL_SOURCE = 'Burrows 2006, section 2.1';
export const SESSION_SOURCE = 'Burrows 2006, section 2.8';
export const FAILOVER_SOURCE = 'Burrows 2006, section 2.9';
export const LOCK_SOURCE = 'Burrows 2006, section 2.4';

export type ReplicaStep = RuleCaptionContext<ReplicaState, Params>;

export const IS_MASTER = 'role = master';
export const NOT_MASTER = 'role is not master';

export const describeCount =
  (text: string, name: string): RuleCondition =>
  (values) => ({
    text,
    value: `${formatPseudocodeValue(values[name])} of ${formatPseudocodeValue(values['total'])}`,
  });

/** Returns the durations, in milliseconds, that any caption may use as placeholders. */
export const getCaptionValues = ({
  params,
}: RuleCaptionContext<unknown, Params>): RuleConditionValues => ({
  leaseMs: toMs(params.leaseUs),
  sessionLeaseMs: toMs(params.sessionLeaseUs),
  delayMs: toMs(params.lockDelayUs),
  graceMs: toMs(params.graceUs),
});

export const readMaster = ({ after }: ReplicaStep): RuleConditionValues => ({
  master: after.master ?? 'unknown',
});
