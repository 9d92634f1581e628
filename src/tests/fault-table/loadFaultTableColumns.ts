/** Builds the columns of the fault table from the algorithm registry. For tests only. */
import { loadAlgorithm, algorithmRegistry } from '../../algorithms/registry';
import { properties as engineProperties } from '../../properties/engineSelfChecks';
import { loadProperties } from '../../properties/registry';
import { algorithmEntries } from '../../scenario/library/algorithmEntries';
import type { FaultTableColumn } from './measureCell';

/** One column for each variant or special case of each algorithm, in the order of the registry. */
export async function loadFaultTableColumns(): Promise<readonly FaultTableColumn[]> {
  const enginePropertyIds = new Set(engineProperties.map(({ id }) => id));
  const all = await Promise.all(
    algorithmRegistry.map(async ({ id }): Promise<readonly FaultTableColumn[]> => {
      const algorithm = await loadAlgorithm(id);
      if (algorithm === null) throw new Error(`There is no algorithm ${id}`);
      const properties = (await loadProperties(id)).filter((one) => !enginePropertyIds.has(one.id));
      const setups =
        algorithm.variantNames.length === 0
          ? algorithmEntries.filter((entry) => entry.algorithm === id)
          : algorithm.variantNames.map((variant) => ({
              id: `${id} ${variant}`,
              params: { variant },
            }));
      return setups.map((one) => ({ id: one.id, params: one.params ?? {}, algorithm, properties }));
    }),
  );
  return all.flat();
}
