/** The number of nodes that can be elected, as the user chooses it. */
import type { TFunction } from 'i18next';
import type { Session } from '../../../session/types';

export const getNodeCount = ({ scenario: { nodes } }: Session): number =>
  typeof nodes === 'number' ? nodes : nodes.length;

/** With a coordination service, the count refers to the service's clients, not its replicas. */
export function describeNodeCount(t: TFunction, { algorithm }: Session, count: number): string {
  const usesService = algorithm.presentation.kinds?.[algorithm.candidates]?.place === 'main';
  return t(usesService ? 'title.candidates' : 'title.nodesCount', { count });
}
