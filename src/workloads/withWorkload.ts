/**
 * Combines a workload with an algorithm. The result is an ordinary algorithm whose candidates have
 * one more protocol layer, plus the workload's own nodes. The original algorithm is not modified.
 */
import type { Algorithm, Face, Guards, Variant, Json, NodeKind } from '../engine/protocol';
import type { Given, Workload } from './types';

/** The name of the workload's protocol layer, on candidates and on the workload's own nodes. */
export const APP = 'app';

/** Returns a value for every workload parameter: the scenario's value, or the default. */
export function filled({ params }: Workload, given: Json | undefined): Given {
  const chosen = (typeof given === 'object' && given !== null ? given : {}) as Given;
  return Object.fromEntries(
    params.map(({ name, default: usual }) => [
      name,
      Object.hasOwn(chosen, name) ? (chosen[name] ?? null) : usual,
    ]),
  );
}

/**
 * Uses the workload's presentation for its own nodes and messages, and the algorithm's for the
 * rest.
 */
function joined(face: Face, { face: own, kinds }: Workload): Face {
  const isOwnKind = (kind: string): boolean => Object.hasOwn(kinds, kind);
  return {
    ...face,
    roles: { ...face.roles, ...own.roles },
    kinds: { ...face.kinds, ...own.kinds },
    messages: { ...face.messages, ...own.messages },
    routine: (message) =>
      Object.hasOwn(own.messages, message.type) ? own.routine(message) : face.routine(message),
    waits: { ...face.waits, ...own.waits },
    sentences: { ...face.sentences, ...own.sentences },
    ornaments: (state, world, node) => {
      const { kind, candidate } = world.node(node);
      if (isOwnKind(kind)) return own.ornaments(state, world, node);
      const marks = face.ornaments(state, world, node);
      return candidate ? [...marks, ...own.onCandidate(world.part(node, APP), world, node)] : marks;
    },
    underLeader: (world, leader) =>
      own.underLeader?.(world.part(leader, APP), world, leader) ??
      face.underLeader?.(world, leader) ??
      null,
    onWaking: (world, node) => own.onWaking?.(world.part(node, APP), world) ?? null,
    texts: { en: { ...face.texts.en, ...own.texts.en } },
  };
}

/** Returns the fields of one algorithm variant that the workload changes. */
function over(algorithm: Algorithm, workload: Workload): Variant {
  const { candidates, kinds, otherNodes, mandate } = algorithm;
  const kind = kinds[candidates];
  if (kind === undefined) throw new Error(`${algorithm.id} has no kind ${candidates}`);
  const taken = Object.keys(workload.kinds).find((name) => Object.hasOwn(kinds, name));
  if (taken !== undefined) throw new Error(`${algorithm.id} has a kind ${taken} of its own`);
  const host: NodeKind = {
    parts: { ...kind.parts, [APP]: workload.app },
    order: [...kind.order, APP],
  };
  return {
    kinds: { ...kinds, [candidates]: host, ...workload.kinds },
    otherNodes: (given) => [
      ...(otherNodes?.(given) ?? []),
      ...workload.otherNodes(filled(workload, given['workload'])),
    ],
    resolveParams: (given) => ({
      ...algorithm.resolveParams(given),
      workload: workload.resolveParams(filled(workload, given['workload']), {
        mandate,
        candidates,
      }),
    }),
    rules: [...algorithm.rules, ...workload.rules],
    face: joined(algorithm.face, workload),
  };
}

/** The rule conditions of both. Those of the algorithm do not apply to the workload's own nodes. */
function mergeGuards({ guards = {} }: Algorithm, workload: Workload): Guards {
  const restricted = Object.entries(guards).map(([id, explain]): [string, Guards[string]] => [
    id,
    (step) =>
      step.node !== null && Object.hasOwn(workload.kinds, step.world.node(step.node).kind)
        ? null
        : explain(step),
  ]);
  return { ...Object.fromEntries(restricted), ...workload.guards };
}

const known = new WeakMap<Algorithm, Map<Workload, Algorithm>>();

/**
 * Adds the workload to every variant of the algorithm. Cached, so the same pair always gives the
 * same object.
 */
export function withWorkload(algorithm: Algorithm, workload: Workload): Algorithm {
  let of = known.get(algorithm);
  if (of === undefined) known.set(algorithm, (of = new Map()));
  let made = of.get(workload);
  if (made === undefined) of.set(workload, (made = composed(algorithm, workload)));
  return made;
}

function composed(algorithm: Algorithm, workload: Workload): Algorithm {
  const { variants } = algorithm;
  const { id, version, params, figures, levels, ongoing } = workload;
  return {
    ...algorithm,
    ...over(algorithm, workload),
    guards: mergeGuards(algorithm, workload),
    workload: {
      id,
      version,
      params,
      figures,
      ...(levels && { levels }),
      ...(ongoing && { ongoing }),
      messages: Object.keys(workload.face.messages),
    },
    ...(variants && {
      variants: Object.fromEntries(
        // The variants are only looked up by name, so their order does not affect a run.
        Object.entries(variants).map(([name, variant]) => [
          name,
          { ...variant, ...over({ ...algorithm, ...variant }, workload) },
        ]),
      ),
    }),
  };
}
