/** The register's properties, which apply with any underlying algorithm. */
import { linearizability } from './linearizability';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [linearizability];

/** The workload's message types, which are hidden from the algorithm's checkers. */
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
