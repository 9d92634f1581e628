/** Checks the captions of the failure detector that Bully and the ring elections share. */
import type { StepChecks } from './createStepClaims';

export const pingChecks: StepChecks<unknown> = {
  'PI1 PI3': ({ now }, { leader }) => now.leader === leader,
  PI1: ({ sendsTo }, { leader }) => sendsTo(leader, 'PING'),
  PI2: ({ sendsTo, from }) => sendsTo(from, 'PONG'),
  PI3: ({ countRecipients }) => countRecipients('PONG') === 0,
  PO1: ({ now, from }) => now.leader === from,
  'PO1 PO2': ({ message }) => message['type'] === 'PONG',
};
