/** Describes a node's place in the topology and in the spanning tree, which the drawing shows with lines. */
import type { TFunction } from 'i18next';
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { screenReaderTexts } from '../../../i18n/en/screenReader';
import { registerUiTranslations } from '../../../i18n/initTranslations';

registerUiTranslations(screenReaderTexts);

/** Returns a sentence each on the neighbors, the parent and the children, if there are any. */
export function describeNeighbors(
  { world, algorithm }: RunView,
  id: NodeId,
  t: TFunction,
): readonly string[] {
  const getParent = (child: NodeId): NodeId | null => {
    const { up, state } = world.node(child);
    const parent = up ? algorithm.presentation.treeParent?.(state) : null;
    return parent === child ? null : (parent ?? null);
  };
  const neighbors = (world.topology?.neighbors.get(id) ?? []).map((node) =>
    world.linked(id, node) && world.linked(node, id) ? node : t('topology.cutNeighbor', { node }),
  );
  const parent = getParent(id);
  const children = world.ids.filter((other) => getParent(other) === id);
  return [
    ...(neighbors.length > 0 ? [t('topology.neighbors', { nodes: neighbors.join(', ') })] : []),
    ...(parent === null ? [] : [t('topology.parent', { node: parent })]),
    ...(children.length > 0 ? [t('topology.children', { nodes: children.join(', ') })] : []),
  ];
}
