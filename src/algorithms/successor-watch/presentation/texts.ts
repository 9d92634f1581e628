/** The texts that no other declaration holds. `why.*` are the reasons for role changes, and `var.*` explain variables. */
import type { Texts } from '../../../engine/protocol';

const watchTexts: Texts = {
  'variant.announce': 'Take over at once',
  'variant.majority': 'With a majority',
  'center.title': 'The highest ID leads',
  'center.detail': 'Each node watches the next higher ID',
  'countdown.noReply': 'No reply from {{target}}',
  'countdown.skips': 'Skips it in',
  'word.PING': 'Alive?',
  'word.ALIVE': 'Alive',
  countingNote:
    'This includes the first check of a new successor and its reply, but no periodic checks.',

  'awaits.check':
    '{{who, Node}} watches {{target, node}}, and has not yet noticed that it is down.',
  'awaits.leader':
    '{{who, Node}} watches the leader, {{target, node}}, and has had no reply to its check.',
  'awaits.successor':
    '{{who, Node}} watches {{target, node}}, which is not its leader, and has had no reply to its check.',
  'awaits.next':
    '{{who, Node}} has skipped the silent IDs below {{target, node}}, and now waits for a reply from {{target, node}}.',
  'under.checksAbove':
    '{{leader, Node}} is the leader. It keeps checking every higher ID, in case one returns.',
  'under.skipped':
    '{{leader, Node}} is the leader. After skipping {{other, node}}, {{who, node}} watches {{target, node}}, but keeps checking {{other, node}}.',

  'why.started': 'it has just started',
  'why.seated': 'the scenario starts with a leader in place',
  'why.highest': 'it has the highest ID',
  'why.leaderSilent': 'its successor was the leader and did not reply',
  'why.noneLeft': 'no node with a higher ID replied',

  'column.watches': 'Watches',
  'var.leader': 'The leader, as far as this node knows.',
  'var.watches': 'The successor: the lowest higher ID that this node considers alive.',
  'var.reply': 'Whether the node is waiting for its successor to answer a check.',
};

export const texts: Texts = {
  ...watchTexts,
  toWin: 'A node wins if its silent successor was the leader, or if no higher ID is left.',
  'countdown.takesOver': 'Takes over in',
  'elected.top': 'it has the highest ID',
  'elected.noneAbove': 'it found no live node with a higher ID',
  'why.higherLeader': 'it learned of a leader with a higher ID',
};

export const majorityTexts: Texts = {
  ...watchTexts,
  toWin: 'A candidate wins with ACKs from a majority of all nodes.',
  'countdown.proposes': 'Proposes in',
  'badge.epoch': 'epoch',
  'word.NEW_LEADER': 'Accept me?',
  'word.COMMIT': 'Commit',
  'voters.acks': 'ACKs',
  'elected.majority': 'a majority sent it an ACK',
  'doubt.noLeader':
    'The lease must be longer than the confirmation interval, or no leader can keep it.',
  'why.majority': 'a majority sent it an ACK',
  'why.higherAlive': 'it heard from a node with a higher ID',
  'why.unconfirmed': 'no majority renewed its lease',
  'why.laterEpoch': 'another node is in a later epoch',
  'var.epoch': 'The latest epoch in which this node supported a candidate or a leader.',
  'var.supports': 'The node that it supported in that epoch.',
  'var.promisedUntil':
    'Until this time on its clock, the node sends no ACK to any other candidate.',
  'var.leaseUntil':
    'The leader steps down at this time on its clock, unless a majority confirms its epoch.',
};
