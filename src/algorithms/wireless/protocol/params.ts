/** The parameters of the wireless election. */
import { LABELED_INITIATORS } from '../../../sdk/initiators';
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const params = {
  initiators: { ...LABELED_INITIATORS, default: 'first' },
  capacity: {
    default: null,
    typical: 5,
    label: 'Capacity',
    min: 0,
    max: 9999,
    perNode: true,
    help: 'A node’s resources, such as its battery life. Set it per node. If it is not set, it is 43 × ID mod 100.',
  },
} as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;

/**
 * Returns the node's `capacity` parameter. The default scatters the IDs over 0 to 99, so that the
 * highest ID rarely has the highest capacity.
 */
export function getCapacity(nodeParams: object, id: number): number {
  return (nodeParams as Partial<Params>).capacity ?? (43 * id) % 100;
}
