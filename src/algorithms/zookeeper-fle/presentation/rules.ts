/**
 * Combines the election, activation and broadcast rules into numbered pseudocode, in execution
 * order, and defines the values available to all captions.
 */
import type { Values } from '../../../engine/protocol';
import { majority } from '../../shared/quorum';
import { pseudocodeOf } from '../../../sdk/ruleTable';
import type { Told } from '../../../sdk/ruleTable';
import { activationRules } from './activationRules';
import { electionRules } from './electionRules';
import { servingRules } from './servingRules';
import type { FleParams, FleState } from '../protocol/types';
import { lastZxid, shownZxid } from '../protocol/zxid';

export const table = { ...electionRules, ...activationRules, ...servingRules };
export type FleRule = keyof typeof table;

export const rules = pseudocodeOf(table);

const ms = (us: number): number => Math.round(us / 1000);

/**
 * Returns the placeholder values available to every caption in addition to those a rule records.
 * Most describe the server after the step.
 */
export function common({
  step,
  before,
  after,
  message,
  params,
}: Told<FleState, FleParams>): Values {
  const voters = step.world.candidates.length;
  return {
    round: after.round,
    leader: after.vote.leader,
    tries: after.tries,
    /** The server that this server voted for or followed before the step. */
    lost: before.vote.leader,
    /** The candidate that the received message votes for. */
    named: typeof message['leader'] === 'string' ? message['leader'] : null,
    epoch: after.epoch > 0 ? after.epoch : after.stable.acceptedEpoch,
    zxid: shownZxid(lastZxid(after.stable.log)),
    committed: shownZxid(after.committed),
    voters,
    majority: majority(voters),
    silenceMs: ms(after.notTimeoutUs),
    finalizeMs: ms(params.finalizeWaitUs),
    connectMs: ms(params.connectUs),
  };
}
