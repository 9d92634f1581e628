/**
 * The checked properties of Kubernetes leader election, loaded by algorithm ID. The checkers read
 * only states and messages and do not depend on the handlers.
 */
import {
  kubernetesEventualLeaderProperty,
  kubernetesSingleLeaderProperty,
  stepsDownByDeadlineProperty,
  waitsForLeaseExpiryProperty,
} from './candidateProperties';
import { compareAndSwapProperty, leaderTransitionCountProperty } from './leaseRecordProperties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  compareAndSwapProperty,
  waitsForLeaseExpiryProperty,
  leaderTransitionCountProperty,
  stepsDownByDeadlineProperty,
  kubernetesEventualLeaderProperty,
  kubernetesSingleLeaderProperty,
];
