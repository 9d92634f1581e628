/** Loads each algorithm's properties by ID. The engine's self-checks are added to every run. */
import { loadAlgorithm } from '../algorithms/registry';
import type { Algorithm } from '../engine/protocol';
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

/**
 * An algorithm, or the ID of a built-in one. A program must be passed as an object, because all programs share one ID.
 */
type Subject = Algorithm | string;

/** Builds the list of properties. `algorithm` selects the generic election properties. */
type PropertyListBuilder = (algorithm: Algorithm | null) => readonly Property[];

const builders = new Map<string, PropertyListBuilder>();
/** The lists of built-in algorithms. */
const cache = new Map<string, readonly Property[]>();

function identify(subject: Subject, workload?: string) {
  const isId = typeof subject === 'string';
  const [id, kind] = isId ? [subject, workload] : [subject.id, subject.workload?.id];
  const program = isId || subject.program === undefined ? null : subject;
  return { id, kind, program, key: `${id} ${kind ?? ''}` };
}

/** Loads the properties of an algorithm, its workload and the engine. `workload` goes with an ID. */
export async function loadProperties(
  subject: Subject,
  workload?: string,
): Promise<readonly Property[]> {
  const { id, kind, program, key } = identify(subject, workload);
  const known = cache.get(key);
  if (known !== undefined) return known;
  if (subject === 'custom') throw new Error('Pass the program to loadProperties, not its ID');
  const loading = program === null ? loadAlgorithm(id) : Promise.resolve(program);
  const [algorithm, generic, engine, own, workloadProperties] = await Promise.all([
    loading,
    loading.then((loaded) => loaded?.checks && import('./election/index')),
    import('./engineSelfChecks'),
    loadPropertiesModule(id),
    kind === undefined ? undefined : loadWorkloadProperties(kind),
  ]);
  const build = createBuilder(
    own.properties,
    generic?.createElectionProperties,
    engine.properties,
    workloadProperties,
  );
  if (program === null) cache.set(key, build(algorithm));
  else builders.set(key, build);
  return getLoadedProperties(subject, workload);
}

/** A separate function, so that a cached builder does not keep a program and its memory alive. */
function createBuilder(
  own: readonly Property[],
  createGeneric: ((algorithm: Algorithm) => readonly Property[]) | undefined,
  engine: readonly Property[],
  workload: Awaited<ReturnType<typeof loadWorkloadProperties>> | undefined,
): PropertyListBuilder {
  return (algorithm) => {
    const selected = [...own, ...((algorithm && createGeneric?.(algorithm)) ?? [])];
    return [...(workload?.above ?? []), ...(workload?.beneath(selected) ?? selected), ...engine];
  };
}

/** Returns an algorithm's properties. Throws if `loadProperties` was not awaited. */
export function getLoadedProperties(subject: Subject, workload?: string): readonly Property[] {
  const { id, program, key } = identify(subject, workload);
  const known = program === null ? cache.get(key) : builders.get(key)?.(program);
  if (known === undefined) throw new Error(`The properties of ${id} have not been loaded`);
  return known;
}
