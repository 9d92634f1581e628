/** The types of Raft's rule tables. */
import type { RuleCaptionContext, TypedRuleTable } from '../../../../sdk/ruleTable';
import type { RaftParams, RaftState } from '../../protocol/types';

export type Rules = TypedRuleTable<RaftState, RaftParams>;
export type RuleStep = RuleCaptionContext<RaftState, RaftParams>;
