/** Types with which a workload declares who supervises whom. */
import type { Countdown } from './decorationTypes';
import type { TranslatablePhrase } from './textTypes';
import type { NodeId } from './valueTypes';

/** A worker, and the servers that it watches while it runs. */
export interface SupervisionColumn {
  readonly worker: NodeId;
  readonly servers: readonly NodeId[];
  /** True if the worker also watches all other workers. */
  readonly isSupervisor: boolean;
}

export interface SupervisionHeading {
  readonly title: TranslatablePhrase;
  readonly note: TranslatablePhrase;
}

/** Why a node is out of service, and for how much longer if that is known. */
export interface NodeOutage {
  readonly title: TranslatablePhrase;
  readonly countdown?: Countdown;
}

/** A hierarchy, which is drawn in three rows: supervisors, workers and servers. */
export interface Supervision {
  readonly headings: readonly [SupervisionHeading, SupervisionHeading, SupervisionHeading];
  readonly columns: readonly SupervisionColumn[];
  readonly outages: ReadonlyMap<NodeId, NodeOutage>;
}
