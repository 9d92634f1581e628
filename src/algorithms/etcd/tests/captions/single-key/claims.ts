/** Checks the captions of the variant `single-key`. Those that it shares with the queue keep their checks. */
import { mergePhraseChecks } from '../../../../../narration/testing/captionClaimHelpers';
import {
  createStepPhraseChecks,
  holdsForListedNodes,
  toUs,
} from '../../../../shared/testing/createStepClaims';
import type { SingleKeyClientState, SingleKeyServerState } from '../../../protocol/types';
import { phraseChecks as queueChecks } from '../claims';

const serverChecks = createStepPhraseChecks<SingleKeyServerState>({
  'AP1.true': ({ sendsTo }, { client, ttlMs }) =>
    sendsTo(client, 'LeaseGrantReply', { ttl: toUs(ttlMs) }),
  KY1: ({ sendsTo }, { client }) => sendsTo(client, 'TxnReply', { succeeded: true, value: client }),
  'KY2.true': ({ sendsTo }, { client, holder }) =>
    sendsTo(client, 'TxnReply', { succeeded: false, value: holder }),
  'KY2.false': ({ sendsTo }, { client }) => sendsTo(client, 'TxnReply', { rev: 0 }),
  // A step that replays the log also creates the key that it deletes.
  'KY3.*': ({ before, after }) =>
    after.database.revision > before.database.revision &&
    after.watchers.every(({ rev }) => after.database.keys[0]?.createRev === rev),
  'LE1.key': ({ before, after }, { holder }) =>
    before.database.keys[0]?.value === holder && after.database.keys.length === 0,
  'GT2.true': ({ before }) => before.leader !== null,
  'GT2.false': ({ before, sendsNothing }) => before.leader === null && sendsNothing,
  GT3: ({ sendsTo }, { client }) => sendsTo(client, 'GetReply'),
  GT6: ({ before, message }) => before.role === 'leader' && message['type'] === 'ForwardedGet',
});

const clientChecks = createStepPhraseChecks<SingleKeyClientState>({
  'SE2 TX5': ({ after, node, countRecipients }) =>
    countRecipients('Txn', { lease: after.lease, value: node }) === 1,
  TX3: ({ message, node, isLeader }) => message['value'] === node && isLeader,
  'TX4.*': ({ message, countRecipients }, { holder }) =>
    message['value'] === holder && countRecipients('Watch', { rev: message['rev'] }) === 1,
  'TX4.true': ({ message, node, after }) =>
    message['value'] === node && Number(message['lease']) !== after.lease,
  TX5: ({ message }) => message['type'] === 'Deleted',
  RE1: ({ wasLeader, isLeader, countRecipients }) =>
    wasLeader && !isLeader && countRecipients('LeaseRevoke') === 1,
  GT1: ({ step: { world }, countRecipients }) =>
    countRecipients('Get') === world.ids.filter((id) => world.node(id).kind === 'replica').length,
  'GT4.true': ({ message }, { holder }) => message['value'] === holder,
  'GT4.false': ({ message }) => message['value'] === '',
  GT5: ({ after }, { silent }) =>
    holdsForListedNodes(silent, (id) => after.read!.replies.every(({ server }) => server !== id)),
});

// The queue's check of SE2 expects Campaign.
const { 'say.SE2': _campaign, ...sharedChecks } = queueChecks;

export const phraseChecks = mergePhraseChecks(sharedChecks, serverChecks, clientChecks);
