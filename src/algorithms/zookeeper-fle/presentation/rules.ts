/**
 * Combines the election, activation and broadcast rules into numbered pseudocode, in execution
 * order, and defines the values available to all captions.
 */
import type { RuleConditionValues } from '../../../engine/protocol';
import { getMajoritySize } from '../../shared/quorum';
import { buildPseudocode } from '../../../sdk/ruleTable';
import type { RuleCaptionContext } from '../../../sdk/ruleTable';
import { fleLeaderActivationRuleTable } from './leaderActivationRules';
import { fleElectionRuleTable } from './electionRules';
import { fleBroadcastAndPingRuleTable } from './broadcastAndPingRules';
import type { FleParams, FleServerState } from '../protocol/types';
import { getLastZxid, formatZxid } from '../protocol/zxid';

export const fleRuleTable = {
  ...fleElectionRuleTable,
  ...fleLeaderActivationRuleTable,
  ...fleBroadcastAndPingRuleTable,
};
export type FleRuleId = keyof typeof fleRuleTable;

export const flePseudocodeRules = buildPseudocode(fleRuleTable);

const toMs = (us: number): number => Math.round(us / 1000);

/**
 * Returns the placeholder values available to every caption in addition to those a rule records.
 * Most describe the server after the step.
 */
export function getCommonFleCaptionValues({
  step,
  before,
  after,
  message,
  params,
}: RuleCaptionContext<FleServerState, FleParams>): RuleConditionValues {
  const voters = step.world.candidates.length;
  const named = typeof message['leader'] === 'string' ? message['leader'] : null;
  const isOwnChoice = after.vote.leader === step.node;
  return {
    round: after.round,
    leader: after.vote.leader,
    /** The objects of "votes for", when the subject is this server, several servers, or the sender. */
    choice: isOwnChoice ? 'itself' : after.vote.leader,
    choices: isOwnChoice ? 'themselves' : after.vote.leader,
    senderChoice: named === step.from ? 'itself' : named,
    tries: after.tries,
    /** The server that this server voted for or followed before the step. */
    lost: before.vote.leader,
    /** The candidate that the received message votes for. */
    named,
    epoch: after.epoch > 0 ? after.epoch : after.stable.acceptedEpoch,
    zxid: formatZxid(getLastZxid(after.stable.log)),
    committed: formatZxid(after.committed),
    voters,
    majority: getMajoritySize(voters),
    silenceMs: toMs(after.notTimeoutUs),
    finalizeMs: toMs(params.finalizeWaitUs),
    connectMs: toMs(params.connectUs),
  };
}
