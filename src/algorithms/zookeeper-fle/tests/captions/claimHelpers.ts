/**
 * Test helpers that read states, messages and transactions from a step, for checking the captions
 * of ZooKeeper's Fast Leader Election.
 */
import type { FleParams, FleState } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type { ClaimContext } from '../../../../narration/testing/captionClaim';
import { getNodeSnapshot, getRecipients } from '../../../../narration/testing/captionClaim';

export const NODE_PATTERN = String.raw`(n\d+)`;
export const NUMBER_PATTERN = String.raw`(\d+)`;
export const ZXID_PATTERN = String.raw`(\d+\.\d+|none)`;
export const globalRegex = (source: string): RegExp => new RegExp(source, 'g');

export const getSteppingNode = ({ step }: ClaimContext): string => step?.node ?? '';
export const getSender = ({ step }: ClaimContext): string => step?.from ?? '';
export const getFleParams = ({ step }: ClaimContext): FleParams => step?.params as FleParams;
export const getStateBefore = ({ step }: ClaimContext): FleState =>
  (step?.before ?? step?.after) as FleState;
export const getStateAfter = ({ step }: ClaimContext): FleState => step?.after as FleState;
export const getReceivedMessage = ({ step }: ClaimContext): AnyMessage | null =>
  step?.message ?? null;
export const isReceivedMessageType = (context: ClaimContext, type: string): boolean =>
  getReceivedMessage(context)?.type === type;

/** Formats a transaction ID as captions do: "epoch.counter", or "none". */
export function formatZxid(zxid: number): string {
  const epoch = Math.floor(zxid / 4_294_967_296);
  return zxid === 0 ? 'none' : `${epoch}.${zxid % 4_294_967_296}`;
}

export function formatLastZxid({ stable }: FleState): string {
  return formatZxid(stable.log.chunks.at(-1)?.at(-1)?.zxid ?? 0);
}

/** Returns true if the stepping node asks to join this leader by sending FOLLOWERINFO. */
export const isJoiningLeader = (context: ClaimContext, leader: string): boolean =>
  getNodeSnapshot(context.now, getSteppingNode(context)).role === 'joining' &&
  getRecipients(context, 'FOLLOWERINFO').includes(leader);
