/**
 * The properties of each algorithm, found by its id and loaded with it. The engine's own are checked on
 * every run.
 */
import { loadAlgorithm } from '../algorithms/registry';
import { findInFolder } from '../lib/findInFolder';
import type { Property } from './types';

/** What the folder of an algorithm or a workload gives. */
interface Stated {
  readonly properties: readonly Property[];
  /** The wire names of a workload: what the algorithm's claims must not see. */
  readonly messages?: readonly string[];
}

/**
 * Loads what is claimed of an algorithm or a workload, from the folder that has its id; nothing is claimed
 * where there is none. The list is made when it is asked for, because only Vite can make it, and the browser
 * tests read this file without.
 */
async function stated(id: string): Promise<Stated> {
  const folders = import.meta.glob<Stated>('../{algorithms,workloads}/*/properties/index.ts');
  return (await findInFolder(folders, id)?.()) ?? { properties: [] };
}

/** Loads the generic election properties that an algorithm has selected. */
async function loadGeneric(id: string): Promise<readonly Property[]> {
  const algorithm = await loadAlgorithm(id);
  if (algorithm?.checks === undefined) return [];
  return (await import('./election/index')).createElectionProperties(algorithm);
}

const loaded = new Map<string, readonly Property[]>();

/** What a workload claims, and how it makes the algorithm's claims blind to its own nodes. */
async function onTop(kind: string) {
  const [{ withoutWorkload }, { properties, messages = [] }] = await Promise.all([
    import('./withoutWorkload'),
    stated(kind),
  ]);
  return {
    above: properties,
    beneath: (ours: readonly Property[]) => withoutWorkload(ours, messages),
  };
}

const keyOf = (id: string, workload = ''): string => `${id} ${workload}`;

/** Loads the properties of an algorithm, the engine's own and its workload's with them; kept from then on. */
export async function loadProperties(id: string, workload?: string): Promise<readonly Property[]> {
  const key = keyOf(id, workload);
  const known = loaded.get(key);
  if (known !== undefined) return known;
  const [engine, own, generic, on] = await Promise.all([
    import('./engine'),
    stated(id),
    loadGeneric(id),
    workload === undefined ? undefined : onTop(workload),
  ]);
  const selected = [...own.properties, ...generic];
  const ours = on?.beneath(selected) ?? selected;
  const all = [...(on?.above ?? []), ...ours, ...engine.properties];
  loaded.set(key, all);
  return all;
}

/** The properties that were loaded for an algorithm. Throws if `loadProperties` was not awaited. */
export function propertiesOf(id: string, workload?: string): readonly Property[] {
  const known = loaded.get(keyOf(id, workload));
  if (known === undefined) throw new Error(`The properties of ${id} have not been loaded`);
  return known;
}
