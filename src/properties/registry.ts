/** Loads each algorithm's properties by ID. The engine's self-checks are added to every run. */
import { loadAlgorithm } from '../algorithms/registry';
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import type { Property } from './types';

/** The exports of an algorithm's or a workload's properties folder. */
interface PropertiesModule {
  readonly properties: readonly Property[];
  /** A workload's message types, which are hidden from the algorithm's checkers. */
  readonly messages?: readonly string[];
}

/**
 * Loads the properties of the algorithm or workload with this ID, if it has any. `import.meta.glob`
 * is called inside the function because the browser tests import this file without Vite.
 */
async function loadPropertiesModule(id: string): Promise<PropertiesModule> {
  const folders = import.meta.glob<PropertiesModule>(
    '../{algorithms,workloads}/*/properties/index.ts',
  );
  return (await findModuleByFolderId(folders, id)?.()) ?? { properties: [] };
}

/** Loads the generic election properties that an algorithm has selected. */
async function loadGeneric(id: string): Promise<readonly Property[]> {
  const algorithm = await loadAlgorithm(id);
  if (algorithm?.checks === undefined) return [];
  return (await import('./election/index')).createElectionProperties(algorithm);
}

const cache = new Map<string, readonly Property[]>();

/**
 * Loads a workload's properties, and a function that hides the workload from the algorithm's
 * checkers.
 */
async function loadWorkloadProperties(kind: string) {
  const [{ hideWorkloadFromProperties }, { properties, messages = [] }] = await Promise.all([
    import('./hideWorkloadFromCheckers'),
    loadPropertiesModule(kind),
  ]);
  return {
    above: properties,
    beneath: (algorithmProperties: readonly Property[]) =>
      hideWorkloadFromProperties(algorithmProperties, messages),
  };
}

const getCacheKey = (id: string, workload = ''): string => `${id} ${workload}`;

/** Loads and caches the properties of an algorithm, its workload and the engine. */
export async function loadProperties(id: string, workload?: string): Promise<readonly Property[]> {
  const key = getCacheKey(id, workload);
  const known = cache.get(key);
  if (known !== undefined) return known;
  const [engine, own, generic, workloadProperties] = await Promise.all([
    import('./engineSelfChecks'),
    loadPropertiesModule(id),
    loadGeneric(id),
    workload === undefined ? undefined : loadWorkloadProperties(workload),
  ]);
  const selected = [...own.properties, ...generic];
  const algorithmProperties = workloadProperties?.beneath(selected) ?? selected;
  const all = [...(workloadProperties?.above ?? []), ...algorithmProperties, ...engine.properties];
  cache.set(key, all);
  return all;
}

/** Returns an algorithm's cached properties. Throws if `loadProperties` was not awaited. */
export function getLoadedProperties(id: string, workload?: string): readonly Property[] {
  const known = cache.get(getCacheKey(id, workload));
  if (known === undefined) throw new Error(`The properties of ${id} have not been loaded`);
  return known;
}
