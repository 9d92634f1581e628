/**
 * Calculates the answers to practice templates from the sentences that a student reads, which also
 * shows that those sentences suffice. It imports nothing, so that a bug cannot hide in both.
 */

type Answer = number | string;

const splitList = (list = ''): readonly string[] => list.split(/, | and /).filter(Boolean);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const findHighest = (ids: readonly string[]): string => String(Math.max(...ids.map(Number)));

function readText(text: string) {
  const readList = (pattern: RegExp): readonly string[] => splitList(pattern.exec(text)?.[1]);
  // The first list of names in the text has all nodes.
  const ids = readList(/\b((?:(?:\d+|[A-Z]), )+(?:\d+|[A-Z]) and (?:\d+|[A-Z]))\b/);
  const down = readList(/Nodes? ([^.]*) (?:is|are) down/);
  const edges = readList(/The edges are ([^.]*)/).map((edge) => edge.split('–'));
  return {
    ids,
    edges,
    live: ids.filter((id) => !down.includes(id)),
    starters: text.includes('All nodes start')
      ? ids
      : readList(/Nodes? ([^.]*) starts? an election/),
    sides: [...text.matchAll(/\{(.*?)\}/g)].map(([, side]) => splitList(side)),
    /** For each node, its numbers in phases 1, 2 and so on. */
    draws: ids.map((id) =>
      [...text.matchAll(new RegExp(`\\b${id} draws (\\d+)`, 'g'))].map(([, one]) => Number(one)),
    ),
    listNeighbors: (id: string): readonly string[] =>
      edges.flatMap(([a, b]) => (a === id ? [b!] : b === id ? [a!] : [])),
  };
}

type Givens = ReturnType<typeof readText>;

/** For each distance from 0 to the diameter, the nodes that are at most that far from each node. */
function listNeighborhoods({ ids, listNeighbors }: Givens): readonly (readonly string[])[][] {
  const layers: (readonly string[])[][] = [ids.map((id) => [id])];
  while (layers.at(-1)!.some((near) => near.length < ids.length))
    layers.push(
      layers.at(-1)!.map((near) => [...new Set([...near, ...near.flatMap(listNeighbors)])]),
    );
  return layers;
}

/** After r rounds, a node's maximum is the highest ID within r hops. It sends if that has changed. */
function countOptFloodMax(givens: Givens): number {
  const maxima = listNeighborhoods(givens).map((layer) => layer.map(findHighest));
  return sum(
    maxima
      .slice(0, -1)
      .flatMap((now, round) =>
        givens.ids.map((id, at) =>
          now[at] === maxima[round - 1]?.[at] ? 0 : givens.listNeighbors(id).length,
        ),
      ),
  );
}

/** The local maxima survive a phase, and the last active node needs one more. */
function countFranklinPhases(active: readonly number[]): number {
  if (active.length === 1) return 1;
  const isMaximum = (id: number, at: number): boolean =>
    id > active.at(at - 1)! && id > active[(at + 1) % active.length]!;
  return 1 + countFranklinPhases(active.filter(isMaximum));
}

function countFranklin({ ids, starters }: Givens): number {
  const active = ids.filter((id) => starters.includes(id)).map(Number);
  return 2 * ids.length * countFranklinPhases(active);
}

/** Follows each candidate's two probes, phase by phase. The winner's probes set the pace. */
function playHirschbergSinclair({ ids }: Givens) {
  const ring = ids.map(Number);
  const n = ring.length;
  const countHopsToStop = (at: number, step: number): number => {
    let hops = 1;
    while (ring.at((at + step * hops) % n)! < ring[at]!) hops++;
    return hops;
  };
  // For each candidate and direction, the distance to a higher ID, or n for the winner.
  let candidates = ring.map((_, at) => [countHopsToStop(at, 1), countHopsToStop(at, -1)]);
  const counts = { probes: 0, replies: 0, rounds: 0 };
  for (let limit = 1; candidates.length > 0; limit *= 2) {
    const isAnswered = (stop: number): boolean => stop > limit;
    counts.probes += sum(candidates.flat().map((stop) => Math.min(stop, limit)));
    counts.replies += limit * candidates.flat().filter(isAnswered).length;
    counts.rounds += limit < n ? 2 * limit : n;
    candidates = candidates.filter((stops) => stops.every(isAnswered));
  }
  return counts;
}

/** A number travels to the next active node with a higher one, or once around the ring. */
function playItaiRodeh({ ids, draws }: Givens): { winner: string; messages: number } {
  let active = [...ids.keys()];
  let messages = 0;
  for (let phase = 0; active.length > 1; phase++) {
    const numbers = draws.map((own, at) => (active.includes(at) ? own[phase]! : 0));
    for (const at of active) {
      const ahead = [...numbers.slice(at + 1), ...numbers.slice(0, at), Infinity];
      messages += ahead.findIndex((number) => number > numbers[at]!) + 1;
    }
    active = active.filter((at) => numbers[at] === Math.max(...numbers));
  }
  return { winner: ids[active[0]!]!, messages };
}

const CALCULATIONS: { readonly [id: string]: readonly ((givens: Givens) => Answer)[] } = {
  floodmax: [
    (givens) => 2 * givens.edges.length * (listNeighborhoods(givens).length - 1),
    countOptFloodMax,
  ],
  echo: [
    ({ starters }) => findHighest(starters),
    ({ ids, edges }) => 2 * edges.length - (ids.length - 1),
  ],
  'ring-hirschberg-sinclair': [
    (givens) => playHirschbergSinclair(givens).probes,
    (givens) => playHirschbergSinclair(givens).replies,
    (givens) => playHirschbergSinclair(givens).rounds + givens.ids.length,
  ],
  franklin: [
    countFranklin,
    ({ starters }) => findHighest(starters),
    (givens) => countFranklin(givens) + givens.ids.length,
  ],
  'itai-rodeh': [
    (givens) => playItaiRodeh(givens).winner,
    (givens) => playItaiRodeh(givens).messages,
  ],
  omega: [
    ({ live }) => findHighest(live),
    ({ ids, live }) => live.length * (ids.length - 1) + live.length * (live.length - 1),
    // The index of an option, and the options are 1, 2 and so on.
    ({ ids, sides }) => sides.filter((side) => !side.includes(findHighest(ids))).flat().length - 1,
    ({ sides }) => sum(sides.map(({ length }) => length * (length - 1))),
  ],
};

export const TEMPLATES_SOLVED_FROM_TEXT: readonly string[] = Object.keys(CALCULATIONS);

/** `scene` is an index into the template's scenes, and `text` has that scene's givens. */
export function solveFromText(id: string, scene: number, text: string): Answer | undefined {
  return CALCULATIONS[id]?.[scene]?.(readText(text));
}
