/** The register's properties, which apply with any underlying algorithm. */
import { linearizabilityProperty } from './linearizability';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [linearizabilityProperty];

/**
 * The workload's message types. The election algorithm's property checkers ignore these messages.
 */
export const messages: readonly string[] = [
  'Write',
  'WriteReply',
  'Read',
  'ReadReply',
  'Redirect',
  'Follow',
  'FollowReply',
  'Copy',
  'CopyReply',
];
