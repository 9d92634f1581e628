/** Checks the captions that single-decree Paxos and Multi-Paxos share. The latter's rule IDs begin with M. */
import type { StepEvidence } from '../../../shared/testing/createStepClaims';
import { createStepPhraseChecks } from '../../../shared/testing/createStepClaims';
import type { MultiState } from '../../protocol/multi/types';
import type { SingleState } from '../../protocol/single/types';

/** Includes the sender. */
export const sendsToAll = (at: StepEvidence<unknown>, type: string, fields = {}): boolean =>
  at.context.ids.every((id) => at.sendsTo(id, type, fields));

export const ballotChecks = createStepPhraseChecks<SingleState | MultiState>({
  'ST3.* ST4 MST2.*': ({ kind }) => kind === 'restart',
  'BB1.* MRT1.*': ({ after }, { b }) => after.ballot === b && after.stable.lastTried === b,
  'BB1.turn BB1.again BB1.first MRT1.false': (at, { b }) => sendsToAll(at, 'Prepare', { b }),
  '*Writes *.writes MRT1.true MAC1.true': ({ waitsForDisk, sendsNothing }) =>
    waitsForDisk && sendsNothing,
  '*PP1.* *PP2 *PP3 PM4 MPM5 *NK1 *NK3 *AC1.* *AC2 *AC3 CH2 MHB3 MHB4 MHB5 MHR3': (
    { message },
    { b },
  ) => message['b'] === b,
  '*PP1.empty PP1.value MPP1.slots': ({ before, sendsTo, from }, { b }) =>
    sendsTo(from, 'Promise', { b }) && Number(b) > before.stable.maxBal,
  '*PP2 *AC2 MHB4': ({ sendsTo, from }, { b, maxBal }) => sendsTo(from, 'Nack', { b, maxBal }),
  '*PP3 *AC2 *AC3': ({ before }, { maxBal }) => before.stable.maxBal === maxBal,
  '*PP3 PM4 MPM5 *AC3 MHB5': ({ sendsNothing }) => sendsNothing,
  '*PM1 *PM2 *PM3*': ({ after }, { b }) => after.ballot === b,
  '*PM1': ({ after, quorum }, { yes }) => after.promises.length === yes && yes < quorum,
  '*PM1 *AD1': ({ quorum }, { needed }) => needed === quorum,
  '*PM2 *PM3*': ({ before, quorum }) => before.promises.length + 1 >= quorum,
  '*NK1 *NK3': ({ message }, { maxBal }) => message['maxBal'] === maxBal,
  '*NK2': ({ before, size, quorum }, { b }) =>
    before.ballot === b && size - before.refusals.length - 1 < quorum,
  '*AC1.*': ({ before }, { b }) => Number(b) >= before.stable.maxBal,
  'AC1.distinguished MAC1.false': ({ getRecipients, from }) =>
    getRecipients('Accepted').join() === from,
  'AD2.*Announced MAD2.true': ({ countRecipients, size }) => countRecipients('Chosen') === size - 1,
});
