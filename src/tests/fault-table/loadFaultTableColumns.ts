/** Builds the columns of the fault table from the algorithm registry. For tests only. */
import { loadAlgorithm, algorithmRegistry } from '../../algorithms/registry';
import { properties as engineProperties } from '../../properties/engineSelfChecks';
import { loadProperties } from '../../properties/registry';
import type { FaultTableColumn } from './measureCell';

/** One column for each variant of each algorithm, in the order of the registry. */
export async function loadFaultTableColumns(): Promise<readonly FaultTableColumn[]> {
  const enginePropertyIds = new Set(engineProperties.map(({ id }) => id));
  const all = await Promise.all(
    algorithmRegistry.map(async ({ id }): Promise<readonly FaultTableColumn[]> => {
      const algorithm = await loadAlgorithm(id);
      if (algorithm === null) throw new Error(`There is no algorithm ${id}`);
      const properties = (await loadProperties(id)).filter((one) => !enginePropertyIds.has(one.id));
      const variants = algorithm.variantNames.length === 0 ? [null] : algorithm.variantNames;
      return variants.map((variant) => {
        return { id: variant === null ? id : `${id} ${variant}`, algorithm, variant, properties };
      });
    }),
  );
  return all.flat();
}
