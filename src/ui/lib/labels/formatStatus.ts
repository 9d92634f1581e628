/** Names the cluster's status at the playhead, in the words of the leader bar. */
import type { TFunction } from 'i18next';
import type { NodeId } from '../../../engine/protocol';
import { formatFullList } from '../../../lib/formatNameList';
import type { ClusterStatus } from '../../../measure/clusterStatus';
import { hasPrimary } from '../../../measure/clusterStatus';
import { getStatus } from '../../../measure/measureAtPlayhead';
import type { RunView } from '../../../session/types';

/** Returns one part each for the working leader or its absence, a conflict, and stale leaders. A conflict comes first. */
export function listStatusParts(
  t: TFunction,
  run: RunView,
  formatNode = (id: NodeId): string => id,
  { working, conflicting, stale } = getStatus(run),
): readonly string[] {
  const format = (key: string, ids: readonly NodeId[]): readonly string[] =>
    ids.length === 0
      ? []
      : [
          t(`strip.${key}`, {
            nodes: formatFullList(ids.map((id) => formatNode(id))),
            count: ids.length,
          }),
        ];
  return [
    ...format('status.conflict', conflicting),
    ...(working === null
      ? [t('strip.status.outage', { context: hasPrimary(run) ? 'primary' : 'leader' })]
      : format(
          hasPrimary(run) ? 'status.primary' : 'status.leader',
          conflicting.includes(working) ? [] : [working],
        )),
    ...format('stale', stale),
  ];
}

export const formatStatus = (t: TFunction, run: RunView, status: ClusterStatus): string =>
  listStatusParts(t, run, undefined, status).join('. ');
