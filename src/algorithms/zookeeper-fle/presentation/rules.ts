/**
 * Fast Leader Election, the activation and the broadcast as numbered pseudocode, in the order in which
 * things happen, with the values that all their sentences may name.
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

/** What every sentence may name, beside what was noted: the server as it is after the step. */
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
    /** Whom it voted for or followed before. */
    lost: before.vote.leader,
    /** Whom the message votes for. */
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
