/**
 * Test helpers that read states, messages and transactions from a step, for checking the captions
 * of ZooKeeper's Fast Leader Election.
 */
import type { Params, State } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { CaptionCheckContext } from '../../../../narration/testing/captionClaimHelpers';
import {
  getNodeSnapshot,
  getMessageRecipients,
} from '../../../../narration/testing/captionClaimHelpers';

export const NODE_ID_PATTERN = String.raw`(n\d+)`;
export const NUMBER_PATTERN = String.raw`(\d+)`;
export const ZXID_PATTERN = String.raw`(\d+\.\d+|none)`;
export const createGlobalRegex = (source: string): RegExp => new RegExp(source, 'g');

export const getNodeOfStep = ({ step }: CaptionCheckContext): string => step?.node ?? '';
export const getMessageSender = ({ step }: CaptionCheckContext): string => step?.from ?? '';
export const getParams = ({ step }: CaptionCheckContext): Params => step?.params as Params;
export const getStateBeforeStep = ({ step }: CaptionCheckContext): State =>
  (step?.before ?? step?.after) as State;
export const getStateAfterStep = ({ step }: CaptionCheckContext): State => step?.after as State;
export const getReceivedMessage = ({ step }: CaptionCheckContext): AnyMessage | null =>
  step?.message ?? null;
export const isReceivedMessageType = (context: CaptionCheckContext, type: string): boolean =>
  getReceivedMessage(context)?.type === type;

/** Formats a transaction ID as captions do: "epoch.counter", or "none". */
export function formatZxid(zxid: number): string {
  const epoch = Math.floor(zxid / 4_294_967_296);
  return zxid === 0 ? 'none' : `${epoch}.${zxid % 4_294_967_296}`;
}

export function formatLastZxid({ stable }: State): string {
  return formatZxid(stable.log.chunks.at(-1)?.at(-1)?.zxid ?? 0);
}

/** Returns true if the node that ran this step sent FOLLOWERINFO to join the given leader. */
export const isJoiningLeader = (context: CaptionCheckContext, leader: string): boolean =>
  getNodeSnapshot(context.now, getNodeOfStep(context)).role === 'joining' &&
  getMessageRecipients(context, 'FOLLOWERINFO').includes(leader);
